import { groupBy } from '#base/group-by.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import { computeScore, type AttemptAnswer, type DatedAttempt } from '#study/assessment/attempt.ts';
import type { CaseAnswer } from '#study/assessment/cases/case-record.ts';
import type { PracticeRow } from '#study/progress/projections/rows.ts';

/**
 * Lists the open case, and then each case's latest answer, newest first. An attempt has one case, unless it was an exam.
 * No screen shows when a case was answered, so the attempts have no times.
 */
export function listCaseAttempts({ openCase, cases = [] }: Partial<PracticeRow> = {}): readonly DatedAttempt[] {
  const latestAnswers = cases.map(({ latest }) => latest).reverse();
  const finished = [...groupBy(latestAnswers, ({ attempt }) => attempt)].map(([attempt, answers]) => ({
    ...createCaseAttempt(attempt, answers),
    answers: answers.map(toCaseAttemptAnswer),
    result: { ...computeScore(answers, null), at: 0 },
    day: answers[0]?.day ?? 0,
  }));
  return openCase ? [createCaseAttempt(openCase.attempt, [openCase]), ...finished] : finished;
}

/** Only the newest open case and each case's latest answer are listed, so an attempt from elsewhere can hide another. */
export const canHideAttempt = (listed: readonly DatedAttempt[], { kind }: Assessment): boolean =>
  kind === 'case' && listed.length > 0;

export function toCaseAttemptAnswer(answer: Pick<CaseAnswer, 'case' | 'response' | 'isRight'>): AttemptAnswer {
  const { response, isRight } = answer;
  return { item: answer.case, response, isRight, score: Number(isRight), confidence: null };
}

function createCaseAttempt(attempt: string, cases: readonly Pick<CaseAnswer, 'case'>[]): DatedAttempt {
  const items = cases.map((entry) => entry.case);
  return { attempt, items, cases: items, answers: [], startedAt: 0, result: null, day: 0 };
}
