/** Puts the names in conditions, and in the systems that hold them, into the present words. */
import type { Condition, PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { WhatIf } from '#content/simulations/what-if.ts';
import { presentName, type Quoted } from './quotes.ts';

export function presentCondition(system: Quoted, condition: Condition): Condition {
  if ('all' in condition) return { all: condition.all.map((each) => presentCondition(system, each)) };
  if ('any' in condition) return { any: condition.any.map((each) => presentCondition(system, each)) };
  if ('not' in condition) return { not: presentCondition(system, condition.not) };
  if ('breaks' in condition) return { breaks: presentName(system, 'invariant', condition.breaks) };
  const of = presentName(system, 'observation', condition.of);
  if ('is' in condition && typeof condition.is === 'string') {
    return { is: presentName(system, 'value', condition.is), of };
  }
  return { ...condition, of };
}

/** For a text that shows the values of observations, as `{charges}` or `{charges: charge|charges}`. */
export const presentGaps = (system: Quoted, text: string): string =>
  text.replaceAll(/(?<=\{)[^{}:]+/g, (name) => presentName(system, 'observation', name));

export const presentMoveNames = (system: Quoted, names: readonly string[]): string[] =>
  names.map((name) => presentName(system, 'move', name));

/** `part` is the whole `system`, or what a repair changes in it. */
export function presentSystem<Part extends Pick<PuzzleSystem, 'moves' | 'within'>>(system: Quoted, part: Part): Part {
  return {
    ...part,
    ...(part.moves && { moves: presentMoveNames(system, part.moves) }),
    ...(part.within && { within: presentCondition(system, part.within) }),
  };
}

export const presentWhatIf = (whatIf: WhatIf): WhatIf => ({
  ...whatIf,
  faults: whatIf.faults.map((fault) => ({ ...fault, move: presentName(whatIf, 'line', fault.move) })),
  shows: presentCondition(whatIf, whatIf.shows),
});
