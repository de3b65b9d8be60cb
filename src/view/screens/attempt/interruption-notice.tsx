import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { AssessmentKind } from '#study/assessment/assessment.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import type { AttemptModel } from './attempt-model.ts';
import type { AttemptState } from './attempt-state.ts';

/** Explains why the screen has moved on by itself. */
export function InterruptionNotice({ model }: { readonly model: AttemptModel }): VNode | null {
  const message = describeInterruption(model.state.value);
  useEffect(() => {
    if (!message) return;
    announce(message);
    // The learner may have scrolled down in the question that has just gone.
    window.scrollTo(0, 0);
  }, [message]);
  return message ? <Notice>{message}</Notice> : null;
}

const nouns: Readonly<Record<AssessmentKind, string>> = {
  check: 'check',
  quiz: 'quiz',
  exam: 'exam',
  mixed: 'quiz',
  case: 'case',
};

function describeInterruption({ assessment, interruption, attempt, page }: AttemptState): string | null {
  if (interruption === 'replaced') {
    return 'You started a new attempt in another tab or on another device, so the one that was open here has ended.';
  }
  if (interruption === 'lapsed') {
    return 'The quiz that you left open couldn’t be passed any more, so it ended with that day. You can start a new one.';
  }
  // `page` is also 'result' during an attempt, so the notice only hides on a finished attempt's other pages.
  if (interruption === null || page !== 'result') return null;
  return attempt?.result
    ? `You finished this ${nouns[assessment.kind]} in another tab or on another device.`
    : 'You continued in another tab or on another device, and those answers count.';
}
