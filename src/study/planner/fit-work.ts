/** The arithmetic of fitting lessons and practice into minutes, which the plan and the forecast share. */

export interface Timed {
  readonly minutes: number;
}

/** A piece that's longer than the time that's left is still added if this much is left, and it runs over by no more. */
const SLACK_MINUTES = 4;

export const sumMinutes = (list: readonly Timed[]): number => list.reduce((sum, { minutes }) => sum + minutes, 0);

/** Alternates between the lists, and goes on with the longer one. */
export const takeTurns = <Work>(first: readonly Work[], second: readonly Work[]): readonly Work[] =>
  Array.from({ length: Math.max(first.length, second.length) }).flatMap((_, index) => [
    ...first.slice(index, index + 1),
    ...second.slice(index, index + 1),
  ]);

/** Takes work from the front of the queue while there's time. */
export function fitWork<Work extends Timed>(queue: readonly Work[], minutes: number): readonly Work[] {
  const fitted: Work[] = [];
  for (const work of queue) {
    const neededMinutes = Math.max(Math.min(work.minutes, SLACK_MINUTES), work.minutes - SLACK_MINUTES);
    if (minutes - sumMinutes(fitted) < neededMinutes) break;
    fitted.push(work);
  }
  return fitted;
}
