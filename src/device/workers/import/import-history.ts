/**
 * Finds in the log what each card's row said when it was last imported. A first import writes the whole row as the text
 * of the card, and a later one adds a `rowsImported` event, because the card may then differ from its row.
 */
import { computeChecksum } from '#base/checksum.ts';
import { OWN_CARD_GUID_PREFIX } from '#content/own-cards/own-card-id.ts';
import type { EventOf, ImportedRow, LogEvent, WritingEdit } from '#study/progress/log/event.ts';
import { toUndoVersion } from '#study/progress/decks/imports.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { IMPORT_FIELD, type FieldTexts } from '#study/progress/writing/writing.ts';

/** The fields that a file and the learner can both change. The tags are merged one by one, and the markup follows the sides. */
export const mergedFields = ['prompt', 'answer', 'reversed', 'concept'] as const;

export interface TextHistory {
  /** By the `row` of each. A card can come from its first file and from the learner's own export, which differ. */
  readonly rows: Map<string, ImportedRow>;
  /** What the card was made with, which counts for a row that has not been imported since. */
  readonly first: ImportedRow;
  /** Every text that may have been typed by hand since then. */
  readonly typed: Set<string>;
  /** Every question and answer that the card has had, or that a row of it has had. The oldest comes first. */
  readonly sides: Readonly<Record<SideName, string[]>>;
  /** Whether two devices have made it from rows with different answers before they synced, and no import has followed. */
  hasConflictingRows: boolean;
}

export const SIDES = ['prompt', 'answer'] as const;
export type SideName = (typeof SIDES)[number];
export type SideTexts = Readonly<Record<SideName, string>>;

/** The row of a text as it was last imported. */
export const getLastImportedRow = (history: TextHistory | undefined, row: string): ImportedRow =>
  history?.rows.get(row) ?? history?.first ?? createImportedRow(row, {});

/** What the file said last time. If an older release has kept only its checksum, the first row stands in for it. */
export function getLastImportedSides(history: TextHistory | undefined, row: string): SideTexts {
  const { checksums } = getLastImportedRow(history, row);
  const said = (side: SideName): string => {
    const texts = history?.sides[side] ?? [];
    return texts.findLast((text, at) => at === 0 || computeChecksum(text) === checksums[side]) ?? '';
  };
  return { prompt: said('prompt'), answer: said('answer') };
}

export const createImportedRow = (row: string, texts: FieldTexts): ImportedRow => ({
  row,
  checksums: Object.fromEntries(mergedFields.map((field) => [field, computeChecksum(texts[field] ?? '')])),
  tags: texts['tags'] ?? '',
});

/** The histories of the texts with these keys. `events` is the whole log in its order. */
export function buildTextHistories(
  keys: ReadonlySet<string>,
  events: readonly LogEvent[],
): ReadonlyMap<string, TextHistory> {
  const known = events.filter(isKnownEvent);
  const undone = new Set(known.flatMap((event) => (event.kind === 'importUndone' ? event.version : [])));
  const recorded = new Set([
    ...known.flatMap((event) => (event.kind === 'rowsImported' ? event.version : [])),
    ...Array.from(undone, toUndoVersion),
  ]);
  const histories = new Map<string, TextHistory>();
  const addTexts = ({ edits, version }: EventOf<'textsWritten'>): void => {
    for (const { key, texts, revives } of edits) {
      if (!texts || !keys.has(key)) continue;
      const history = histories.get(key);
      if (!history || texts[IMPORT_FIELD]) {
        const sides = { prompt: [texts['prompt'] ?? ''], answer: [texts['answer'] ?? ''] };
        const isRival = history !== undefined && !revives && history.sides.answer[0] !== sides.answer[0];
        const hasRivalRows = isRival || (history?.hasConflictingRows === true && !revives);
        histories.set(key, {
          rows: new Map(),
          first: createImportedRow(key, texts),
          typed: new Set(),
          sides,
          hasConflictingRows: hasRivalRows,
        });
        continue;
      }
      addSides(history, texts);
      if (!recorded.has(version)) addUnrecorded(history, { key, texts }, edits.length > 1);
    }
  };
  for (const event of known) {
    if (event.kind === 'textsWritten' && event.of === 'ownCard') addTexts(event);
    if (event.kind !== 'rowsImported' || undone.has(event.version)) continue;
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
 * Release 1.0.0c does not record its repeated imports. We recognise them because they change several texts at once,
 * which the editor never does. Its undo does that too, and may bring back what the learner had typed. In any doubt a text
 * counts as the learner's, which at worst costs a needless question.
 */
function addUnrecorded({ rows, first, typed }: TextHistory, { key, texts = {} }: WritingEdit, isBatch: boolean): void {
  for (const field of mergedFields) {
    const text = texts[field];
    if (text === undefined) continue;
    if (!isBatch) typed.add(text);
    else if (!typed.has(text)) {
      const last = rows.get(key) ?? first;
      rows.set(key, { ...last, checksums: { ...last.checksums, [field]: computeChecksum(text) } });
    }
  }
}
