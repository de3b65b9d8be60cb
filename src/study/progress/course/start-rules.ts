/** Decides whether the learner goes straight into an attempt, and what happens to an unfinished one. */
import { findCase, findNextItem, type Assessment } from '#study/assessment/assessment.ts';
import { findOpenAttempt, type Attempt } from '#study/assessment/attempt.ts';
import { findUntaughtCase, type CaseHistory } from '#study/assessment/cases/case-draw.ts';
import { canStillPass } from '#study/assessment/check-result.ts';
import { canStillPassQuiz } from '#study/assessment/quiz-size.ts';
import type { QuizHistoryRow } from '#study/progress/projections/rows.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { AttemptContext } from './attempt-steps.ts';
import { listUnreadSections } from './build-quizzes.ts';
import { isTakenToday } from './quiz-history.ts';

interface StartContext extends AttemptContext {
  /** Newest first. */
  readonly attempts: readonly Attempt[] | null;
  readonly quizHistory: QuizHistoryRow;
  readonly questionHistory: CaseHistory;
}

/**
 * Whether a link that starts an attempt stops at the start page, because that has to introduce a case, or explain that
 * the quiz has been taken today, can't be passed any more or covers unread sections.
 */
export function needsStartPage(context: StartContext, today: StudyDay): boolean {
  const { assessment, attempts, quizHistory, knownSections } = context;
  const openAttempt = findOpenAttempt(attempts ?? []);
  if (assessment.kind === 'case') return !openAttempt && needsIntroduction(context, today);
  if (assessment.kind !== 'quiz') return false;
  if (isTakenToday(quizHistory, assessment.topic, today)) return true;
  if (openAttempt) return !canStillPassQuiz(openAttempt.answers);
  return listUnreadSections(assessment, knownSections).length > 0;
}

/** False if the attempt's next item is a drill and the drills failed to load, or if its only case has been removed. */
export function canResumeAttempt(attempt: Attempt, assessment: Assessment, hasDrills: boolean): boolean {
  const nextItem = findNextItem(attempt, assessment);
  if (!nextItem) return assessment.kind !== 'case';
  const isWritten = assessment.banks.some(({ items }) => items.some(({ id }) => id === nextItem.id));
  return hasDrills || isWritten || findCase(nextItem.id, assessment) !== undefined;
}

/** Whether giving up an unfinished attempt would throw away useful answers. */
export const isWorthFinishing = (attempt: Attempt, { kind }: Assessment): boolean =>
  attempt.answers.length > 0 && (kind !== 'check' || canStillPass(attempt));

/** The first case needs its rules, and the first one in a row that's ahead of the learner's reading needs a warning. */
function needsIntroduction({ assessment, attempts, questionHistory }: StartContext, today: StudyDay): boolean {
  const lastCase = findCase(attempts?.[0]?.items[0] ?? '', assessment);
  if (!lastCase) return true;
  const wasTaught = lastCase.lesson.every((section) => questionHistory.knownSections.has(section));
  return wasTaught && findUntaughtCase(assessment.caseBank?.cases ?? [], questionHistory, today) !== undefined;
}
