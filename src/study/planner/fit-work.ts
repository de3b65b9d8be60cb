/** The arithmetic of fitting lessons and practice into minutes, which the plan and the forecast share. */

export interface Timed {
  readonly minutes: number;
}

/** Lessons and practice get this much of the day, and more if the review doesn't need it. */
export const WORK_SHARE = 1 / 2;
/** Another piece of work is added while at least this much time is left, even if it takes a little longer. */
export const MIN_MINUTES_FOR_WORK = 4;

export const sumMinutes = (list: readonly Timed[]): number => list.reduce((sum, { minutes }) => sum + minutes, 0);

/** Alternates between the lists, and goes on with the longer one. */
export const takeTurns = <Work>(first: readonly Work[], second: readonly Work[]): readonly Work[] =>
  Array.from({ length: Math.max(first.length, second.length) }).flatMap((_, index) => [
    ...first.slice(index, index + 1),
    ...second.slice(index, index + 1),
  ]);

/** Takes work from the front of the queue while there's time. With `takesFirst`, the first piece needs no time. */
export function fitWork<Work extends Timed>(
  queue: readonly Work[],
  minutes: number,
  takesFirst = false,
): readonly Work[] {
  const fitted: Work[] = [];
  for (const work of queue) {
    const hasTime = minutes - sumMinutes(fitted) >= MIN_MINUTES_FOR_WORK;
    if (!hasTime && !(takesFirst && fitted.length === 0)) break;
    fitted.push(work);
  }
  return fitted;
}
