/** The course's puzzle rounds, including their stored search results (`truth`). */
import { join } from 'node:path';
import { loadParsedCourse } from '#build/content/compiled-content.ts';
import { createGameSync } from '#authoring/loaded-protocols.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import type { Game } from '#simulation/puzzles/game.ts';

const root = join(import.meta.dirname, '../../..');
const course = loadParsedCourse(root);
export const coursePuzzles = course.puzzles.map(({ value }) => value);
export const courseConcepts = course.concepts.map(({ value }) => value);

/** Every round, as `[puzzleId, roundId, round]`. */
export const courseRounds = coursePuzzles.flatMap(({ id, rounds }) =>
  rounds.map((round) => [id, round.id, round] as const),
);

/** Searching this many states takes a fraction of a second. */
const MAX_QUICK_SEARCH_STATES = 2_000;

export const isQuickToSearch = ({ truth }: Pick<Round, 'truth'>): boolean =>
  truth !== undefined &&
  Object.values(truth.traps ?? {}).reduce((sum, states) => sum + states, truth.states) <= MAX_QUICK_SEARCH_STATES;

export function buildRoundGame(round: Pick<Round, 'system'>): Game {
  const result = createGameSync(round.system);
  if (!result.ok) throw new Error(`${result.error.path}: ${result.error.reason}`);
  return result.value;
}
