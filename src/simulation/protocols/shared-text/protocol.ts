/**
 * Collaborative text editing with a replicated growable array (RGA). Each word has an ID and records the word that it
 * was inserted after, so it keeps its position whatever else changes. The model works with whole words, whereas real
 * editors work with characters, and it keeps tombstones for deleted words forever.
 */
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';

export type TextUpdate =
  /** Inserts `word` in front of the word `before`, or at the end if that word isn't in the text. */
  | { readonly kind: 'write'; readonly word: string; readonly before: string }
  | { readonly kind: 'delete'; readonly word: string };

/**
 * `id` is a Lamport timestamp: its last decimal digit is the node that made the change, and the other digits are a
 * counter that's higher than in any change the node had seen.
 *
 * `after` is the ID of the preceding word (`null` at the start of the text), and `target` is the ID of the word to
 * delete. `at` is the word's index as its author saw it, which only matters with the broken rule `plainPlaces`.
 */
type Change = { readonly id: number; readonly at: number } & (
  | { readonly kind: 'write'; readonly word: string; readonly after: number | null }
  | { readonly kind: 'delete'; readonly target: number }
);
type Insertion = Extract<Change, { kind: 'write' }>;

/**
 * Every change that a replica has seen. They're sorted by ID (unless a rule is broken), so the order in which they
 * arrived doesn't matter.
 */
export type TextState = readonly Change[];
export type SharedTextBrokenRule = 'plainPlaces' | 'tiesByArrival';

interface Word {
  readonly id: number;
  readonly text: string;
  readonly isDeleted: boolean;
}

const initialText: TextState = [
  { id: 0, at: 0, kind: 'write', word: 'blue', after: null },
  { id: 1, at: 1, kind: 'write', word: 'shoes', after: 0 },
];

/** The RGA from Roh et al. 2011. */
export function textCrdt(broken?: SharedTextBrokenRule): StateBasedCrdt<TextState, TextUpdate> {
  const buildWords = broken === 'plainPlaces' ? buildWordsByIndex : buildWordsById;
  const orderChanges = (changes: TextState) => (broken ? changes : changes.toSorted((a, b) => a.id - b.id));
  const getVisibleWords = (state: TextState) => buildWords(state).filter(({ isDeleted }) => !isDeleted);
  return {
    name: 'Shared text',
    empty: () => initialText,
    update: (state, update, self) => {
      const change = toChange(update, getVisibleWords(state), getNextId(state, self));
      return change ? orderChanges([...state, change]) : state;
    },
    merge: (a, b) => orderChanges([...a, ...b.filter(({ id }) => a.every((existing) => existing.id !== id))]),
    value: (state) =>
      getVisibleWords(state)
        .map(({ text }) => text)
        .join(' '),
    updateText: (update) =>
      update.kind === 'write' ? `write ${update.word} before ${update.before}` : `delete ${update.word}`,
    updateSentence: (update) =>
      update.kind === 'write' ? `Write “${update.word}” before “${update.before}”` : `Delete “${update.word}”`,
    messageText: (state) => {
      // Only describe the changes made since the initial text: a single change in detail, or else just their number.
      const [change, ...otherChanges] = state.slice(initialText.length);
      if (!change || otherChanges.length > 0) return change ? `${otherChanges.length + 1} changes` : 'no changes';
      const label = change.kind === 'write' ? change.word : 'delete';
      if (broken === 'plainPlaces') return `${label} at ${change.at}`;
      return `${label} ${change.kind === 'write' ? formatChangeId(change.id) : findWordById(state, change.target)}`;
    },
    toCellRow: (state) => ({
      name: 'words',
      cells: buildWords(state).map(({ id, text, isDeleted }) => ({
        text,
        // The initial words have IDs below 10, and don't get a tag.
        ...(id >= 10 && { tag: formatChangeId(id) }),
        ...(isDeleted && { mark: 'removed' }),
      })),
    }),
  };
}

/** Formats an ID as the node's letter and the counter, so 31 becomes "B3". */
const formatChangeId = (id: number): string => `${nodeLetter(id % 10)}${Math.floor(id / 10)}`;

const findWordById = (state: TextState, id: number): string =>
  state.flatMap((change) => (change.kind === 'write' && change.id === id ? [change.word] : [])).join('');

/** Returns an ID whose counter is one higher than any in `state`, and whose last digit is `self`. */
const getNextId = (state: TextState, self: NodeId): number =>
  (Math.floor(Math.max(...state.map(({ id }) => id)) / 10) + 1) * 10 + self;

/**
 * Converts an edit to a change, by finding the word's position on screen and then the ID that the change refers to.
 * Returns `null` if the word to delete isn't visible.
 */
function toChange(update: TextUpdate, visibleWords: readonly Word[], id: number): Change | null {
  const wordIndex = visibleWords.findIndex(
    ({ text }) => text === (update.kind === 'write' ? update.before : update.word),
  );
  if (update.kind === 'write') {
    const at = wordIndex < 0 ? visibleWords.length : wordIndex;
    return { id, at, kind: 'write', word: update.word, after: visibleWords[at - 1]?.id ?? null };
  }
  const target = visibleWords[wordIndex];
  return target ? { id, at: wordIndex, kind: 'delete', target: target.id } : null;
}

/**
 * Builds the text from the words' `after` links, including deleted words. If two words were inserted after the same
 * word, the one that's later in `state` comes first, so that a new word stays where its author put it.
 */
function buildWordsById(state: TextState): readonly Word[] {
  const insertions = state.filter((change): change is Insertion => change.kind === 'write');
  const deletedIds = new Set(state.flatMap((change) => (change.kind === 'delete' ? [change.target] : [])));
  const listWordsAfter = (previousId: number | null): readonly Word[] =>
    insertions
      .filter(({ after }) => after === previousId)
      .toReversed()
      .flatMap(({ id, word }) => [{ id, text: word, isDeleted: deletedIds.has(id) }, ...listWordsAfter(id)]);
  return listWordsAfter(null);
}

/** Replays each change at the index that its author saw, even though the text may have changed since. */
const buildWordsByIndex = (state: TextState): readonly Word[] =>
  state.reduce<readonly Word[]>(
    (words, change) =>
      change.kind === 'write'
        ? words.toSpliced(change.at, 0, { id: change.id, text: change.word, isDeleted: false })
        : words.toSpliced(change.at, 1),
    [],
  );
