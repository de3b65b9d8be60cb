/**
 * Checks a round's guide in two ways. For a solvable round, it tries every move from every winnable position, to find
 * mistakes that the guide gets wrong or misses. For any round, it plays with only the board's buttons (taps). This is
 * slow, so the result is stored with the round's proof.
 */
import type { GuideProof, GuideMistake } from '#content/puzzles/puzzle-guide.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { findExampleMistake, findMistakeAfterMove } from '#simulation/puzzles/guide/mistakes.ts';
import { runGuideScript } from '#simulation/puzzles/guide/script.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { computeGuideDigest } from './guide-issues.ts';
import { buildPositionGraph, type PositionNode, type PositionGraph } from './position-graph.ts';
import { buildTapGraph, type TapGraph } from './tap-graph.ts';

/** A move from a winnable position that either loses the round or matches one of the guide's mistakes. */
export interface JudgedMove {
  readonly from: PositionNode;
  readonly move: unknown;
  readonly to: PositionNode;
  readonly mistake: GuideMistake | undefined;
  /** Whether the move starts from a position that's on a shortest solution. */
  readonly isAlongSolution: boolean;
}

export interface GuideCheckResult {
  /** Absent if there are `errors`. */
  readonly proof?: GuideProof;
  readonly errors: readonly string[];
  /** `undefined` if the search gave up, or if the round is impossible, since then every position is lost. */
  readonly positionGraph: PositionGraph | undefined;
  readonly judgedMoves: readonly JudgedMove[];
  /** The positions that the board's buttons can reach. */
  readonly tapGraph: TapGraph;
}

/** A false alarm is a move that the guide calls a mistake even though the round can still be won. */
export const isFalseAlarm = ({ to }: JudgedMove): boolean => to.movesToGoal !== Infinity;

/** `limit` is the number of positions after which the search of all moves gives up. */
export function proveGuide(play: RoundInPlay, limit: number): GuideCheckResult {
  const isPossible = play.round.truth.kind === 'possible';
  const positionGraph = isPossible ? buildPositionGraph(play, limit) : undefined;
  const judgedMoves = positionGraph ? judgeMoves(play, positionGraph) : [];
  // `nearMiss` is the round's example of a failed attempt. A mistake has to explain it if the round is impossible.
  const nearMissExplanation = findExampleMistake(play)?.definition.why;
  const endsLikeNearMiss = ({ taps }: TapGraph['losses'][number]): boolean =>
    taps.at(-1)?.mistake?.definition.why === nearMissExplanation;
  const tapGraph = buildTapGraph(play, (node) => (isPossible ? node.isGoal : endsLikeNearMiss(node)));
  const solution = tapGraph.nodes.find(({ isGoal }) => isGoal);
  const nearMissLoss = tapGraph.losses.find(endsLikeNearMiss);
  const falseAlarms = judgedMoves.filter(isFalseAlarm);
  const checks: readonly (readonly [isWrong: boolean, reason: string])[] = [
    [isPossible && !positionGraph, `the check gave up after ${limit} positions; raise --limit`],
    ...[...new Set(falseAlarms.map(({ mistake }) => mistake?.why))].map(
      (why) => [true, `“${why}” calls a winnable position lost`] as const,
    ),
    [isPossible && !solution, 'the buttons on the board can’t solve the round'],
    [solution?.taps.length === 1, 'a single tap solves the round, so a bundle makes the deciding choice'],
    [!isPossible && nearMissExplanation === undefined, 'no mistake explains why nearMiss fails'],
    [
      !isNearMissPlayedInFull(play),
      'a mistake ends nearMiss early; it must come at the last move, or play out to the same position',
    ],
    [
      nearMissExplanation !== undefined && !nearMissLoss,
      'the buttons on the board can’t reach the mistake of nearMiss',
    ],
  ];
  const errors = checks.flatMap(([isWrong, reason]) => (isWrong ? reason : []));
  const proof: GuideProof = {
    digest: computeGuideDigest(play.round),
    ...(!isPossible && nearMissLoss && { path: [...play.start, ...nearMissLoss.taps.flatMap(({ moves }) => moves)] }),
    ...(solution && {
      path: [...solution.path],
      alongSolutions: countExplainedLosses(judgedMoves.filter(({ isAlongSolution }) => isAlongSolution)),
      anywhere: countExplainedLosses(judgedMoves),
    }),
  };
  return { ...(errors.length === 0 && { proof }), errors, positionGraph, judgedMoves, tapGraph };
}

/** Counts the losing moves that the guide explains, and all losing moves. */
export function countExplainedLosses(judgedMoves: readonly JudgedMove[]): [explained: number, all: number] {
  const losingMoves = judgedMoves.filter((move) => !isFalseAlarm(move));
  return [losingMoves.filter(({ mistake }) => mistake).length, losingMoves.length];
}

/**
 * Returns the moves that lose the round or match a mistake. It skips lost positions, because they never lead to a
 * winnable one, so their moves can't be false alarms.
 */
function judgeMoves(play: RoundInPlay, { opening, positions }: PositionGraph): readonly JudgedMove[] {
  const { system } = play.game;
  return positions.flatMap((from) => {
    if (from.movesToGoal === Infinity || from.movesToGoal === 0) return [];
    const isAlongSolution = from.depth + from.movesToGoal === opening.movesToGoal;
    return system.moves(from.state).flatMap((move, index) => {
      const to = from.next[index];
      if (!to) return [];
      const mistake = findMistakeAfterMove(play, { before: from.state, move, after: to.state })?.definition;
      return mistake || to.movesToGoal === Infinity ? { from, move, to, mistake, isAlongSolution } : [];
    });
  });
}

/**
 * Whether the mistake in `nearMiss`, if there is one, comes at its last move or plays out to the same final position.
 */
function isNearMissPlayedInFull(play: RoundInPlay): boolean {
  const { game, round } = play;
  const { replay } = replayAll(game.system, resolveNearMissPath(game, round));
  const match = findExampleMistake(play);
  // `moveCount` is the number of moves up to and including the mistake.
  if (!match || match.moveCount === replay.moves.length) return true;
  const { steps } = runGuideScript(play, replay.states[match.moveCount], match.definition.playsOut ?? [], match.values);
  const finalStateKey = game.system.key(lastState(replay));
  return steps.some(({ after }) => game.system.key(after) === finalStateKey);
}
