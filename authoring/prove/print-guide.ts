/** Formats the result of checking a guide (see `prove-guide.ts`), for the guide's author. */
import { groupBy } from '#base/group-by.ts';
import { describeLastMove } from '#view/figures/game-replay/describe-last-move.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { listPositionFacts } from '#simulation/puzzles/guide/facts.ts';
import type { Tap } from '#simulation/puzzles/guide/taps.ts';
import { describeMovePath } from '#simulation/puzzles/prove.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import type { PositionNode } from './position-graph.ts';
import { isFalseAlarm, countExplainedLosses, type GuideCheckResult, type JudgedMove } from './prove-guide.ts';
import { findPossiblyWinnableNodes, type TapNode } from './tap-graph.ts';

/** The number of example runs in most sections of the report. Sections that list moves show three times as many. */
const MAX_EXAMPLES = 4;

/** Returns one line that says how many losing moves and dead ends the guide explains. */
export function formatGuideSummary({ judgedMoves, positionGraph, tapGraph }: GuideCheckResult): string {
  const deadEndSummary = `${tapGraph.losses.length} explained and ${tapGraph.nodes.filter(isSilentDeadEnd).length} silent dead ends by taps`;
  if (!positionGraph) return `guide: ${deadEndSummary}`;
  const explainedAlongSolutions = countExplainedLosses(
    judgedMoves.filter(({ isAlongSolution }) => isAlongSolution),
  ).join(' of ');
  return `guide: explains ${explainedAlongSolutions} losing moves along shortest solutions, ${countExplainedLosses(judgedMoves).join(' of ')} anywhere; ${deadEndSummary}`;
}

/** Leaves out the fact that a machine is up, which would only make every line longer. */
const formatFacts = (play: RoundInPlay, state: unknown): string =>
  listPositionFacts(play, state)
    .filter((fact) => !fact.endsWith(': up'))
    .join('; ');

/** A silent dead end is a position with no taps left and no explanation. */
const isSilentDeadEnd = ({ next, isGoal }: TapNode): boolean => next?.length === 0 && !isGoal;

/** Returns the lines of the detailed report, with examples of each finding. Empty sections are left out. */
export function formatGuideReport(play: RoundInPlay, result: GuideCheckResult): readonly string[] {
  const { game } = play;
  const { judgedMoves, positionGraph, tapGraph } = result;
  // `isWinnable` allows every move, whereas `winnableByTaps` only uses the buttons on the board.
  const isWinnable = ({ state }: TapNode): boolean =>
    (positionGraph?.find(state)?.movesToGoal ?? Infinity) !== Infinity;
  const winnableByTaps = findPossiblyWinnableNodes(tapGraph);
  const unexplainedMoves = judgedMoves
    .filter(({ mistake }) => !mistake)
    .toSorted((a, b) => Number(b.isAlongSolution) - Number(a.isAlongSolution));
  const unexplainedTapLosses = tapGraph.nodes
    .filter(isWinnable)
    .flatMap(({ next = [] }) => next.filter((to) => !isWinnable(to) && !to.taps.at(-1)?.mistake));
  const formatExampleRuns = (nodes: readonly TapNode[]): readonly string[] =>
    [...new Set(nodes)].slice(0, MAX_EXAMPLES).flatMap((node) => formatRun(play, node));
  const sections: Readonly<Record<string, readonly string[]>> = {
    'facts at the opening': [listPositionFacts(play, tapGraph.nodes[0]?.state).join('; ')],
    'facts after nearMiss': [
      listPositionFacts(play, lastState(replayAll(game.system, resolveNearMissPath(game, play.round)).replay)).join(
        '; ',
      ),
    ],
    'fewest taps': formatExampleRuns(tapGraph.nodes.filter(({ isGoal }) => isGoal).slice(0, 1)),
    'FALSE ALARMS': formatMoveExamples(play, judgedMoves.filter(isFalseAlarm), ({ mistake }) => mistake?.why ?? ''),
    'losing moves without an explanation': formatMoveExamples(play, unexplainedMoves, ({ from, move }) =>
      game.describeMove(from.state, move),
    ),
    'losing taps without an explanation': formatExampleRuns(unexplainedTapLosses),
    'winnable, but only with moves under More': formatExampleRuns(
      tapGraph.nodes.filter((node) => isWinnable(node) && !winnableByTaps.has(node)),
    ),
    'silent dead ends': formatExampleRuns(tapGraph.nodes.filter(isSilentDeadEnd).slice(0, 3)),
    'explained mistakes': [...groupBy(tapGraph.losses, (node) => getMistakeVariantKey(play, node)).values()].flatMap(
      (nodes) => nodes.slice(0, 1).flatMap((node) => formatRun(play, node)),
    ),
  };
  return Object.entries(sections).flatMap(([title, lines]) =>
    lines.length === 0 ? [] : [`  ${title}:`, ...lines.map((line) => `    ${line}`)],
  );
}

/**
 * Returns a key for grouping losses by their mistake and by how many moves play it out. Authors need to see each
 * variant, because the explanation has to be true for all of them.
 */
function getMistakeVariantKey({ round }: RoundInPlay, { taps }: TapNode): string {
  const mistake = taps.at(-1)?.mistake;
  return `${mistake && round.guide?.mistakes?.indexOf(mistake.definition)} ${mistake?.playsOut.length}`;
}

/** A winning run gets one line per tap. Any other run gets its taps on one line, then its mistake and final facts. */
function formatRun(play: RoundInPlay, { path, taps, state, isGoal }: TapNode): readonly string[] {
  const { game } = play;
  const sentences = describeMovePath(game, path);
  const getTapName = ({ bundle, from }: Tap): string =>
    bundle && 'label' in bundle ? `[${bundle.label}]` : (sentences[from] ?? '');
  const getTapCaption = ({ says, from, moves }: Tap): string =>
    says ?? describeLastMove(game, replayAll(game.system, path.slice(0, from + moves.length)).replay);
  if (isGoal) return taps.map((tap) => `${getTapName(tap)} → ${getTapCaption(tap)}`);
  const mistake = taps.at(-1)?.mistake;
  return [
    `• ${taps.map(getTapName).join(' / ')}`,
    ...(mistake?.playsOut.length ? [`  plays out: ${sentences.slice(-mistake.playsOut.length).join(' / ')}`] : []),
    ...(mistake ? [`  says: ${mistake.explanation}`] : []),
    `  facts: ${formatFacts(play, state)}`,
  ];
}

/** Groups the moves by title, and shows the first move of each group as an example. */
function formatMoveExamples(
  play: RoundInPlay,
  moves: readonly JudgedMove[],
  getTitle: (move: JudgedMove) => string,
): readonly string[] {
  const { game } = play;
  const describePathTo = ({ origin }: PositionNode): readonly string[] =>
    origin ? [...describePathTo(origin.from), game.describeMove(origin.from.state, origin.move)] : [];
  return [...groupBy(moves, getTitle)].slice(0, 3 * MAX_EXAMPLES).flatMap(([title, group]) => {
    const { from, move, to } = group[0] as JudgedMove;
    return [
      `• ${title} (${group.length} times, ${group.filter(({ isAlongSolution }) => isAlongSolution).length} along shortest solutions)`,
      `  moves: ${[...describePathTo(from), game.describeMove(from.state, move)].join(' / ')}`,
      `  facts: ${formatFacts(play, to.state)}`,
      ...(to.movesToGoal === Infinity ? [] : [`  still won by: ${describePathToGoal(game, to).join(' / ')}`]),
    ];
  });
}

/** Describes the moves of a shortest path from a winnable position to the goal. */
function describePathToGoal(game: RoundInPlay['game'], { state, next, movesToGoal }: PositionNode): readonly string[] {
  const index = next.findIndex((to) => to?.movesToGoal === movesToGoal - 1);
  const to = next[index];
  return to ? [game.describeMove(state, game.system.moves(state)[index]), ...describePathToGoal(game, to)] : [];
}
