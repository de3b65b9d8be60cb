/** Checks a round's guide against every position. It's slow, so its result is stored with the proof. */
import type { GuideProof, GuideMistake } from '#content/puzzles/puzzle-guide.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { findExampleMistake, findMistakeAfterMove } from '#simulation/puzzles/guide/mistakes.ts';
import { runGuideScript } from '#simulation/puzzles/guide/script.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { computeGuideDigest } from './guide-issues.ts';
import { buildPositionGraph, type PositionNode, type PositionGraph } from './position-graph.ts';
import { buildTapGraph, type TapGraph } from './tap-graph.ts';

/** A move from a winnable position that loses the round, or that the guide takes for a mistake. */
export interface JudgedMove {
  readonly from: PositionNode;
  readonly move: unknown;
  readonly to: PositionNode;
  readonly mistake: GuideMistake | undefined;
  readonly isAlongSolution: boolean;
}

export interface GuideCheckResult {
  /** Absent if there are `errors`. */
  readonly proof?: GuideProof;
  readonly errors: readonly string[];
  /** Only a round that can be solved has one, because every position of the others is lost. */
  readonly graph: PositionGraph | undefined;
  readonly judged: readonly JudgedMove[];
  readonly taps: TapGraph;
}

export const isFalseAlarm = ({ to }: JudgedMove): boolean => to.distance !== Infinity;

export function proveGuide(play: RoundInPlay, limit: number): GuideCheckResult {
  const isPossible = play.round.truth.kind === 'possible';
  const graph = isPossible ? buildPositionGraph(play, limit) : undefined;
  const judged = graph ? judgedMoves(play, graph) : [];
  const obstacle = findExampleMistake(play)?.written.why;
  const isBlocked = ({ taps }: TapGraph['losses'][number]): boolean => taps.at(-1)?.mistake?.written.why === obstacle;
  const taps = buildTapGraph(play, (node) => (isPossible ? node.isGoal : isBlocked(node)));
  const solution = taps.nodes.find(({ isGoal }) => isGoal);
  const blocked = taps.losses.find(isBlocked);
  const alarms = judged.filter(isFalseAlarm);
  const faults: readonly (readonly [isWrong: boolean, reason: string])[] = [
    [isPossible && !graph, `the check gave up after ${limit} positions; raise --limit`],
    ...[...new Set(alarms.map(({ mistake }) => mistake?.why))].map(
      (why) => [true, `“${why}” calls a winnable position lost`] as const,
    ),
    [isPossible && !solution, 'the buttons on the board can’t solve the round'],
    [solution?.taps.length === 1, 'a single tap solves the round, so a bundle makes the deciding choice'],
    [!isPossible && obstacle === undefined, 'no mistake explains why nearMiss fails'],
    [
      !playsToItsEnd(play),
      'a mistake ends nearMiss early; it must come at the last move, or play out to the same position',
    ],
    [obstacle !== undefined && !blocked, 'the buttons on the board can’t reach the mistake of nearMiss'],
  ];
  const errors = faults.flatMap(([isWrong, reason]) => (isWrong ? reason : []));
  const proof: GuideProof = {
    digest: computeGuideDigest(play.round),
    ...(!isPossible && blocked && { path: [...play.start, ...blocked.taps.flatMap(({ moves }) => moves)] }),
    ...(solution && {
      path: [...solution.path],
      alongSolutions: countExplainedLosses(judged.filter(({ isAlongSolution }) => isAlongSolution)),
      anywhere: countExplainedLosses(judged),
    }),
  };
  return { ...(errors.length === 0 && { proof }), errors, graph, judged, taps };
}

export function countExplainedLosses(judged: readonly JudgedMove[]): [explained: number, all: number] {
  const losing = judged.filter((each) => !isFalseAlarm(each));
  return [losing.filter(({ mistake }) => mistake).length, losing.length];
}

/** A lost position never leads to a winnable one, so only moves from winnable positions can raise a false alarm. */
function judgedMoves(play: RoundInPlay, { opening, positions }: PositionGraph): readonly JudgedMove[] {
  const { system } = play.game;
  return positions.flatMap((from) => {
    if (from.distance === Infinity || from.distance === 0) return [];
    const isAlongSolution = from.depth + from.distance === opening.distance;
    return system.moves(from.state).flatMap((move, index) => {
      const to = from.next[index];
      if (!to) return [];
      const mistake = findMistakeAfterMove(play, { before: from.state, move, after: to.state })?.written;
      return mistake || to.distance === Infinity ? { from, move, to, mistake, isAlongSolution } : [];
    });
  });
}

function playsToItsEnd(play: RoundInPlay): boolean {
  const { game, round } = play;
  const { replay } = replayAll(game.system, resolveNearMissPath(game, round));
  const match = findExampleMistake(play);
  if (!match || match.made === replay.moves.length) return true;
  const { steps } = runGuideScript(play, replay.states[match.made], match.written.playsOut ?? [], match.values);
  const end = game.system.key(lastState(replay));
  return steps.some(({ after }) => game.system.key(after) === end);
}
