/** Rewords a game's text to fit the puzzle's story. Its states and move indexes don't change. */
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import type { Game } from './game.ts';

type PhraseReplacements = PuzzleSystem['words'];

export function applyStoryWording<State, Move>(game: Game<State, Move>, system: PuzzleSystem): Game<State, Move> {
  const { words, withoutCrown = false } = system;
  if (!words && !withoutCrown) return game;
  // A story hides a fact or note by replacing its text with `''`. `withoutCrown` hides which node is in charge.
  const toDisplayNode = ({ summary, ...node }: BoardNode): BoardNode => ({
    ...node,
    summary: {
      ...summary,
      isInCharge: summary.isInCharge === true && !withoutCrown,
      facts: summary.facts?.filter(({ name }) => name !== '') ?? [],
    },
  });
  const toDisplayBoard = ({ nodes, notes = [], ...board }: BoardState): BoardState => ({
    ...board,
    nodes: nodes.map(toDisplayNode),
    notes: notes.filter((note) => note !== ''),
  });
  return {
    ...game,
    bounds: replacePhrasesDeep(game.bounds, words),
    describeMove: (state, move) => replacePhrasesDeep(game.describeMove(state, move), words),
    listMoveHandles: (state, move) => replacePhrasesDeep(game.listMoveHandles(state, move), words),
    board: (state) => toDisplayBoard(replacePhrasesDeep(game.board(state), words)),
  };
}

/** The keys in a board or run whose values are identifiers rather than display text, and so mustn't be reworded. */
const IDENTIFIER_KEYS = new Set(['id', 'key', 'kind', 'on', 'status', 'mark', 'column', 'tone', 'from', 'to', 'node']);

/** Each story's pattern is cached, because a board rewords every possible move. */
const patternCache = new WeakMap<NonNullable<PhraseReplacements>, RegExp>();

/** Replaces phrases in a string, or in every string in a board or run. Replacement text isn't replaced again. */
export function replacePhrasesDeep<Data>(data: Data, words: PhraseReplacements): Data {
  if (!words) return data;
  const pattern = patternCache.get(words) ?? buildPhrasePattern(words);
  patternCache.set(words, pattern);
  const replace = (value: unknown): unknown => {
    if (typeof value === 'string') return value.replaceAll(pattern, (phrase) => words[phrase] ?? phrase);
    if (Array.isArray(value)) return value.map(replace);
    if (value === null || typeof value !== 'object') return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, child]) => [key, IDENTIFIER_KEYS.has(key) ? child : replace(child)]),
    );
  };
  return replace(data) as Data;
}

/** The longest phrase wins, and a match can't start or end in the middle of a word. */
function buildPhrasePattern(words: NonNullable<PhraseReplacements>): RegExp {
  const phrases = Object.keys(words)
    .toSorted((a, b) => b.length - a.length)
    // Escape the phrase, then add `\b` at each end that's a word character.
    .map((phrase) => phrase.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll(/^\b|\b$/g, '\\b'));
  return new RegExp(phrases.join('|'), 'g');
}
