/**
 * Reconstructs from the log what the file said about each card text at its last import. That's the base of the
 * three-way merge in `import-merge.ts`. Here a row is one entry of an imported file, and a side is its question or
 * answer.
 *
 * After a first import, the row is simply the card's initial text. A re-import logs changed rows in a `rowsImported`
 * event, because by then the learner may have edited the card.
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

/** The import history of one card text, since it was last created. */
export interface TextHistory {
  /**
   * The row at the latest re-import, by row key (see `getLastImportedRow`). There can be two, because a card can be
   * imported both from its original file and from the learner's own export.
   */
  readonly lastRowsByKey: Map<string, ImportedRow>;
  /** The row that the card was created from. It's the fallback if `lastRowsByKey` has no entry for a row key. */
  readonly originalRow: ImportedRow;
  /** Every field value that may have been typed by hand since the card was created. */
  readonly typedValues: Set<string>;
  /** Every question and answer that the card or its rows have had since the card was last created, oldest first. */
  readonly sideVersions: Readonly<Record<SideName, string[]>>;
  /**
   * True if two devices created the card from rows with different answers before they synced, and it hasn't been
   * imported since.
   */
  hasConflictingRows: boolean;
}

export const SIDES = ['prompt', 'answer'] as const;
export type SideName = (typeof SIDES)[number];
export type SideTexts = Readonly<Record<SideName, string>>;

/**
 * Returns a card text's row as it was last imported, or an empty row if there's no history. `rowKey` is the card text's
 * key or, for a row from Quorum's own export, its GUID (that key with a prefix).
 */
export const getLastImportedRow = (history: TextHistory | undefined, rowKey: string): ImportedRow =>
  history?.lastRowsByKey.get(rowKey) ?? history?.originalRow ?? createImportedRow(rowKey, {});

/**
 * Returns the sides that the file had at the last import. A row stores checksums, so this looks for the latest version
 * of each side that matches. If none does (older releases didn't always log the text), it uses the original side.
 */
export function getLastImportedSides(history: TextHistory | undefined, rowKey: string): SideTexts {
  const { checksums } = getLastImportedRow(history, rowKey);
  const findImportedSide = (side: SideName): string => {
    const versions = history?.sideVersions[side] ?? [];
    return versions.findLast((text, index) => index === 0 || computeChecksum(text) === checksums[side]) ?? '';
  };
  return { prompt: findImportedSide('prompt'), answer: findImportedSide('answer') };
}

/** Builds the snapshot of a row that the log stores: a checksum of each merged field, and the tags. */
export const createImportedRow = (rowKey: string, fields: FieldTexts): ImportedRow => ({
  row: rowKey,
  checksums: Object.fromEntries(mergedFields.map((field) => [field, computeChecksum(fields[field] ?? '')])),
  tags: fields['tags'] ?? '',
});

/** Builds the histories of the card texts with these keys. `events` must be the whole log, in order. */
export function buildTextHistories(
  keys: ReadonlySet<string>,
  events: readonly LogEvent[],
): ReadonlyMap<string, TextHistory> {
  const knownEvents = events.filter(isKnownEvent);
  // Each edit has a `version`, an ID that all the events of one import share. We use it to recognise imports and undos.
  const undoneVersions = new Set(knownEvents.flatMap((event) => (event.kind === 'importUndone' ? event.version : [])));
  const importOrUndoVersions = new Set([
    ...knownEvents.flatMap((event) => (event.kind === 'rowsImported' ? event.version : [])),
    ...Array.from(undoneVersions, toUndoVersion),
  ]);
  const histories = new Map<string, TextHistory>();
  const applyTextsWritten = ({ edits, version }: EventOf<'textsWritten'>): void => {
    for (const { key, texts, revives: undoneDeletions } of edits) {
      if (!texts || !keys.has(key)) continue;
      const history = histories.get(key);
      // Only an import that creates the card sets `IMPORT_FIELD`. If that happens again, the history starts afresh.
      if (!history || texts[IMPORT_FIELD]) {
        const sideVersions = { prompt: [texts['prompt'] ?? ''], answer: [texts['answer'] ?? ''] };
        // Creating an existing card without undeleting it means that two devices imported it before they synced.
        const hasConflictingAnswer =
          history !== undefined && !undoneDeletions && history.sideVersions.answer[0] !== sideVersions.answer[0];
        const hasConflictingRows = hasConflictingAnswer || (history?.hasConflictingRows === true && !undoneDeletions);
        histories.set(key, {
          lastRowsByKey: new Map(),
          originalRow: createImportedRow(key, texts),
          typedValues: new Set(),
          sideVersions,
          hasConflictingRows,
        });
        continue;
      }
      addSides(history, texts);
      if (!importOrUndoVersions.has(version)) applyManualOrLegacyEdit(history, { key, texts }, edits.length > 1);
    }
  };
  for (const event of knownEvents) {
    if (event.kind === 'textsWritten' && event.of === 'ownCard') applyTextsWritten(event);
    if (event.kind !== 'rowsImported' || undoneVersions.has(event.version)) continue;
    for (const importedRow of event.rows) {
      // `importedRow.row` is the row key. Without the export prefix, it's the card text's key.
      const history = histories.get(importedRow.row.replace(OWN_CARD_GUID_PREFIX, ''));
      if (!history) continue;
      history.lastRowsByKey.set(importedRow.row, importedRow);
      history.hasConflictingRows = false;
      if (importedRow.sides) addSides(history, importedRow.sides);
    }
  }
  return histories;
}

function addSides({ sideVersions }: TextHistory, fields: FieldTexts): void {
  for (const side of SIDES) {
    const text = fields[side];
    if (text !== undefined) sideVersions[side].push(text);
  }
}

/**
 * Updates the history for an edit that has no `rowsImported` event:
 * - An edit to one card text was probably typed by hand, so its values are added to `typedValues`.
 * - An edit to several (`isBatch`) can't come from the editor. It's a re-import or an undo by release 1.0.0c, which
 * didn't record rows, so it updates the row. Values in `typedValues` are skipped, because an undo may restore them.
 *
 * When in doubt we treat a value as the learner's, which at worst means asking them an unnecessary question.
 */
function applyManualOrLegacyEdit(
  { lastRowsByKey: rowsByKey, originalRow, typedValues }: TextHistory,
  { key, texts = {} }: WritingEdit,
  isBatch: boolean,
): void {
  for (const field of mergedFields) {
    const text = texts[field];
    if (text === undefined) continue;
    if (!isBatch) typedValues.add(text);
    else if (!typedValues.has(text)) {
      const lastRow = rowsByKey.get(key) ?? originalRow;
      rowsByKey.set(key, { ...lastRow, checksums: { ...lastRow.checksums, [field]: computeChecksum(text) } });
    }
  }
}
