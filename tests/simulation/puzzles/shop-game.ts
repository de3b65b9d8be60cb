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

export function createShopGame(varied: Partial<PuzzleSystem> = {}): Game {
  const game = createGame(requestResponseEntry as CatalogEntry, { ...shopSystem, ...varied });
  if (!game.ok) throw new Error(`${game.error.path}: ${game.error.reason}`);
  return game.value;
}

export type AnyReplay = Replay<unknown, unknown>;

/** Makes one move for each choice, until no more moves are possible. */
export const playChoices = ({ system }: Game, choices: readonly number[]): AnyReplay =>
  choices.reduce<AnyReplay>((replay, choice) => {
    const count = system.moves(replay.states.at(-1)).length;
    return (count > 0 && extendReplay(system, replay, choice % count)) || replay;
  }, startReplay(system));

/** Makes the moves that these sentences describe. */
export const playSentences = (game: Game, said: readonly string[]): AnyReplay =>
  said.reduce<AnyReplay>((replay, wanted) => {
    const state = replay.states.at(-1);
    const sentences = game.system.moves(state).map((step) => game.describeMove(state, step));
    const next = extendReplay(game.system, replay, sentences.indexOf(wanted));
    if (!next) throw new Error(`“${wanted}” is none of: ${sentences.join('; ')}`);
    return next;
  }, startReplay(game.system));
