/** Works out what an import would do to one text. */
import type { IncomingCard } from '#study/card-files/file-card.ts';
import { measureCardLength, MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { OWN_CARD_GUID_PREFIX } from '#content/own-cards/own-card-id.ts';
import { type CardText, listPromptVariants, listCardVariants } from '#content/own-cards/own-card.ts';
import type { ImportedRow, WritingEdit } from '#study/progress/log/event.ts';
import { MAX_EVENT_CHARACTERS, MAX_OWN_WORDS_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { cardTextToFields, writingToCardText } from '#study/progress/decks/own-card-fields.ts';
import { buildWritingEdit, buildUndeleteEdit } from '#study/progress/writing/writing-edits.ts';
import { IMPORT_FIELD, isWritingDeleted, type FieldTexts, type WritingRow } from '#study/progress/writing/writing.ts';
import type { ComparableText } from './normalise-text.ts';
import type { KeyedCard } from './card-keys.ts';
import {
  createImportedRow,
  getLastImportedRow,
  getLastImportedSides,
  SIDES,
  type TextHistory,
} from './import-history.ts';
import { mergeText } from './import-merge.ts';
import { type ExistingSchedules, type PlannedSchedule, planSchedules } from './import-schedules.ts';
import { renumberClozes } from './renumber-clozes.ts';
import { type RestoreImagesResult, restoreMissingImages } from './restore-images.ts';

/** What the import does to one text. With `kept`, the card differs from its row only by the learner's own changes. */
export interface TextOutcome {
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
  readonly mine?: FieldTexts;
  readonly outcome: TextOutcome;
  /** What happens instead if the learner chooses the file's version, wants a deleted card back, or keeps a longer text. */
  readonly alternativeOutcome?: TextOutcome;
  /** The file's version of whatever both sides have changed. For a deleted card, that is all of it. */
  readonly conflict?: FieldTexts;
  /** The row, if the log does not know it in this form yet. */
  readonly row?: ImportedRow;
  readonly schedules: readonly PlannedSchedule[];
  /** Puts a card without an answer away, or takes it back once it has one, whoever's the history is. */
  readonly suspensionChanges: readonly PlannedSchedule[];
  /** How many pictures the card keeps although they did not come with the file. */
  readonly keptPictures?: number;
  readonly pair?: RowPairing;
}

/** A row that was paired with a stored text, although its key differs. */
export interface RowPairing {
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
  readonly last: ComparableText;
  readonly now: ComparableText;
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
export interface ExistingCards extends ExistingSchedules {
  /** Every stored text, also from imports that were undone. */
  readonly writings: ReadonlyMap<string, WritingRow>;
  /** The texts that the learner has or has deleted. */
  readonly stored: ReadonlyMap<string, WritingRow>;
  readonly histories: ReadonlyMap<string, TextHistory>;
  /** The versions of the deletions that removed a whole import. */
  readonly removals: ReadonlySet<string>;
}

/** `label` is what a new text gets. Returns `null` if the text is too long. */
export function planText(keyed: KeyedCard, known: ExistingCards, label: string, isPaired = false): PlannedText | null {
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
    cards: listCardVariants(card.text).length,
    schedules: planSchedules(key, card.schedules ?? [], known),
    suspensionChanges: isMoved
      ? planSchedules(key, [{ part: 'front', memory: null, isSuspended: isShelved }], known)
      : [],
    ...(kept > 0 && { keptPictures: kept }),
    ...planned,
  };
}

/** Gives a row the numbers of its card's gaps, and the pictures that the file names but does not bring. */
function fitted({ key, card }: KeyedCard, history: TextHistory | undefined, isPaired: boolean): RestoreImagesResult {
  const isOwnExport = card.identity === OWN_CARD_GUID_PREFIX + key;
  const last = getLastImportedSides(history, isOwnExport ? card.identity : key);
  const earlier = { lastPrompt: last.prompt, allPrompts: history?.sides.prompt ?? [], isPaired };
  const numbered = isOwnExport ? card : renumberClozes(card, earlier);
  return card.lacksPictures ? restoreMissingImages(numbered, last) : { card: numbered, kept: 0 };
}

const isUnanswered = ({ prompt = '', answer = '' }: Partial<Record<'prompt' | 'answer', string>>): boolean =>
  answer === '' && listPromptVariants(prompt)[0] === 'front';

/** A card that an earlier release has accepted may be longer than the limit, and only has to fit into an event. */
function isTooLong(text: CardText, { mine, outcome, alternativeOutcome, row }: Planned): boolean {
  const tagLength = text.tags.join(' ').length;
  if (mine === undefined) {
    return measureCardLength(text) > MAX_CARD_CHARACTERS || tagLength > MAX_OWN_WORDS_CHARACTERS;
  }
  const isGrown =
    measureCardLength(text) > Math.max(MAX_CARD_CHARACTERS, measureCardLength({ prompt: '', answer: '', ...mine }));
  return (
    isGrown ||
    [outcome, alternativeOutcome, row].some((part) => JSON.stringify(part ?? null).length > MAX_EVENT_CHARACTERS * 0.9)
  );
}

type Planned = Omit<PlannedText, 'key' | 'index' | 'cards' | 'schedules' | 'suspensionChanges'>;

const planNew = (key: string, row: WritingRow | undefined, { text }: IncomingCard, label: string): Planned => ({
  outcome: { kind: 'added', edit: buildWritingEdit(key, row, { ...cardTextToFields(text), [IMPORT_FIELD]: label }) },
});

function planMerge(
  stored: WritingRow,
  { identity, text }: IncomingCard,
  { histories, removals }: ExistingCards,
): Planned {
  const { key } = stored;
  const history = histories.get(key);
  const shown = isWritingDeleted(stored) ? { ...stored, deletions: [] } : stored;
  const file = cardTextToFields(text);
  const mine = cardTextToFields(writingToCardText(shown));
  const row = createImportedRow(identity === OWN_CARD_GUID_PREFIX + key ? identity : key, file);
  const last = getLastImportedRow(history, row.row);
  const { texts, conflicts } = mergeText({ last, file, mine, typed: history?.typed ?? new Set() });
  const isRowNew =
    last.tags !== row.tags || Object.entries(row.checksums).some(([field, sum]) => last.checksums[field] !== sum);
  const untaken = SIDES.filter((side) => texts[side] !== file[side] && last.checksums[side] !== row.checksums[side]);
  const sides = untaken.length > 0 && { sides: Object.fromEntries(untaken.map((side) => [side, file[side]])) };
  const common = { mine, ...(isRowNew && { row: { ...row, ...sides } }) };
  const edit = buildWritingEdit(key, shown, texts);
  const taken = buildWritingEdit(key, shown, { ...texts, ...conflicts });
  if (!isWritingDeleted(stored))
    return { ...common, ...outcomesOfMerge({ file, mine, texts, conflicts }, edit, taken) };
  // Whoever has removed an import and then chooses its file again wants its cards back.
  if (stored.deletions.every(({ version }) => removals.has(version))) {
    return { ...common, outcome: { kind: 'restored', edit: { ...edit, ...buildUndeleteEdit(stored) } } };
  }
  const isReworded = SIDES.some((side) => taken?.texts?.[side] !== undefined);
  return {
    ...common,
    ...(isReworded && { conflict: { ...texts, ...conflicts } }),
    outcome: { kind: 'deleted', edit: null },
    alternativeOutcome: { kind: 'restored', edit: { ...taken, ...buildUndeleteEdit(stored) } },
  };
}

/** `edit` lets the learner's version win every conflict, and `taken` the file's. */
function outcomesOfMerge(
  { file, mine, texts, conflicts }: Readonly<Record<'file' | 'mine' | 'texts' | 'conflicts', FieldTexts>>,
  edit: WritingEdit | null,
  taken: WritingEdit | null,
): Pick<Planned, 'outcome' | 'alternativeOutcome' | 'conflict'> {
  const hasConflict = Object.keys(conflicts).length > 0;
  const isEdited = ['prompt', 'answer', 'reversed', 'tags'].some((field) => mine[field] !== file[field]);
  const kindWithoutEdit = isEdited || hasConflict ? 'kept' : 'unchanged';
  const outcome = { kind: edit ? 'updated' : kindWithoutEdit, edit } as const;
  if (hasConflict) return { outcome, conflict: conflicts, alternativeOutcome: { kind: 'updated', edit: taken } };
  if (edit && isMuchShorter({ ...mine, ...texts }, mine))
    return { outcome, alternativeOutcome: { kind: 'kept', edit: null } };
  return { outcome };
}

/**
 * Whether a card loses at least a quarter of its length and at least 20 characters. This hints at an older file, whose
 * age the log cannot tell.
 */
function isMuchShorter(next: FieldTexts, now: FieldTexts): boolean {
  const lengthOf = ({ prompt = '', answer = '' }: FieldTexts): number => prompt.length + answer.length;
  return lengthOf(now) - lengthOf(next) >= Math.max(20, lengthOf(now) / 4);
}
