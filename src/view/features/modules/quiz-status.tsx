/** Shows how the learner stands with a concept's quiz or the exam, on the pages that lead to them. */
import type { VNode } from 'preact';
import { computeQuizStatus, type QuizStatus } from '#study/progress/course/quiz-status.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { useServices } from '#device/services/services.ts';
import { readQuizzes } from '#device/services/study/read-quizzes.ts';
import { ProgressRing } from '#view/ui/drawing/progress-ring.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import { ITEMS_PER_QUIZ } from '#study/assessment/quiz-size.ts';

/** Returns a function that gives a topic's status, which is `undefined` until the log has been read. */
export function useQuizStatuses(): (topic: string) => QuizStatus | undefined {
  const { value: quizzes } = useProgress(readQuizzes, { kinds: ['quiz', 'quizHistory'] });
  const { clock } = useServices();
  return (topic) => quizzes && computeQuizStatus(quizzes, topic, toStudyDay(clock.now()));
}

/** Describes a concept's quiz, as in "Passed, 4 of 5". While the status is unknown, it's the number of questions. */
export function formatQuizStatus(status: QuizStatus | undefined): string {
  if (!status) return `${ITEMS_PER_QUIZ} questions`;
  if (status.kind !== 'finished') return formatUnfinishedStatus(status);
  const { passed, right, of } = status.result;
  return `${passed ? 'Passed' : 'Not passed'}, ${right} of ${of}`;
}

export const formatUnfinishedStatus = (status: Exclude<QuizStatus, { kind: 'finished' }>): string =>
  status.kind === 'open' ? `${status.answered} of ${status.of} answered` : 'Not taken yet';

interface QuizRingProps {
  readonly status: QuizStatus | undefined;
  /** The number of questions in a new attempt. */
  readonly itemCount: number;
}

/** A node for each question, lit if it's right in the latest result or answered in the unfinished attempt. */
export function QuizRing({ status, itemCount }: QuizRingProps): VNode {
  const result = status?.kind === 'finished' ? status.result : undefined;
  const open = status?.kind === 'open' ? status : undefined;
  const litCount = result?.right ?? open?.answered ?? 0;
  const nodes = Array.from({ length: (result ?? open)?.of ?? itemCount }, (_, index) => ({ isLit: index < litCount }));
  return (
    <ProgressRing nodes={nodes} centre={result?.passed ? { seal: true } : { count: String(result?.right ?? '?') }} />
  );
}
