/** The rounds of the course, with the results of the searches that are stored with them. */
import { join } from 'node:path';
import { loadParsedCourse } from '#build/compiled-content.ts';
import { createGameSync } from '#authoring/loaded-protocols.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import type { Game } from '#simulation/puzzles/game.ts';

const root = join(import.meta.dirname, '../../..');
const course = loadParsedCourse(root);
export const coursePuzzles = course.puzzles.map(({ value }) => value);
export const courseConcepts = course.concepts.map(({ value }) => value);

/** Each round, after the ids of its puzzle and of itself. */
export const courseRounds = coursePuzzles.flatMap(({ id, rounds }) =>
  rounds.map((round) => [id, round.id, round] as const),
);

/** A search of so many states takes a fraction of a second. */
const FEW_STATES = 2_000;

export const isQuickToSearch = ({ truth }: Pick<Round, 'truth'>): boolean =>
  truth !== undefined &&
  Object.values(truth.traps ?? {}).reduce((sum, states) => sum + states, truth.states) <= FEW_STATES;

export function buildRoundGame(round: Pick<Round, 'system'>): Game {
  const game = createGameSync(round.system);
  if (!game.ok) throw new Error(`${game.error.path}: ${game.error.reason}`);
  return game.value;
}
