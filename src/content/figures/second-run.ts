import type { Run } from './figure.ts';

/**
 * Counts the steps at the start of a figure's second run that repeat the first run. They're drawn immediately instead
 * of being played again. Returns 0 if every step is a repeat.
 */
export function countRepeatedSteps(firstRun: Pick<Run, 'events'>, secondRun: Pick<Run, 'events'>): number {
  const firstDifferenceIndex = secondRun.events.findIndex(({ text }, index) => text !== firstRun.events[index]?.text);
  return Math.max(0, firstDifferenceIndex);
}
