import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { ProgressBar } from '#view/ui/charts/progress-bar.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { ImportModel } from './import-model.ts';
import styles from './import-screen.module.css';

/** Shows the progress of the running operation, or the error that it failed with. */
export function ImportStatus({ model }: { readonly model: ImportModel }) {
  const operation = model.operation.value;
  const error = model.error.value;
  const messageRef = useRef<HTMLParagraphElement>(null);
  // A read that finishes immediately never reports any progress, so it gets no bar, which would only flicker.
  const progressLabel = operation && (operation.fraction > 0 || operation.label !== 'Reading') ? operation.label : null;
  useLayoutEffect(() => moveFocus(messageRef.current, { scrolls: true }), [error]);
  useEffect(() => {
    // Don't announce a quick operation, because a screen reader would read it out after its result.
    const timer = progressLabel ? setTimeout(() => announce(`${progressLabel}…`), 500) : undefined;
    return () => clearTimeout(timer);
  }, [progressLabel]);
  if (error) {
    return (
      <Notice tone="bad">
        <p ref={messageRef} tabIndex={-1}>
          {error.message}
        </p>
      </Notice>
    );
  }
  return (
    progressLabel && (
      <div class="stack tight">
        <p class="quiet">{progressLabel}…</p>
        <ProgressBar value={operation?.fraction ?? 0} label={progressLabel} />
      </div>
    )
  );
}

/**
 * Shows the result of a step. When it appears, it scrolls the page to the top and takes the focus. Later changes to its
 * text are announced to screen readers.
 */
export function AnnouncedResult({ children }: { readonly children: string }) {
  const paragraphRef = useRef<HTMLParagraphElement>(null);
  const hasMounted = useRef(false);
  useLayoutEffect(() => {
    if (hasMounted.current) return announce(children);
    hasMounted.current = true;
    scrollTo(0, 0);
    moveFocus(paragraphRef.current);
  }, [children]);
  return (
    <p ref={paragraphRef} tabIndex={-1} class={styles.result}>
      {children}
    </p>
  );
}
