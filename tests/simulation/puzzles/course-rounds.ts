/** The rounds of the course, with the results of the searches that are stored with them. */
import { join } from 'node:path';
import { parsedCourse } from '#build/compiled-content.ts';
import { gameFor } from '#authoring/loaded-protocols.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import type { Game } from '#simulation/puzzles/game.ts';

const root = join(import.meta.dirname, '../../..');
const course = parsedCourse(root);
export const puzzles = course.puzzles.map(({ value }) => value);
export const concepts = course.concepts.map(({ value }) => value);

/** Each round, after the ids of its puzzle and of itself. */
export const rounds = puzzles.flatMap(({ id, rounds }) => rounds.map((round) => [id, round.id, round] as const));

/** A search of so many states takes a fraction of a second. */
const FEW_STATES = 2_000;

export const isSearchedQuickly = ({ truth }: Pick<Round, 'truth'>): boolean =>
  truth !== undefined &&
  Object.values(truth.traps ?? {}).reduce((sum, states) => sum + states, truth.states) <= FEW_STATES;

export function gameOf(round: Pick<Round, 'system'>): Game {
  const game = gameFor(round.system);
  if (!game.ok) throw new Error(`${game.error.path}: ${game.error.reason}`);
  return game.value;
}
