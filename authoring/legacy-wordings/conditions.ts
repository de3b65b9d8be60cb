/** Migrates the names in conditions, and in the systems that contain them, to the simulator's current wording. */
import type { Condition, PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { WhatIf } from '#content/simulations/what-if.ts';
import { migrateName, type QuotedSystem } from './quotes.ts';

export function migrateCondition(system: QuotedSystem, condition: Condition): Condition {
  if ('all' in condition) return { all: condition.all.map((child) => migrateCondition(system, child)) };
  if ('any' in condition) return { any: condition.any.map((child) => migrateCondition(system, child)) };
  if ('not' in condition) return { not: migrateCondition(system, condition.not) };
  if ('breaks' in condition) return { breaks: migrateName(system, 'invariant', condition.breaks) };
  const observation = migrateName(system, 'observation', condition.of);
  if ('is' in condition && typeof condition.is === 'string') {
    return { is: migrateName(system, 'value', condition.is), of: observation };
  }
  return { ...condition, of: observation };
}

/** Migrates the observation names in placeholders such as `{charges}` or `{charges: charge|charges}`. */
export const migratePlaceholders = (system: QuotedSystem, text: string): string =>
  text.replaceAll(/(?<=\{)[^{}:]+/g, (name) => migrateName(system, 'observation', name));

export const migrateMoveNames = (system: QuotedSystem, names: readonly string[]): string[] =>
  names.map((name) => migrateName(system, 'move', name));

/**
 * Migrates the move names and the `within` condition in `part`, which is either the whole `system` or the keys that a
 * repair changes in it.
 */
export function migrateSystem<Part extends Pick<PuzzleSystem, 'moves' | 'within'>>(
  system: QuotedSystem,
  part: Part,
): Part {
  return {
    ...part,
    ...(part.moves && { moves: migrateMoveNames(system, part.moves) }),
    ...(part.within && { within: migrateCondition(system, part.within) }),
  };
}

export const migrateWhatIf = (whatIf: WhatIf): WhatIf => ({
  ...whatIf,
  faults: whatIf.faults.map((fault) => ({ ...fault, move: migrateName(whatIf, 'line', fault.move) })),
  shows: migrateCondition(whatIf, whatIf.shows),
});
