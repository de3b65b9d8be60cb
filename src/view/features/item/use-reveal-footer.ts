import { useEffect } from 'preact/hooks';
import type { AnswerDraft } from './answer-draft.ts';

/** The page waits for this long before it moves, so that the second half of a double tap cannot land on a button. */
const WAIT_MS = 500;

/**
 * The buttons that submit an answer follow a long question, so the edge of the window may cut them off. Once there is
 * an answer to submit, this scrolls them into view, but only if the learner has seen the question to its end.
 */
export function useRevealFooter(answer: AnswerDraft | null): void {
  useEffect(() => {
    const timer = answer ? setTimeout(showWholeFoot, WAIT_MS) : undefined;
    return () => clearTimeout(timer);
  }, [answer]);
}

function showWholeFoot(): void {
  const foot = document.querySelector('[data-foot]')?.getBoundingClientRect();
  if (foot && foot.top <= innerHeight && foot.bottom > innerHeight) scrollBy(0, foot.bottom - innerHeight);
}
