import { useEffect } from 'preact/hooks';
import type { AnswerDraft } from './answer-draft.ts';

/** Scrolling is delayed by this long, so that the second tap of a double tap can't land on a button. */
const SCROLL_DELAY_MS = 500;

/**
 * After a long question, the submit buttons may be cut off by the bottom of the viewport. This scrolls them into view
 * after each change to `answer`, but only if the footer's top edge is already visible. Pass `null` while there's
 * nothing to submit.
 */
export function useRevealFooter(answer: AnswerDraft | null): void {
  useEffect(() => {
    const timer = answer ? setTimeout(scrollFooterIntoView, SCROLL_DELAY_MS) : undefined;
    return () => clearTimeout(timer);
  }, [answer]);
}

function scrollFooterIntoView(): void {
  const footer = document.querySelector('[data-foot]')?.getBoundingClientRect();
  if (footer && footer.top <= innerHeight && footer.bottom > innerHeight) scrollBy(0, footer.bottom - innerHeight);
}
