import type { Run } from './figure.ts';

/** How many steps of a figure's second run only repeat the first. They are drawn at once, and not played again. */
export function countRepeatedSteps(first: Pick<Run, 'events'>, second: Pick<Run, 'events'>): number {
  const firstDifference = second.events.findIndex(({ text }, index) => text !== first.events[index]?.text);
  return Math.max(0, firstDifference);
}
