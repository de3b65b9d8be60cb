/** Loads everything that planning an import needs to know about the learner's existing cards. */
import { ok, type Result } from '#base/result.ts';
import { emptyImportsRow, isOwnedOrDeletedByLearner } from '#study/progress/decks/imports.ts';
import type { ImportsRow } from '#study/progress/projections/rows.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';
import type { LogReader } from '#device/storage/log-reader.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { buildTextHistories } from './import-history.ts';
import { collectImportedSchedules } from './import-schedules.ts';
import type { ExistingCards } from './plan-text.ts';

export async function readExistingCards(
  log: LogReader,
): Promise<Result<ExistingCards & { readonly importsRow: ImportsRow }, StorageError>> {
  const [ownCardRows, importsRows] = await Promise.all([log.rows('ownCard'), log.rows('imports')]);
  if (!ownCardRows.ok) return ownCardRows;
  if (!importsRows.ok) return importsRows;
  const [importsRow = emptyImportsRow] = importsRows.value;
  // We only need to read the whole log if the learner already has cards of their own.
  const [events, cardRows] =
    ownCardRows.value.length > 0 ? await Promise.all([log.events(), log.rows('card')]) : [ok([]), ok([])];
  if (!events.ok) return events;
  if (!cardRows.ok) return cardRows;
  const indexByKey = (writings: readonly WritingRow[]): ExistingCards['stored'] =>
    new Map(writings.map((row) => [row.key, row]));
  return ok({
    importsRow,
    writings: indexByKey(ownCardRows.value),
    stored: indexByKey(ownCardRows.value.filter(isOwnedOrDeletedByLearner)),
    importRemovalVersions: new Set(
      importsRow.changes.filter(({ releases }) => releases.length > 0).map(({ version }) => version),
    ),
    histories: buildTextHistories(new Set(ownCardRows.value.map(({ key }) => key)), events.value),
    rows: new Map(cardRows.value.map((row) => [row.card, row])),
    imported: collectImportedSchedules(events.value),
  });
}
