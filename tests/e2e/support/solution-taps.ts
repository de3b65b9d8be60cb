import { proveRound } from '#authoring/prove/prove-round.ts';
import type { ProvenRound } from '#content/compiled.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { MAX_PROOF_STATES } from '#simulation/puzzles/prove.ts';
import { groupMovesIntoTaps, type Tap } from '#simulation/puzzles/guide/taps.ts';
import { resolveNearMissPath, resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { createGameSync } from '#authoring/loaded-protocols.ts';

/** Returns a shortest path to the round's goal that starts with the round's opening moves. */
function findShortestPath(game: Game, round: ProvenRound): readonly number[] {
  const { goal, truth } = round;
  const openingPath = resolveOpeningPath(game, round);
  if (truth.kind === 'possible' && openingPath.every((index, position) => truth.path[position] === index)) {
    return truth.path;
  }
  const init = () => lastState(replayAll(game.system, openingPath).replay);
  const gameAfterOpening = { ...game, system: { ...game.system, init }, searchSystem: { ...game.searchSystem, init } };
  const { proof } = proveRound(gameAfterOpening, { goal, traps: [] }, { limit: MAX_PROOF_STATES });
  if (proof.kind !== 'possible') throw new Error(`${round.id} cannot be solved from its start`);
  return [...openingPath, ...proof.path];
}

export function buildProvenRoundGame({ system }: ProvenRound): Game {
  const game = createGameSync(system);
  if (!game.ok) throw new Error(game.error.reason);
  return game.value;
}

/** Returns the taps after the opening that solve a round, or that lead to its obstacle if it's impossible. */
export function findSolutionTaps(game: Game, round: ProvenRound): readonly Tap[] {
  const play = { game, round, start: resolveOpeningPath(game, round) };
  const path =
    round.guideProof?.path ??
    (round.truth.kind === 'possible' ? findShortestPath(game, round) : resolveNearMissPath(game, round));
  return groupMovesIntoTaps(play, replayAll(game.system, path).replay).filter(({ from }) => from >= play.start.length);
}

export const getTapLabel = ({ bundle }: Tap): string | undefined =>
  bundle && 'label' in bundle ? bundle.label : undefined;
