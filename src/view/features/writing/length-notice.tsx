import { useLayoutEffect, useRef } from 'preact/hooks';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import styles from './length-notice.module.css';
import { checkTextLength } from './text-length.ts';

/** Stands below a field and says when its text is too long. `maxLength` would silently cut off what is pasted. */
export function LengthNotice({ text, limit }: { readonly text: string; readonly limit?: number }) {
  const words = checkTextLength(text, limit);
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (words === null) return;
    announce(words);
    // The field has grown with its text, so its end may be many screens away.
    box.current?.scrollIntoView({ block: 'center' });
  }, [words === null]);
  if (words === null) return null;
  return (
    <div ref={box} class={styles.notice}>
      <Notice tone="bad">
        <p>{words}</p>
      </Notice>
    </div>
  );
}
