/** What the log says about each case, and which cases that leaves waiting. The planner and the draw share it. */
import type { CaseMetadata } from '#content/questions/case.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { CaseResponse } from './case-answer.ts';

export const CASE_MINUTES = 4;

export interface CaseAnswer {
  /** The ID of the design. */
  readonly case: string;
  readonly attempt: string;
  readonly response: CaseResponse;
  readonly isRight: boolean;
  readonly day: StudyDay;
  readonly isInExam: boolean;
}

export interface CaseRecord {
  /** Only the first answer is a result, because a later one mostly tests memory. */
  readonly first: Pick<CaseAnswer, 'isRight' | 'day'>;
  readonly latest: CaseAnswer;
}

/**
 * Adds an answer, and keeps the records in the order of their latest answers. If two devices answer a case in the same
 * attempt, only the first answer counts, as it does for a question.
 */
export function withCaseAnswer(records: readonly CaseRecord[], answer: CaseAnswer): readonly CaseRecord[] {
  const earlier = findCaseRecord(records, answer.case);
  if (earlier?.latest.attempt === answer.attempt) return records;
  const first = earlier?.first ?? { isRight: answer.isRight, day: answer.day };
  return [...records.filter((record) => record !== earlier), { first, latest: answer }];
}

export const findCaseRecord = (records: readonly CaseRecord[], id: string): CaseRecord | undefined =>
  records.find(({ latest }) => latest.case === id);

/** A missed case comes back until it has been answered on another day, rightly or not. */
export const isWaitingToReturn = ({ first, latest }: CaseRecord): boolean => !first.isRight && first.day === latest.day;

/** Whether a miss on `day` brings its case back. The case has no record until a first answer has been saved. */
export function willMissReturn(records: readonly CaseRecord[], id: string, day: StudyDay): boolean {
  const record = findCaseRecord(records, id);
  return !record || (isWaitingToReturn(record) && record.first.day === day);
}

/** A miss can be tried again from the next day, because only a right answer on a later day clears it. */
export const canRetryMiss = (miss: { readonly day: StudyDay }, today: StudyDay): boolean => miss.day !== today;

/** Today asks for one design of each pair that isn't extra. */
export const isPairWaiting = ({ id, twin, isExtra }: CaseMetadata, records: readonly CaseRecord[]): boolean =>
  !isExtra && !findCaseRecord(records, id) && !findCaseRecord(records, twin.id);

/** Lists the missed design of each pair that hasn't had a right answer on a later day, with the day of the miss. */
export function listMissedCases<Case extends CaseMetadata>(
  cases: readonly Case[],
  records: readonly CaseRecord[],
): readonly { readonly item: Case; readonly day: StudyDay }[] {
  return cases.flatMap((item) => {
    const record = findCaseRecord(records, item.id);
    if (!record || (record.latest.isRight && !isWaitingToReturn(record))) return [];
    const { day } = record.latest;
    const twinRecord = findCaseRecord(records, item.twin.id);
    const isTwinLater = twinRecord && records.indexOf(twinRecord) > records.indexOf(record);
    // A later miss of the twin is listed instead.
    return isTwinLater && (twinRecord.latest.day > day || !twinRecord.latest.isRight) ? [] : { item, day };
  });
}

/** Lists the answered cases in the same order. `isRight` is about the first answer, which is the one that counts. */
export function listCaseResults<Case extends CaseMetadata>(
  cases: readonly Case[],
  records: readonly CaseRecord[],
): readonly { readonly item: Case; readonly isRight: boolean; readonly isLatestRight: boolean }[] {
  return cases.flatMap((item) => {
    const record = findCaseRecord(records, item.id);
    return record ? { item, isRight: record.first.isRight, isLatestRight: record.latest.isRight } : [];
  });
}
