import { useEffect, useState } from 'preact/hooks';

/** Returns whether a media query matches, and re-renders when that changes. It's always false during prerendering. */
export function useMediaQuery(query: string): boolean {
  const [isMatching, setMatching] = useState(() => typeof matchMedia !== 'undefined' && matchMedia(query).matches);
  useEffect(() => {
    const mediaQueryList = matchMedia(query);
    const update = () => setMatching(mediaQueryList.matches);
    // The window may have changed since the first render.
    update();
    mediaQueryList.addEventListener('change', update);
    return () => mediaQueryList.removeEventListener('change', update);
  }, [query]);
  return isMatching;
}

/** Whether there's space for a second column. */
export const useIsWide = (): boolean => useMediaQuery('(min-width: 900px)');

/** Whether `StudyFrame` puts the diagram beside the text. */
export const useIsSplit = (): boolean =>
  useMediaQuery('(min-width: 900px) and (min-height: 561px) and (orientation: landscape)');
