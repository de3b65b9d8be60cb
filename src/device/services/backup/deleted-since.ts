/**
 * A restore is a merge, so a deletion or a reset outlives it. This finds what a backup still has but the learner has
 * deleted since, so that they can choose to have it back.
 */
import type { Result } from '#base/result.ts';
import { listCardVariants } from '#content/own-cards/own-card.ts';
import { resolveDeckNames } from '#study/progress/decks/deck-naming.ts';
import { buildDeckImports, emptyImportsRow, selectImportsWithCards } from '#study/progress/decks/imports.ts';
import { writingToCardText } from '#study/progress/decks/own-card-fields.ts';
import { buildTextsWrittenEvents, buildUndeleteEdit } from '#study/progress/writing/writing-edits.ts';
import { isWritingDeleted, type WritingRow } from '#study/progress/writing/writing.ts';
import type { Services } from '#device/services/services.ts';
import { runInterruptibleAction } from '#device/page-freeze/interruptible.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import { readBackupWritings, readBackupEvents, replayBackup } from '#device/storage/backup/backup-rows.ts';
import type { RestoreReport } from '#device/storage/backup/restore-backup.ts';
import type { EventOf } from '#study/progress/log/event.ts';
import { findClockCorrections } from '#study/progress/log/event-order.ts';
import { listEffectiveEvents } from '#study/progress/projections/replay.ts';

const DELETABLE_KINDS = ['ownCard', 'note', 'designReview', 'labSetUp'] as const;

type DeletableWriting = (typeof DELETABLE_KINDS)[number];

/** A card's `schedule` is deleted by resetting the card. */
export type DeletableKind = DeletableWriting | 'schedule';

export interface DeletedSince {
  /** Only lists the kinds that have any. One card text can produce several cards, and they all count. */
  readonly counts: readonly (readonly [kind: DeletableKind, count: number])[];
  /** The names of the decks that have no cards left, and would return with these cards. */
  readonly deckNames: readonly string[];
  readonly bringBack: () => Promise<Result<unknown, StorageError>>;
}

/**
 * Call this with a restore's report and the backup's text. Resolves with `null` if there's nothing, or if the log can't
 * be read.
 */
export async function findDeletedSince(
  services: Pick<Services, 'progress' | 'clock' | 'newSeed'>,
  { text: backupText, added, alreadyInLog, leftOut }: RestoreReport & { readonly text: string },
): Promise<DeletedSince | null> {
  const { progress, clock } = services;
  // If the log has exactly the backup's events, as on a new device, nothing can have been deleted since.
  const summary = await progress.summary();
  if (leftOut.length === 0 && summary.ok && summary.value.events === added + alreadyInLog) return null;
  const deletedByKind = new Map<DeletableWriting, readonly WritingRow[]>();
  for (const kind of DELETABLE_KINDS) {
    const writings = await findDeletedWritings(progress, kind, backupText);
    if (writings.length > 0) deletedByKind.set(kind, writings);
  }
  const resets = await findResetsSince(progress, backupText);
  if (deletedByKind.size === 0 && resets.length === 0) return null;
  const writingCounts = Array.from(
    deletedByKind,
    ([kind, writings]) => [kind, kind === 'ownCard' ? countCards(writings) : writings.length] as const,
  );
  const scheduleCount = new Set(resets.map(({ card }) => card)).size;
  return {
    counts: scheduleCount > 0 ? [...writingCounts, ['schedule', scheduleCount]] : writingCounts,
    deckNames: await listReturningDecks(progress, deletedByKind.get('ownCard') ?? []),
    // This bypasses the journal, which is too small for a whole deck.
    bringBack: () => {
      const events = [...deletedByKind].flatMap(([kind, writings]) =>
        buildTextsWrittenEvents(kind, writings.map(buildUndeleteEdit), createVersionId(services)),
      );
      const undos = resets.map(({ id, card }) => ({ kind: 'resetUndone', target: id, card }) as const);
      return runInterruptibleAction(() => progress.append([...events, ...undos], clock.now()));
    },
  };
}

async function findDeletedWritings(
  progress: ProgressStore,
  kind: DeletableWriting,
  backupText: string,
): Promise<readonly WritingRow[]> {
  const writings = await progress.rows(kind);
  const deletedWritings = writings.ok ? writings.value.filter(isWritingDeleted) : [];
  if (deletedWritings.length === 0) return [];
  const backupKeys = new Set((await readBackupWritings(backupText, kind)).map(({ key }) => key));
  return deletedWritings.filter(({ key }) => backupKeys.has(key));
}

const undelete = (writing: WritingRow): WritingRow => ({ ...writing, deletions: [] });

const countCards = (writings: readonly WritingRow[]): number =>
  writings.flatMap((writing) => listCardVariants(writingToCardText(undelete(writing)))).length;

async function listReturningDecks(progress: ProgressStore, cards: readonly WritingRow[]): Promise<readonly string[]> {
  const [writings, importsRow] = await Promise.all([progress.rows('ownCard'), progress.row('imports', 'all')]);
  if (!writings.ok || !importsRow.ok) return [];
  const nameDecks = (rows: readonly WritingRow[]): ReadonlyMap<string, string> =>
    resolveDeckNames(selectImportsWithCards(buildDeckImports(rows, importsRow.value ?? emptyImportsRow), rows));
  const returningKeys = new Set(cards.map(({ key }) => key));
  const decksNow = nameDecks(writings.value);
  const decksAfter = nameDecks(writings.value.map((row) => (returningKeys.has(row.key) ? undelete(row) : row)));
  return [...decksAfter].flatMap(([id, name]) => (decksNow.has(id) ? [] : name));
}

/** Returns the resets that wiped a schedule which the backup has. Returns none if the log can't be read. */
async function findResetsSince(progress: ProgressStore, backupText: string): Promise<readonly EventOf<'cardReset'>[]> {
  const log = await progress.events();
  if (!log.ok) return [];
  const resets = listEffectiveEvents(log.value, findClockCorrections(log.value)).filter(
    (event) => event.kind === 'cardReset',
  );
  if (resets.length === 0) return [];
  const savedIds = new Set((await readBackupEvents(backupText, /"cardReset"/)).map(({ id }) => id));
  const laterResets = resets.filter(({ id }) => !savedIds.has(id));
  if (laterResets.length === 0) return [];
  // Only now is it worth replaying the backup's grades.
  const savedCards = (await replayBackup(backupText, /"(card|clockCorrected)"/))('card');
  const scheduledCards = new Set(savedCards.filter(({ memory }) => memory !== null).map(({ card }) => card));
  return laterResets.filter(({ card }) => scheduledCards.has(card));
}
