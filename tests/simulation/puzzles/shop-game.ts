import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { requestResponseEntry } from '#simulation/protocols/request-response/entry.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { createGame } from '#simulation/puzzles/load-game.ts';
import { extendReplay, startReplay, type Replay } from '#simulation/simulator/replay.ts';

/** A customer and a shop, with one payment and one message that may get lost. */
export const shopSystem: PuzzleSystem = {
  protocol: 'request-response',
  options: { retries: 1, answersLater: false },
  budget: { crashes: 0, drops: 1 },
};

export function createShopGame(overrides: Partial<PuzzleSystem> = {}): Game {
  const result = createGame(requestResponseEntry as CatalogEntry, { ...shopSystem, ...overrides });
  if (!result.ok) throw new Error(`${result.error.path}: ${result.error.reason}`);
  return result.value;
}

export type AnyReplay = Replay<unknown, unknown>;

/** Makes one move for each choice, which is an index that wraps around the possible moves. Stops if there are none. */
export const playChoices = ({ system }: Game, choices: readonly number[]): AnyReplay =>
  choices.reduce<AnyReplay>((replay, choice) => {
    const moveCount = system.moves(replay.states.at(-1)).length;
    return (moveCount > 0 && extendReplay(system, replay, choice % moveCount)) || replay;
  }, startReplay(system));

/** Makes the moves that these sentences describe. */
export const playSentences = (game: Game, sentences: readonly string[]): AnyReplay =>
  sentences.reduce<AnyReplay>((replay, sentence) => {
    const state = replay.states.at(-1);
    const possibleSentences = game.system.moves(state).map((move) => game.describeMove(state, move));
    const nextReplay = extendReplay(game.system, replay, possibleSentences.indexOf(sentence));
    if (!nextReplay) throw new Error(`“${sentence}” is none of: ${possibleSentences.join('; ')}`);
    return nextReplay;
  }, startReplay(game.system));
