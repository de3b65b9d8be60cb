/** Converts a solution, given as single moves, into the tap that a hint points to. */
import { isDeepEqual } from '#base/deep-equal.ts';
import { lastState, replayAll, type Replay } from '#simulation/simulator/replay.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { compileCondition } from '../game-condition.ts';
import type { MovePath } from '../play.ts';
import { listTapChoices, buildGuidedOffer } from './guided-offer.ts';
import { getActiveGuide, resolveTap, type TapChoice } from './taps.ts';

/**
 * Chooses the tap that a hint points to. `path` leads from the end of `replay` to the goal. A multi-move tap may
 * reorder those moves or add others, so a tap qualifies if it makes at least one of them, isn't a mistake, and the rest
 * still reach the goal afterwards. If none qualifies, the hint is the path's first move.
 */
export function chooseHintTap(roundInPlay: RoundInPlay, replay: Replay<unknown, unknown>, path: MovePath): TapChoice {
  const { system } = roundInPlay.game;
  const playedCount = replay.moves.length;
  const replayWith = (moves: MovePath): Replay<unknown, unknown> =>
    replayAll(system, [...replay.indexes, ...moves]).replay;
  // Identify the moves by their content, because their indexes change when they're reordered.
  const plan = replayWith(path).moves.slice(playedCount);
  const [firstMoveIndex = 0] = path;
  const guide = getActiveGuide(roundInPlay, replay.indexes);
  const candidates = (guide ? listTapChoices(buildGuidedOffer(roundInPlay, guide, lastState(replay))) : []).flatMap(
    (choice) => {
      const tap = resolveTap(roundInPlay, replay, choice);
      const run = replayWith(tap.moves);
      const remainingPlan = subtractPlayedMoves(plan, run.moves.slice(playedCount));
      const isHelpful =
        !tap.mistake && remainingPlan.length < plan.length && leadsToGoal(roundInPlay, lastState(run), remainingPlan);
      return isHelpful
        ? {
            choice,
            inOrder: tap.moves.every((moveIndex, position) => path[position] === moveIndex),
            remainingMoveCount: remainingPlan.length,
          }
        : [];
    },
  );
  // Prefer a tap that follows the path in order, and then the one that leaves the fewest moves.
  const [bestCandidate] = candidates.toSorted(
    (a, b) => Number(b.inOrder) - Number(a.inOrder) || a.remainingMoveCount - b.remainingMoveCount,
  );
  return bestCandidate?.choice ?? { kind: 'singleMoves', moves: [firstMoveIndex] };
}

const subtractPlayedMoves = (plan: readonly unknown[], playedMoves: readonly unknown[]): readonly unknown[] =>
  playedMoves.reduce((remainingPlan: readonly unknown[], playedMove) => {
    const index = remainingPlan.findIndex((move) => isDeepEqual(move, playedMove));
    return index < 0 ? remainingPlan : remainingPlan.toSpliced(index, 1);
  }, plan);

/** Whether playing these moves, in order, reaches the goal. */
function leadsToGoal({ game, round }: RoundInPlay, startState: unknown, plan: readonly unknown[]): boolean {
  const isGoal = compileCondition(round.goal, game);
  let state = startState;
  for (const plannedMove of plan) {
    if (isGoal(state)) break;
    const move = game.system.moves(state).find((candidate) => isDeepEqual(candidate, plannedMove));
    if (move === undefined) return false;
    state = game.system.apply(state, move);
  }
  return isGoal(state);
}
