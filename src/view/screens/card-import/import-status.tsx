import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { ProgressBar } from '#view/ui/charts/progress-bar.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { ImportModel } from './import-model.ts';
import styles from './import-screen.module.css';

/** The progress of the work that is under way, or why it has failed. */
export function ImportStatus({ model }: { readonly model: ImportModel }) {
  const work = model.work.value;
  const refusal = model.refusal.value;
  const words = useRef<HTMLParagraphElement>(null);
  // Work that ends at once never reports a fraction, so it shows no bar that would only flicker.
  const doing = work && (work.fraction > 0 || work.doing !== 'Reading') ? work.doing : null;
  useLayoutEffect(() => moveFocus(words.current, { scrolls: true }), [refusal]);
  useEffect(() => {
    // Short work is not announced, because a screen reader would name it after its result.
    const timer = doing ? setTimeout(() => announce(`${doing}…`), 500) : undefined;
    return () => clearTimeout(timer);
  }, [doing]);
  if (refusal) {
    return (
      <Notice tone="bad">
        <p ref={words} tabIndex={-1}>
          {refusal.words}
        </p>
      </Notice>
    );
  }
  return (
    doing && (
      <div class="stack tight">
        <p class="quiet">{doing}…</p>
        <ProgressBar value={work?.fraction ?? 0} label={doing} />
      </div>
    )
  );
}

/** The result of a step. It takes the focus when it appears, and is announced when it changes. */
export function AnnouncedResult({ children }: { readonly children: string }) {
  const words = useRef<HTMLParagraphElement>(null);
  const isShown = useRef(false);
  useLayoutEffect(() => {
    if (isShown.current) return announce(children);
    isShown.current = true;
    scrollTo(0, 0);
    moveFocus(words.current);
  }, [children]);
  return (
    <p ref={words} tabIndex={-1} class={styles.result}>
      {children}
    </p>
  );
}
