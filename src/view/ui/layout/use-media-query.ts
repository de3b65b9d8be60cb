import { useEffect, useState } from 'preact/hooks';

/** Whether a media query matches, also after it has changed. No query matches while a page is prerendered. */
export function useMediaQuery(query: string): boolean {
  const [isMatching, setMatching] = useState(() => typeof matchMedia !== 'undefined' && matchMedia(query).matches);
  useEffect(() => {
    const media = matchMedia(query);
    const follow = () => setMatching(media.matches);
    // The window may have changed since the first render.
    follow();
    media.addEventListener('change', follow);
    return () => media.removeEventListener('change', follow);
  }, [query]);
  return isMatching;
}

/** Whether there is room for a second column. */
export const useIsWide = (): boolean => useMediaQuery('(min-width: 900px)');

/** Whether `StudyFrame` puts a diagram beside the words. */
export const useIsSplit = (): boolean =>
  useMediaQuery('(min-width: 900px) and (min-height: 561px) and (orientation: landscape)');
