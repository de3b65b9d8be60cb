/**
 * Describes a position as a list of facts, such as "B: term 2", which a guide tests with its `shows` and `lacks`
 * phrases.
 */
import type { PositionTest } from '#content/puzzles/puzzle-guide.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import type { CellRow } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';
import type { RoundInPlay } from '../round-in-play.ts';
import { compileCondition } from '../game-condition.ts';
import type { Game } from '../game.ts';
import { matchPhrase, type PhraseValues } from '../phrases.ts';
import { buildGuidedBoard } from './guided-board.ts';

/**
 * Tests one position. Returns `boundValues` plus the placeholder values that the matching facts supply, or `undefined`
 * if the test fails.
 */
export type PositionMatcher = (test: PositionTest, boundValues?: PhraseValues) => PhraseValues | undefined;

export function createPositionMatcher(roundInPlay: RoundInPlay, state: unknown): PositionMatcher {
  let facts: readonly string[] | undefined;
  const matchFacts = (phrase: string, boundValues: PhraseValues): readonly PhraseValues[] =>
    (facts ??= listPositionFacts(roundInPlay, state)).flatMap<PhraseValues>(
      (fact) => matchPhrase(fact, phrase, boundValues) ?? [],
    );
  return ({ when, shows = [], lacks = [] }, boundValues = {}) => {
    if (when && !compileCondition(when, roundInPlay.game)(state)) return undefined;
    // Find placeholder values that satisfy every `shows` phrase and none of the `lacks` phrases.
    return shows
      .reduce<readonly PhraseValues[]>(
        (candidates, phrase) => candidates.flatMap((values) => matchFacts(phrase, values)),
        [boundValues],
      )
      .find((values) => lacks.every((phrase) => matchFacts(phrase, values).length === 0));
  };
}

/**
 * Lists the facts about the nodes, messages, cut links, notes, possible moves and remaining faults. It omits idle
 * messages, which can no longer change anything, because the solver doesn't keep them either.
 */
export function listPositionFacts(roundInPlay: RoundInPlay, state: unknown): readonly string[] {
  const { game } = roundInPlay;
  const { nodes, messages, cuts = [], notes = [] } = buildGuidedBoard(roundInPlay, state);
  const nonMessageMoves = game.system
    .moves(state)
    .filter(
      (move) => game.listMoveHandles(state, move)[0]?.on !== 'message' && game.isWithin(game.system.apply(state, move)),
    );
  return [
    ...nodes.flatMap((node) =>
      listNodeFacts(node).map((phrase) => `${node.name}: ${phrase.replaceAll('\u00A0', ' ')}`),
    ),
    ...messages.flatMap(({ noun, to, isIdle }) => (isIdle ? [] : `in flight: ${noun} to ${nodes[to]?.name}`)),
    ...cuts.map((ends) => `cut: ${ends.map((end) => nodes[end]?.name).join(' and ')}`),
    ...notes.map((note) => `note: ${note}`),
    ...nonMessageMoves.map((move) => `possible: ${game.describeMove(state, move)}`),
    ...listBudgetFacts(game, state),
  ];
}

const listNodeFacts = ({ status, role, clock, timing, summary: { facts = [], row } }: BoardNode): readonly string[] => [
  ...new Set([
    status,
    ...(role === null ? [] : [role, ...role.split(', ')]),
    ...(clock === undefined ? [] : [`clock ${clock}`]),
    ...facts.map(({ name, value }) => `${name} ${value}`),
    ...(row ? [formatRow(row)] : []),
    ...(timing === undefined ? [] : [timing]),
  ]),
];

function formatRow({ name, cells }: CellRow): string {
  const entries = cells.map(({ text, tag, mark }) => [text, tag && `(${tag})`, mark].filter(Boolean).join(' '));
  return `${name} ${entries.join(', ') || 'empty'}`;
}

/** Returns facts such as "crashes left: 1", for each kind of fault that the round allows a limited number of times. */
function listBudgetFacts({ picture }: Game, state: unknown): readonly string[] {
  if (picture.kind !== 'worlds') return [];
  const initialBudget: Readonly<Record<string, number>> = { ...picture.config.budget };
  return Object.entries((state as World<AnyProtocol>).budget).flatMap(([kind, remainingCount]) =>
    initialBudget[kind] === 0 || remainingCount === Infinity ? [] : `${kind} left: ${remainingCount}`,
  );
}
