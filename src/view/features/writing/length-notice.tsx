import { useLayoutEffect, useRef } from 'preact/hooks';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import styles from './length-notice.module.css';
import { checkTextLength } from './text-length.ts';

/** Shown below a field when its text is too long. We avoid `maxLength`, because it silently truncates pasted text. */
export function LengthNotice({ text, limit }: { readonly text: string; readonly limit?: number }) {
  const message = checkTextLength(text, limit);
  const noticeRef = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (message === null) return;
    announce(message);
    // The field grows with its text, so this notice may be several screens further down.
    noticeRef.current?.scrollIntoView({ block: 'center' });
  }, [message === null]);
  if (message === null) return null;
  return (
    <div ref={noticeRef} class={styles.notice}>
      <Notice tone="bad">
        <p>{message}</p>
      </Notice>
    </div>
  );
}
