/** Reads what the device knows about the learner's own cards, for the plan of an import. */
import { ok, type Result } from '#base/result.ts';
import { emptyImportsRow, toUndoVersion } from '#study/progress/decks/imports.ts';
import type { ImportsRow } from '#study/progress/projections/rows.ts';
import { IMPORT_FIELD, isWritingDeleted, hasWritingContent, type WritingRow } from '#study/progress/writing/writing.ts';
import type { LogReader } from '#device/storage/log-reader.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { buildTextHistories } from './import-history.ts';
import { collectImportedSchedules } from './import-schedules.ts';
import type { ExistingCards } from './plan-text.ts';

export async function readExistingCards(
  log: LogReader,
): Promise<Result<ExistingCards & { readonly importsRow: ImportsRow }, StorageError>> {
  const [texts, imports] = await Promise.all([log.rows('ownCard'), log.rows('imports')]);
  if (!texts.ok) return texts;
  if (!imports.ok) return imports;
  const [importsRow = emptyImportsRow] = imports.value;
  // Only a learner who has texts already needs a reading of the whole log.
  const [events, rows] =
    texts.value.length > 0 ? await Promise.all([log.events(), log.rows('card')]) : [ok([]), ok([])];
  if (!events.ok) return events;
  if (!rows.ok) return rows;
  const byKey = (writings: readonly WritingRow[]): ExistingCards['stored'] =>
    new Map(writings.map((row) => [row.key, row]));
  return ok({
    importsRow,
    writings: byKey(texts.value),
    stored: byKey(texts.value.filter(isLearners)),
    removals: new Set(importsRow.changes.filter(({ releases }) => releases.length > 0).map(({ version }) => version)),
    histories: buildTextHistories(new Set(texts.value.map(({ key }) => key)), events.value),
    rows: new Map(rows.value.map((row) => [row.card, row])),
    imported: collectImportedSchedules(events.value),
  });
}

/** Whether the learner has this text or has deleted it. An import that was undone counts as if it had never happened. */
function isLearners(row: WritingRow): boolean {
  if (!isWritingDeleted(row)) return hasWritingContent(row);
  const undos = row.versions.filter(({ field }) => field === IMPORT_FIELD).map(({ version }) => toUndoVersion(version));
  return row.deletions.some(({ version }) => !undos.includes(version));
}
