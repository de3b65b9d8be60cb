/** Turns a solution in single moves into the tap that a hint points at. */
import { lastState, replayAll, type Replay } from '#simulation/simulator/replay.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { compileCondition } from '../game-condition.ts';
import type { MovePath } from '../play.ts';
import { listTapChoices, buildGuidedOffer } from './guided-offer.ts';
import { getActiveGuide, resolveTap, type TapChoice } from './taps.ts';

/**
 * `path` leads from the end of the `replay` to the goal. A bundle may make its moves in another order or add some, so a
 * tap counts if the rest of the path still works after it. If no tap does, the hint is the path's first single move.
 */
export function chooseHintTap(play: RoundInPlay, replay: Replay<unknown, unknown>, path: MovePath): TapChoice {
  const { system } = play.game;
  const made = replay.moves.length;
  const after = (moves: MovePath): Replay<unknown, unknown> => replayAll(system, [...replay.indexes, ...moves]).replay;
  const plan = after(path).moves.slice(made).map(identityOf);
  const [index = 0] = path;
  const guide = getActiveGuide(play, replay.indexes);
  const tried = (guide ? listTapChoices(buildGuidedOffer(play, guide, lastState(replay))) : []).flatMap((choice) => {
    const tap = resolveTap(play, replay, choice);
    const run = after(tap.moves);
    const left = withoutEach(plan, run.moves.slice(made).map(identityOf));
    const helps = !tap.mistake && left.length < plan.length && leadsToGoal(play, lastState(run), left);
    return helps ? { choice, inOrder: tap.moves.every((each, at) => path[at] === each), left: left.length } : [];
  });
  const [best] = tried.toSorted((one, other) => Number(other.inOrder) - Number(one.inOrder) || one.left - other.left);
  return best?.choice ?? { kind: 'singleMoves', moves: [index] };
}

const identityOf = (move: unknown): string => JSON.stringify(move);

const withoutEach = (plan: readonly string[], made: readonly string[]): readonly string[] =>
  made.reduce((left, move) => (left.includes(move) ? left.toSpliced(left.indexOf(move), 1) : left), plan);

function leadsToGoal({ game, round }: RoundInPlay, from: unknown, plan: readonly string[]): boolean {
  const isGoal = compileCondition(round.goal, game);
  let state = from;
  for (const wanted of plan) {
    if (isGoal(state)) break;
    const move = game.system.moves(state).find((each) => identityOf(each) === wanted);
    if (move === undefined) return false;
    state = game.system.apply(state, move);
  }
  return isGoal(state);
}
