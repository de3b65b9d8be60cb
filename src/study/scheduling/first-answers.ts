/** Keeps a card's first answer on each of its latest days, so that the chart of reviews doesn't have to read the log. */
import type { StudyDay } from './study-day.ts';

export const REVIEW_HISTORY_DAYS = 30;

/** Each answer is one number, because these rows are read before the first card. */
export type FirstAnswers = readonly number[];

export const encodeFirstAnswer = (day: StudyDay, isRecalled: boolean): number => 2 * day + Number(isRecalled);

export const decodeFirstAnswer = (answer: number): { readonly day: StudyDay; readonly isRecalled: boolean } => ({
  day: Math.floor(answer / 2),
  isRecalled: answer % 2 !== 0,
});

export function recordFirstAnswer(before: FirstAnswers, day: StudyDay, isRecalled: boolean): FirstAnswers {
  const isRepeat = before.includes(encodeFirstAnswer(day, true)) || before.includes(encodeFirstAnswer(day, false));
  return isRepeat ? before : [...before.slice(1 - REVIEW_HISTORY_DAYS), encodeFirstAnswer(day, isRecalled)];
}
