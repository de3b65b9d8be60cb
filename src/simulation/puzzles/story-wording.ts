/** Lets a game speak the words of its story. Its states and the numbers of its moves stay as they are. */
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import type { Game } from './game.ts';

type Words = PuzzleSystem['words'];

export function applyStoryWording<State, Move>(game: Game<State, Move>, system: PuzzleSystem): Game<State, Move> {
  const { words, withoutCrown = false } = system;
  if (!words && !withoutCrown) return game;
  const shownNode = ({ summary, ...node }: BoardNode): BoardNode => ({
    ...node,
    summary: {
      ...summary,
      isInCharge: summary.isInCharge === true && !withoutCrown,
      facts: summary.facts?.filter(({ name }) => name !== '') ?? [],
    },
  });
  const shownBoard = ({ nodes, notes = [], ...board }: BoardState): BoardState => ({
    ...board,
    nodes: nodes.map(shownNode),
    notes: notes.filter((note) => note !== ''),
  });
  return {
    ...game,
    bounds: replacePhrasesDeep(game.bounds, words),
    describeMove: (state, move) => replacePhrasesDeep(game.describeMove(state, move), words),
    handles: (state, move) => replacePhrasesDeep(game.handles(state, move), words),
    board: (state) => shownBoard(replacePhrasesDeep(game.board(state), words)),
  };
}

/** The keys of a board or a run whose texts are read by the code, and not by people. */
const IDENTIFIERS = new Set(['id', 'key', 'kind', 'on', 'status', 'mark', 'column', 'tone', 'from', 'to', 'node']);

/** A board rewords every possible move, so each story's pattern is only built once. */
const patterns = new WeakMap<NonNullable<Words>, RegExp>();

/** Replaces the words in a text, or in all texts of a board or a run. What has been put in is not replaced again. */
export function replacePhrasesDeep<Shown>(shown: Shown, words: Words): Shown {
  if (!words) return shown;
  const pattern = patterns.get(words) ?? patternOf(words);
  patterns.set(words, pattern);
  const replace = (value: unknown): unknown => {
    if (typeof value === 'string') return value.replaceAll(pattern, (phrase) => words[phrase] ?? phrase);
    if (Array.isArray(value)) return value.map(replace);
    if (value === null || typeof value !== 'object') return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, part]) => [key, IDENTIFIERS.has(key) ? part : replace(part)]),
    );
  };
  return replace(shown) as Shown;
}

/** The longest phrase wins, and none begins or ends within a word. */
function patternOf(words: NonNullable<Words>): RegExp {
  const phrases = Object.keys(words)
    .toSorted((one, other) => other.length - one.length)
    .map((phrase) => phrase.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll(/^\b|\b$/g, '\\b'));
  return new RegExp(phrases.join('|'), 'g');
}
