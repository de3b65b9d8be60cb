/** Describes the check of a guide for its author. */
import { groupBy } from '#base/group-by.ts';
import { describeLastMove } from '#view/figures/play/describe-last-move.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { listPositionFacts } from '#simulation/puzzles/guide/facts.ts';
import type { Tap } from '#simulation/puzzles/guide/taps.ts';
import { describeMovePath } from '#simulation/puzzles/prove.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import type { PositionNode } from './position-graph.ts';
import { isFalseAlarm, countExplainedLosses, type GuideCheckResult, type JudgedMove } from './prove-guide.ts';
import { findPossiblyWinnableNodes, type TapNode } from './tap-graph.ts';

/** How many examples of each kind are printed. */
const EXAMPLES = 4;

export function formatGuideSummary({ judged, graph, taps }: GuideCheckResult): string {
  const ends = `${taps.losses.length} explained and ${taps.nodes.filter(isSilentEnd).length} silent dead ends by taps`;
  if (!graph) return `guide: ${ends}`;
  const along = countExplainedLosses(judged.filter(({ isAlongSolution }) => isAlongSolution)).join(' of ');
  return `guide: explains ${along} losing moves along shortest solutions, ${countExplainedLosses(judged).join(' of ')} anywhere; ${ends}`;
}

/** A machine that is up says so in its facts, which would only make every line longer. */
const factLine = (play: RoundInPlay, state: unknown): string =>
  listPositionFacts(play, state)
    .filter((fact) => !fact.endsWith(': up'))
    .join('; ');

const isSilentEnd = ({ next, isGoal }: TapNode): boolean => next?.length === 0 && !isGoal;

export function formatGuideReport(play: RoundInPlay, check: GuideCheckResult): readonly string[] {
  const { game } = play;
  const { judged, graph, taps } = check;
  const isWinnable = ({ state }: TapNode): boolean => (graph?.find(state)?.distance ?? Infinity) !== Infinity;
  const hopeful = findPossiblyWinnableNodes(taps);
  const missed = judged
    .filter(({ mistake }) => !mistake)
    .toSorted((one, other) => Number(other.isAlongSolution) - Number(one.isAlongSolution));
  const silent = taps.nodes
    .filter(isWinnable)
    .flatMap(({ next = [] }) => next.filter((to) => !isWinnable(to) && !to.taps.at(-1)?.mistake));
  const runs = (nodes: readonly TapNode[]): readonly string[] =>
    [...new Set(nodes)].slice(0, EXAMPLES).flatMap((node) => runLines(play, node));
  const sections: Readonly<Record<string, readonly string[]>> = {
    'facts at the opening': [listPositionFacts(play, taps.nodes[0]?.state).join('; ')],
    'facts after nearMiss': [
      listPositionFacts(play, lastState(replayAll(game.system, resolveNearMissPath(game, play.round)).replay)).join(
        '; ',
      ),
    ],
    'fewest taps': runs(taps.nodes.filter(({ isGoal }) => isGoal).slice(0, 1)),
    'FALSE ALARMS': moveLines(play, judged.filter(isFalseAlarm), ({ mistake }) => mistake?.why ?? ''),
    'losing moves without an explanation': moveLines(play, missed, ({ from, move }) =>
      game.describeMove(from.state, move),
    ),
    'losing taps without an explanation': runs(silent),
    'winnable, but only with moves under More': runs(
      taps.nodes.filter((node) => isWinnable(node) && !hopeful.has(node)),
    ),
    'silent dead ends': runs(taps.nodes.filter(isSilentEnd).slice(0, 3)),
    'explained mistakes': [...groupBy(taps.losses, (node) => variantOf(play, node)).values()].flatMap((nodes) =>
      nodes.slice(0, 1).flatMap((node) => runLines(play, node)),
    ),
  };
  return Object.entries(sections).flatMap(([title, lines]) =>
    lines.length === 0 ? [] : [`  ${title}:`, ...lines.map((line) => `    ${line}`)],
  );
}

/** An author has to see each way in which a mistake plays out, because its sentence must be true in all of them. */
function variantOf({ round }: RoundInPlay, { taps }: TapNode): string {
  const mistake = taps.at(-1)?.mistake;
  return `${mistake && round.guide?.mistakes?.indexOf(mistake.written)} ${mistake?.playsOut.length}`;
}

function runLines(play: RoundInPlay, { path, taps, state, isGoal }: TapNode): readonly string[] {
  const { game } = play;
  const sentences = describeMovePath(game, path);
  const nameOf = ({ bundle, from }: Tap): string =>
    bundle && 'label' in bundle ? `[${bundle.label}]` : (sentences[from] ?? '');
  const captionOf = ({ says, from, moves }: Tap): string =>
    says ?? describeLastMove(game, replayAll(game.system, path.slice(0, from + moves.length)).replay);
  if (isGoal) return taps.map((tap) => `${nameOf(tap)} → ${captionOf(tap)}`);
  const mistake = taps.at(-1)?.mistake;
  return [
    `• ${taps.map(nameOf).join(' / ')}`,
    ...(mistake?.playsOut.length ? [`  plays out: ${sentences.slice(-mistake.playsOut.length).join(' / ')}`] : []),
    ...(mistake ? [`  why: ${mistake.why}`] : []),
    `  facts: ${factLine(play, state)}`,
  ];
}

function moveLines(
  play: RoundInPlay,
  moves: readonly JudgedMove[],
  titleOf: (move: JudgedMove) => string,
): readonly string[] {
  const { game } = play;
  const wayTo = ({ origin }: PositionNode): readonly string[] =>
    origin ? [...wayTo(origin.from), game.describeMove(origin.from.state, origin.move)] : [];
  return [...groupBy(moves, titleOf)].slice(0, 3 * EXAMPLES).flatMap(([title, all]) => {
    const { from, move, to } = all[0] as JudgedMove;
    return [
      `• ${title} (${all.length} times, ${all.filter(({ isAlongSolution }) => isAlongSolution).length} along shortest solutions)`,
      `  moves: ${[...wayTo(from), game.describeMove(from.state, move)].join(' / ')}`,
      `  facts: ${factLine(play, to.state)}`,
      ...(to.distance === Infinity ? [] : [`  still won by: ${wayToGoal(game, to).join(' / ')}`]),
    ];
  });
}

function wayToGoal(game: RoundInPlay['game'], { state, next, distance }: PositionNode): readonly string[] {
  const index = next.findIndex((to) => to?.distance === distance - 1);
  const to = next[index];
  return to ? [game.describeMove(state, game.system.moves(state)[index]), ...wayToGoal(game, to)] : [];
}
