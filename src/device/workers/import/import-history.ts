/**
 * Reconstructs from the log what each card's row contained when it was last imported. The first import writes the whole
 * row as the card's text. Later imports add a `rowsImported` event, because by then the card may differ from its row.
 */
import { computeChecksum } from '#base/checksum.ts';
import { OWN_CARD_GUID_PREFIX } from '#content/own-cards/own-card-id.ts';
import type { EventOf, ImportedRow, LogEvent, WritingEdit } from '#study/progress/log/event.ts';
import { toUndoVersion } from '#study/progress/decks/imports.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { IMPORT_FIELD, type FieldTexts } from '#study/progress/writing/writing.ts';

/**
 * The fields that both a file and the learner can change. Tags are merged separately, one by one, and the markup is
 * chosen to suit the merged sides.
 */
export const mergedFields = ['prompt', 'answer', 'reversed', 'concept'] as const;

export interface TextHistory {
  /**
   * The last imported rows, keyed by `ImportedRow.row`. A card can be imported both from its original file and from the
   * learner's own export, and those rows differ.
   */
  readonly rows: Map<string, ImportedRow>;
  /** The row that the card was created from. It's the fallback if `rows` has no later entry. */
  readonly first: ImportedRow;
  /** Every field value that may have been typed by hand since the card was created. */
  readonly typed: Set<string>;
  /** Every question and answer that the card or its rows have ever had, oldest first. */
  readonly sides: Readonly<Record<SideName, string[]>>;
  /**
   * True if two devices created the card from rows with different answers before they synced, and it hasn't been
   * imported since.
   */
  hasConflictingRows: boolean;
}

export const SIDES = ['prompt', 'answer'] as const;
export type SideName = (typeof SIDES)[number];
export type SideTexts = Readonly<Record<SideName, string>>;

/** Returns a card text's row as it was last imported. `rowKey` is the value of `ImportedRow.row`. */
export const getLastImportedRow = (history: TextHistory | undefined, rowKey: string): ImportedRow =>
  history?.rows.get(rowKey) ?? history?.first ?? createImportedRow(rowKey, {});

/**
 * Returns the sides that the file had at the last import. If an older release only stored a side's checksum, this falls
 * back to the side from the first import.
 */
export function getLastImportedSides(history: TextHistory | undefined, rowKey: string): SideTexts {
  const { checksums } = getLastImportedRow(history, rowKey);
  const findImportedSide = (side: SideName): string => {
    const versions = history?.sides[side] ?? [];
    return versions.findLast((text, index) => index === 0 || computeChecksum(text) === checksums[side]) ?? '';
  };
  return { prompt: findImportedSide('prompt'), answer: findImportedSide('answer') };
}

export const createImportedRow = (rowKey: string, texts: FieldTexts): ImportedRow => ({
  row: rowKey,
  checksums: Object.fromEntries(mergedFields.map((field) => [field, computeChecksum(texts[field] ?? '')])),
  tags: texts['tags'] ?? '',
});

/** Builds the histories of the card texts with these keys. `events` must be the whole log, in order. */
export function buildTextHistories(
  keys: ReadonlySet<string>,
  events: readonly LogEvent[],
): ReadonlyMap<string, TextHistory> {
  const knownEvents = events.filter(isKnownEvent);
  const undoneVersions = new Set(knownEvents.flatMap((event) => (event.kind === 'importUndone' ? event.version : [])));
  const recordedVersions = new Set([
    ...knownEvents.flatMap((event) => (event.kind === 'rowsImported' ? event.version : [])),
    ...Array.from(undoneVersions, toUndoVersion),
  ]);
  const histories = new Map<string, TextHistory>();
  const applyTextsWritten = ({ edits, version }: EventOf<'textsWritten'>): void => {
    for (const { key, texts, revives } of edits) {
      if (!texts || !keys.has(key)) continue;
      const history = histories.get(key);
      if (!history || texts[IMPORT_FIELD]) {
        const sides = { prompt: [texts['prompt'] ?? ''], answer: [texts['answer'] ?? ''] };
        const conflictsWithHistory = history !== undefined && !revives && history.sides.answer[0] !== sides.answer[0];
        const hasConflictingRows = conflictsWithHistory || (history?.hasConflictingRows === true && !revives);
        histories.set(key, {
          rows: new Map(),
          first: createImportedRow(key, texts),
          typed: new Set(),
          sides,
          hasConflictingRows,
        });
        continue;
      }
      addSides(history, texts);
      if (!recordedVersions.has(version)) applyUnrecordedEdit(history, { key, texts }, edits.length > 1);
    }
  };
  for (const event of knownEvents) {
    if (event.kind === 'textsWritten' && event.of === 'ownCard') applyTextsWritten(event);
    if (event.kind !== 'rowsImported' || undoneVersions.has(event.version)) continue;
    for (const row of event.rows) {
      const history = histories.get(row.row.replace(OWN_CARD_GUID_PREFIX, ''));
      if (!history) continue;
      history.rows.set(row.row, row);
      history.hasConflictingRows = false;
      if (row.sides) addSides(history, row.sides);
    }
  }
  return histories;
}

function addSides({ sides }: TextHistory, texts: FieldTexts): void {
  for (const side of SIDES) {
    const text = texts[side];
    if (text !== undefined) sides[side].push(text);
  }
}

/**
 * Applies an edit that has no `rowsImported` event, so it was either typed by hand or imported by release 1.0.0c, which
 * doesn't record re-imports. We recognise those imports because they change several card texts at once (`isBatch`),
 * which the editor never does. That release's undo is a batch too, and may restore text that the learner typed.
 *
 * When in doubt we treat a value as the learner's, which at worst means asking them an unnecessary question.
 */
function applyUnrecordedEdit(
  { rows, first, typed }: TextHistory,
  { key, texts = {} }: WritingEdit,
  isBatch: boolean,
): void {
  for (const field of mergedFields) {
    const text = texts[field];
    if (text === undefined) continue;
    if (!isBatch) typed.add(text);
    else if (!typed.has(text)) {
      const lastRow = rows.get(key) ?? first;
      rows.set(key, { ...lastRow, checksums: { ...lastRow.checksums, [field]: computeChecksum(text) } });
    }
  }
}
