/**
 * A text that several people edit at the same time, as a replicated growable array (RGA). Each word has an id and
 * remembers which word it was written after, so it keeps its position whatever else changes. The model works with whole
 * words, where editors work with characters, and it keeps deleted words forever.
 */
import type { StateBasedCrdt } from '#simulation/protocols/kit/families/state-based-crdt.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';

export type TextUpdate =
  | { readonly kind: 'write'; readonly word: string; readonly before: string }
  | { readonly kind: 'delete'; readonly word: string };

/**
 * The last digit of `id` is the node that made the change. The digits before it are higher than in any change that the
 * node had seen. `at` is the position at which the author saw the word, and only counts if the copies use plain places.
 */
type Change = { readonly id: number; readonly at: number } & (
  | { readonly kind: 'write'; readonly word: string; readonly after: number | null }
  | { readonly kind: 'delete'; readonly target: number }
);
type Written = Extract<Change, { kind: 'write' }>;

/** All changes that a copy has seen. They are sorted by id, so the order in which they arrived makes no difference. */
export type TextState = readonly Change[];
export type SharedTextBrokenRule = 'plainPlaces' | 'tiesByArrival';

interface Word {
  readonly id: number;
  readonly text: string;
  readonly isDeleted: boolean;
}

const startingText: TextState = [
  { id: 0, at: 0, kind: 'write', word: 'blue', after: null },
  { id: 1, at: 1, kind: 'write', word: 'shoes', after: 0 },
];

/** Roh et al. 2011. */
export function textCrdt(broken?: SharedTextBrokenRule): StateBasedCrdt<TextState, TextUpdate> {
  const words = broken === 'plainPlaces' ? wordsByIndex : wordsById;
  const inOrder = (changes: TextState) => (broken ? changes : changes.toSorted((one, other) => one.id - other.id));
  const visible = (state: TextState) => words(state).filter(({ isDeleted }) => !isDeleted);
  return {
    name: 'Shared text',
    empty: () => startingText,
    update: (state, update, self) => {
      const change = changeFor(update, visible(state), nextId(state, self));
      return change ? inOrder([...state, change]) : state;
    },
    merge: (one, other) => inOrder([...one, ...other.filter(({ id }) => one.every((known) => known.id !== id))]),
    value: (state) =>
      visible(state)
        .map(({ text }) => text)
        .join(' '),
    updateText: (update) =>
      update.kind === 'write' ? `write ${update.word} before ${update.before}` : `delete ${update.word}`,
    updateSentence: (update) =>
      update.kind === 'write' ? `Write “${update.word}” before “${update.before}”` : `Delete “${update.word}”`,
    messageText: (state) => {
      const [change, ...others] = state.slice(startingText.length);
      if (!change || others.length > 0) return change ? `${others.length + 1} changes` : 'no changes';
      const what = change.kind === 'write' ? change.word : 'delete';
      if (broken === 'plainPlaces') return `${what} at ${change.at}`;
      return `${what} ${change.kind === 'write' ? tagOf(change.id) : wordWithId(state, change.target)}`;
    },
    parts: (state) => ({
      name: 'words',
      cells: words(state).map(({ id, text, isDeleted }) => ({
        text,
        ...(id >= 10 && { tag: tagOf(id) }),
        ...(isDeleted && { mark: 'removed' }),
      })),
    }),
  };
}

/** The id 31 is shown as B3. */
const tagOf = (id: number): string => `${nodeLetter(id % 10)}${Math.floor(id / 10)}`;

const wordWithId = (state: TextState, wanted: number): string =>
  state.flatMap((change) => (change.kind === 'write' && change.id === wanted ? [change.word] : [])).join('');

const nextId = (state: TextState, self: NodeId): number =>
  (Math.floor(Math.max(...state.map(({ id }) => id)) / 10) + 1) * 10 + self;

/** An editor only knows the position of a word on the screen, and has to find out which word is there. */
function changeFor(update: TextUpdate, visible: readonly Word[], id: number): Change | null {
  const found = visible.findIndex(({ text }) => text === (update.kind === 'write' ? update.before : update.word));
  if (update.kind === 'write') {
    const at = found < 0 ? visible.length : found;
    return { id, at, kind: 'write', word: update.word, after: visible[at - 1]?.id ?? null };
  }
  const target = visible[found];
  return target ? { id, at: found, kind: 'delete', target: target.id } : null;
}

/** Of two words that were written after the same one, the newer comes first, so that it is where its author put it. */
function wordsById(state: TextState): readonly Word[] {
  const written = state.filter((change): change is Written => change.kind === 'write');
  const deleted = new Set(state.flatMap((change) => (change.kind === 'delete' ? [change.target] : [])));
  const wordsAfter = (previous: number | null): readonly Word[] =>
    written
      .filter(({ after }) => after === previous)
      .toReversed()
      .flatMap(({ id, word }) => [{ id, text: word, isDeleted: deleted.has(id) }, ...wordsAfter(id)]);
  return wordsAfter(null);
}

/** Repeats each change at the position at which its author saw the word, although the text may be another one by now. */
const wordsByIndex = (state: TextState): readonly Word[] =>
  state.reduce<readonly Word[]>(
    (words, change) =>
      change.kind === 'write'
        ? words.toSpliced(change.at, 0, { id: change.id, text: change.word, isDeleted: false })
        : words.toSpliced(change.at, 1),
    [],
  );
