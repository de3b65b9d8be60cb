/** Plays a round with only the buttons that its board shows, and stops at every explained mistake. */
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { listTapChoices, buildGuidedOffer } from '#simulation/puzzles/guide/guided-offer.ts';
import { resolveTap, type Tap } from '#simulation/puzzles/guide/taps.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { createStateNormaliser } from './position-graph.ts';

export interface TapNode {
  readonly state: unknown;
  readonly path: MovePath;
  /** The fewest taps that lead here. */
  readonly taps: readonly Tap[];
  readonly isGoal: boolean;
  /** Absent if the search stopped before it got here. A tap that makes a mistake leads to a node of its own. */
  next?: readonly TapNode[];
}

export interface TapGraph {
  /** In the order of their number of taps. */
  readonly nodes: readonly TapNode[];
  /** The runs that end in an explained mistake, including the moves that play it out. */
  readonly losses: readonly TapNode[];
  readonly bundles: ReadonlySet<Tap['bundle']>;
}

/** The search stops after so many positions, as soon as it has found what it `seeks`. */
const ENOUGH = 3000;
const MOST = 50_000;

export function buildTapGraph(play: RoundInPlay, seeks: (node: TapNode) => boolean): TapGraph {
  const { game, round, start } = play;
  const { system } = game;
  const isGoal = compileCondition(round.goal, game);
  const reduce = createStateNormaliser(play);
  const opening: TapNode = { state: lastState(replayAll(system, start).replay), path: start, taps: [], isGoal: false };
  const byKey = new Map([[system.key(reduce(opening.state)), opening]]);
  const losses = [] as TapNode[];
  const bundles = new Set<Tap['bundle']>();
  let expanded = 0;
  let isFound = false;
  const nodeAfter = (from: TapNode, tap: Tap): TapNode => {
    const moves = [...tap.moves, ...(tap.mistake?.playsOut ?? [])];
    const state = moves.reduce((before, index) => system.apply(before, system.moves(before)[index]), from.state);
    const node = { state, path: [...from.path, ...moves], taps: [...from.taps, tap], isGoal: isGoal(state) };
    const key = system.key(reduce(state));
    bundles.add(tap.bundle);
    isFound ||= seeks(node);
    if (tap.mistake) losses.push(node);
    else if (!byKey.has(key)) byKey.set(key, node);
    return tap.mistake ? node : (byKey.get(key) ?? node);
  };
  for (const from of byKey.values()) {
    if (++expanded > (isFound ? ENOUGH : MOST)) break;
    const choices = from.isGoal ? [] : listTapChoices(buildGuidedOffer(play, round.guide, from.state));
    from.next = choices.map((choice) =>
      nodeAfter(from, resolveTap(play, { states: [from.state], indexes: from.path }, choice)),
    );
  }
  return { nodes: [...byKey.values()], losses, bundles };
}

/** The nodes from which taps reach the goal, or might because the search stopped early. */
export function findPossiblyWinnableNodes({ nodes }: TapGraph): ReadonlySet<TapNode> {
  const hopeful = new Set(nodes.filter(({ isGoal, next }) => isGoal || !next));
  for (let size = 0; size !== hopeful.size;) {
    size = hopeful.size;
    for (const node of nodes.toReversed()) if (node.next?.some((each) => hopeful.has(each))) hopeful.add(node);
  }
  return hopeful;
}
