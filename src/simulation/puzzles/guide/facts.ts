/** Describes a position in the phrases that a guide tests with `shows` and `lacks`. */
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

/** Tests one position. It returns the `known` values with those that the facts supply, or `undefined` if the test fails. */
export type PositionMatcher = (test: PositionTest, known?: PhraseValues) => PhraseValues | undefined;

export function createPositionMatcher(play: RoundInPlay, state: unknown): PositionMatcher {
  let facts: readonly string[] | undefined;
  const matches = (phrase: string, known: PhraseValues): readonly PhraseValues[] =>
    (facts ??= listPositionFacts(play, state)).flatMap<PhraseValues>((fact) => matchPhrase(fact, phrase, known) ?? []);
  return ({ when, shows = [], lacks = [] }, known = {}) => {
    if (when && !compileCondition(when, play.game)(state)) return undefined;
    return shows
      .reduce<readonly PhraseValues[]>((found, phrase) => found.flatMap((values) => matches(phrase, values)), [known])
      .find((values) => lacks.every((phrase) => matches(phrase, values).length === 0));
  };
}

/** Messages that no longer matter are left out, because the solver doesn't keep them either. */
export function listPositionFacts(play: RoundInPlay, state: unknown): readonly string[] {
  const { game } = play;
  const { nodes, messages, cuts = [], notes = [] } = buildGuidedBoard(play, state);
  const actions = game.system
    .moves(state)
    .filter((move) => game.handles(state, move)[0]?.on !== 'message' && game.isWithin(game.system.apply(state, move)));
  return [
    ...nodes.flatMap((node) => phrasesOf(node).map((phrase) => `${node.name}: ${phrase.replaceAll('\u00A0', ' ')}`)),
    ...messages.flatMap(({ noun, to, isIdle }) => (isIdle ? [] : `in flight: ${noun} to ${nodes[to]?.name}`)),
    ...cuts.map((ends) => `cut: ${ends.map((end) => nodes[end]?.name).join(' and ')}`),
    ...notes.map((note) => `note: ${note}`),
    ...actions.map((move) => `possible: ${game.describeMove(state, move)}`),
    ...budgetFacts(game, state),
  ];
}

const phrasesOf = ({ status, role, clock, timing, summary: { facts = [], row } }: BoardNode): readonly string[] => [
  ...new Set([
    status,
    ...(role === null ? [] : [role, ...role.split(', ')]),
    ...(clock === undefined ? [] : [`clock ${clock}`]),
    ...facts.map(({ name, value }) => `${name} ${value}`),
    ...(row ? [rowPhrase(row)] : []),
    ...(timing === undefined ? [] : [timing]),
  ]),
];

function rowPhrase({ name, cells }: CellRow): string {
  const entries = cells.map(({ text, tag, mark }) => [text, tag && `(${tag})`, mark].filter(Boolean).join(' '));
  return `${name} ${entries.join(', ') || 'empty'}`;
}

function budgetFacts({ picture }: Game, state: unknown): readonly string[] {
  if (picture.kind !== 'worlds') return [];
  const whole: Readonly<Record<string, number>> = { ...picture.config.budget };
  return Object.entries((state as World<AnyProtocol>).budget).flatMap(([kind, left]) =>
    whole[kind] === 0 || left === Infinity ? [] : `${kind} left: ${left}`,
  );
}
