/** Loads everything that planning an import needs to know about the learner's existing cards. */
import { ok, type Result } from '#base/result.ts';
import { emptyImportsRow, isOwnedOrDeletedByLearner } from '#study/progress/decks/imports.ts';
import type { ImportsRow } from '#study/progress/projections/rows.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';
import type { LogReader } from '#device/storage/log/log-reader.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { buildTextHistories, type TextHistory } from './import-history.ts';
import { collectImportedSchedules, type ExistingSchedules } from './import-schedules.ts';

/** The learner's existing cards and their import history. The maps of card texts are indexed by key. */
export interface ExistingCards extends ExistingSchedules {
  readonly importsRow: ImportsRow;
  /** Every card text, including those from imports that were undone. */
  readonly writings: ReadonlyMap<string, WritingRow>;
  /** The card texts that the learner has or has deleted. Undone imports are excluded. */
  readonly stored: ReadonlyMap<string, WritingRow>;
  readonly histories: ReadonlyMap<string, TextHistory>;
  /** The versions of the deletions that came from removing a whole import. */
  readonly importRemovalVersions: ReadonlySet<string>;
}

export async function readExistingCards(log: LogReader): Promise<Result<ExistingCards, StorageError>> {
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
