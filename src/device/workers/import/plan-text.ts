/** Works out what an import would do to one text. */
import type { IncomingCard } from '#study/card-files/file-card.ts';
import { cardLengthOf, LONGEST_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { guidPrefix } from '#content/own-cards/own-card-id.ts';
import { type CardText, partsOfPrompt, partsOfText } from '#content/own-cards/own-card.ts';
import type { ImportedRow, WritingEdit } from '#study/progress/log/event.ts';
import { LONGEST_EVENT_CHARACTERS, LONGEST_OWN_WORDS_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { cardFields, cardTextOf } from '#study/progress/decks/own-card-fields.ts';
import { editOf, revivalOf } from '#study/progress/writing/writing-edits.ts';
import { IMPORT_FIELD, isDeleted, type Texts, type WritingRow } from '#study/progress/writing/writing.ts';
import type { Written } from './normalise-text.ts';
import type { KeyedCard } from './card-keys.ts';
import { importedRowOf, lastRowOf, lastSidesOf, SIDES, type TextHistory } from './import-history.ts';
import { mergeText } from './import-merge.ts';
import { type KnownSchedules, type PlannedSchedule, planSchedules } from './import-schedules.ts';
import { withKeptGaps } from './renumber-clozes.ts';
import { type WithPictures, withKeptPictures } from './restore-images.ts';

/** What the import does to one text. With `kept`, the card differs from its row only by the learner's own changes. */
export interface Outcome {
  readonly kind: 'added' | 'restored' | 'updated' | 'unchanged' | 'kept' | 'deleted';
  readonly edit: WritingEdit | null;
}

export interface PlannedText {
  readonly key: string;
  /** Its place among the incoming cards. */
  readonly index: number;
  /** How many cards the text gives. */
  readonly cards: number;
  /** The fields of the card before the import, which a new card does not have. */
  readonly mine?: Texts;
  readonly outcome: Outcome;
  /** What happens instead if the learner chooses the file's version, wants a deleted card back, or keeps a longer text. */
  readonly otherwise?: Outcome;
  /** The file's version of whatever both sides have changed. For a deleted card, that is all of it. */
  readonly conflict?: Texts;
  /** The row, if the log does not know it in this form yet. */
  readonly row?: ImportedRow;
  readonly schedules: readonly PlannedSchedule[];
  /** Puts a card without an answer away, or takes it back once it has one, whoever's the history is. */
  readonly shelving: readonly PlannedSchedule[];
  /** How many pictures the card keeps although they did not come with the file. */
  readonly keptPictures?: number;
  readonly pair?: Pair;
}

/** A row that was paired with a stored text, although its key differs. */
export interface Pair {
  /** The key that the row would have by itself. */
  readonly row: string;
  /** Is missing if both say the same. */
  readonly rewording?: Rewording;
}

export interface Rewording {
  /** Whether the two may well be different cards, so that the learner has to tick the pair. */
  readonly isDoubtful: boolean;
  /** Whether another import holds the text too. */
  readonly isShared: boolean;
  /** What the file said last time, and what it says now. */
  readonly last: Written;
  readonly now: Written;
  /** The plan for a learner who says that the cards differ, and the text that the file then no longer has. */
  readonly apart: PlannedText;
  readonly unmatched: readonly UnmatchedText[];
}

/** A text that the continued import holds, and that the file no longer has. */
export interface UnmatchedText {
  readonly prompt: string;
  /** The ids of its cards that are not put away. */
  readonly cards: readonly string[];
}

/** What the device knows. */
export interface Known extends KnownSchedules {
  /** Every stored text, also from imports that were undone. */
  readonly writings: ReadonlyMap<string, WritingRow>;
  /** The texts that the learner has or has deleted. */
  readonly stored: ReadonlyMap<string, WritingRow>;
  readonly histories: ReadonlyMap<string, TextHistory>;
  /** The versions of the deletions that removed a whole import. */
  readonly removals: ReadonlySet<string>;
}

/** `label` is what a new text gets. Returns `null` if the text is too long. */
export function planText(keyed: KeyedCard, known: Known, label: string, isPaired = false): PlannedText | null {
  const { index, key } = keyed;
  const stored = known.stored.get(key);
  const { card, kept } = stored ? fitted(keyed, known.histories.get(key), isPaired) : { card: keyed.card, kept: 0 };
  const planned = stored ? planMerge(stored, card, known) : planNew(key, known.writings.get(key), card, label);
  if (isTooLong(card.text, planned)) return null;
  const isShelved = isUnanswered(card.text);
  const isMoved = planned.mine === undefined ? isShelved : !isShelved && isUnanswered(planned.mine);
  return {
    key,
    index,
    cards: partsOfText(card.text).length,
    schedules: planSchedules(key, card.schedules ?? [], known),
    shelving: isMoved ? planSchedules(key, [{ part: 'front', memory: null, isSuspended: isShelved }], known) : [],
    ...(kept > 0 && { keptPictures: kept }),
    ...planned,
  };
}

/** Gives a row the numbers of its card's gaps, and the pictures that the file names but does not bring. */
function fitted({ key, card }: KeyedCard, history: TextHistory | undefined, isPaired: boolean): WithPictures {
  const isOwnExport = card.identity === guidPrefix + key;
  const last = lastSidesOf(history, isOwnExport ? card.identity : key);
  const earlier = { lastPrompt: last.prompt, allPrompts: history?.sides.prompt ?? [], isPaired };
  const numbered = isOwnExport ? card : withKeptGaps(card, earlier);
  return card.lacksPictures ? withKeptPictures(numbered, last) : { card: numbered, kept: 0 };
}

const isUnanswered = ({ prompt = '', answer = '' }: Partial<Record<'prompt' | 'answer', string>>): boolean =>
  answer === '' && partsOfPrompt(prompt)[0] === 'front';

/** A card that an earlier release has accepted may be longer than the limit, and only has to fit into an event. */
function isTooLong(text: CardText, { mine, outcome, otherwise, row }: Planned): boolean {
  const tagLength = text.tags.join(' ').length;
  if (mine === undefined) {
    return cardLengthOf(text) > LONGEST_CARD_CHARACTERS || tagLength > LONGEST_OWN_WORDS_CHARACTERS;
  }
  const isGrown =
    cardLengthOf(text) > Math.max(LONGEST_CARD_CHARACTERS, cardLengthOf({ prompt: '', answer: '', ...mine }));
  return (
    isGrown ||
    [outcome, otherwise, row].some((part) => JSON.stringify(part ?? null).length > LONGEST_EVENT_CHARACTERS * 0.9)
  );
}

type Planned = Omit<PlannedText, 'key' | 'index' | 'cards' | 'schedules' | 'shelving'>;

const planNew = (key: string, row: WritingRow | undefined, { text }: IncomingCard, label: string): Planned => ({
  outcome: { kind: 'added', edit: editOf(key, row, { ...cardFields(text), [IMPORT_FIELD]: label }) },
});

function planMerge(stored: WritingRow, { identity, text }: IncomingCard, { histories, removals }: Known): Planned {
  const { key } = stored;
  const history = histories.get(key);
  const shown = isDeleted(stored) ? { ...stored, deletions: [] } : stored;
  const file = cardFields(text);
  const mine = cardFields(cardTextOf(shown));
  const row = importedRowOf(identity === guidPrefix + key ? identity : key, file);
  const last = lastRowOf(history, row.row);
  const { texts, conflicts } = mergeText({ last, file, mine, typed: history?.typed ?? new Set() });
  const isRowNew =
    last.tags !== row.tags || Object.entries(row.checksums).some(([field, sum]) => last.checksums[field] !== sum);
  const untaken = SIDES.filter((side) => texts[side] !== file[side] && last.checksums[side] !== row.checksums[side]);
  const sides = untaken.length > 0 && { sides: Object.fromEntries(untaken.map((side) => [side, file[side]])) };
  const common = { mine, ...(isRowNew && { row: { ...row, ...sides } }) };
  const edit = editOf(key, shown, texts);
  const taken = editOf(key, shown, { ...texts, ...conflicts });
  if (!isDeleted(stored)) return { ...common, ...outcomesOfMerge({ file, mine, texts, conflicts }, edit, taken) };
  // Whoever has removed an import and then chooses its file again wants its cards back.
  if (stored.deletions.every(({ version }) => removals.has(version))) {
    return { ...common, outcome: { kind: 'restored', edit: { ...edit, ...revivalOf(stored) } } };
  }
  const isReworded = SIDES.some((side) => taken?.texts?.[side] !== undefined);
  return {
    ...common,
    ...(isReworded && { conflict: { ...texts, ...conflicts } }),
    outcome: { kind: 'deleted', edit: null },
    otherwise: { kind: 'restored', edit: { ...taken, ...revivalOf(stored) } },
  };
}

/** `edit` lets the learner's version win every conflict, and `taken` the file's. */
function outcomesOfMerge(
  { file, mine, texts, conflicts }: Readonly<Record<'file' | 'mine' | 'texts' | 'conflicts', Texts>>,
  edit: WritingEdit | null,
  taken: WritingEdit | null,
): Pick<Planned, 'outcome' | 'otherwise' | 'conflict'> {
  const hasConflict = Object.keys(conflicts).length > 0;
  const isEdited = ['prompt', 'answer', 'reversed', 'tags'].some((field) => mine[field] !== file[field]);
  const kindWithoutEdit = isEdited || hasConflict ? 'kept' : 'unchanged';
  const outcome = { kind: edit ? 'updated' : kindWithoutEdit, edit } as const;
  if (hasConflict) return { outcome, conflict: conflicts, otherwise: { kind: 'updated', edit: taken } };
  if (edit && isMuchShorter({ ...mine, ...texts }, mine)) return { outcome, otherwise: { kind: 'kept', edit: null } };
  return { outcome };
}

/**
 * Whether a card loses at least a quarter of its length and at least 20 characters. This hints at an older file, whose
 * age the log cannot tell.
 */
function isMuchShorter(next: Texts, now: Texts): boolean {
  const lengthOf = ({ prompt = '', answer = '' }: Texts): number => prompt.length + answer.length;
  return lengthOf(now) - lengthOf(next) >= Math.max(20, lengthOf(now) / 4);
}
