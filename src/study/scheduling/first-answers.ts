/** Keeps a card's first answer on each of its latest days, so that the chart of reviews doesn't have to read the log. */
import type { StudyDay } from './study-day.ts';

export const HISTORY_DAYS = 30;

/** Each answer is one number, because these rows are read before the first card. */
export type FirstAnswers = readonly number[];

export const firstAnswer = (day: StudyDay, isRecalled: boolean): number => 2 * day + Number(isRecalled);

export const decodeFirstAnswer = (answer: number): { readonly day: StudyDay; readonly isRecalled: boolean } => ({
  day: Math.floor(answer / 2),
  isRecalled: answer % 2 !== 0,
});

export function firstAnswersAfter(before: FirstAnswers, day: StudyDay, isRecalled: boolean): FirstAnswers {
  const isRepeat = before.includes(firstAnswer(day, true)) || before.includes(firstAnswer(day, false));
  return isRepeat ? before : [...before.slice(1 - HISTORY_DAYS), firstAnswer(day, isRecalled)];
}
