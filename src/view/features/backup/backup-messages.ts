import { formatList } from '#base/format-list.ts';
import { formatCount, pluralise } from '#base/plural.ts';
import type { BackupError, BackupSummary } from '#device/services/backup/backup-service.ts';
import type { RestoreReport } from '#device/storage/backup/restore-backup.ts';
import type { DeletableKind, DeletedSince } from '#device/services/backup/deleted-since.ts';
import type { ArchiveError } from '#device/storage/images/image-archive.ts';
import type { ImageError } from '#device/storage/images/image-store.ts';
import { MAX_TOTAL_IMAGE_BYTES, MAX_IMAGE_COUNT } from '#content/own-cards/card-images.ts';
import { MAX_BACKUP_BYTES, MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import type { SnapshotReason } from '#device/services/snapshots/snapshot.ts';
import { describeStorageError } from '#view/features/saving/describe-storage-error.ts';

/** Formats a number of log events in terms that a learner understands, such as "12 answers and changes". */
export const formatEventCount = (count: number): string =>
  formatCount(count, 'answer or change', 'answers and changes');

const formatEventLimit = (): string => `${MAX_LOG_EVENTS.toLocaleString('en')} answers and changes`;

export const formatLogLimit = (): string => `Quorum can hold up to ${formatEventLimit()}`;

/**
 * Says what a backup contains, as in "your progress on 3 completed sections and 40 cards, with your own cards and 3
 * images".
 */
export function describeBackupContents(summary: Partial<BackupSummary>, imageCount: number): string {
  const { sections = 0, cards = 0, hasOwnCards = false } = summary;
  const join = (...parts: readonly (string | false)[]): string => parts.filter(Boolean).join(' and ');
  const studied = join(
    sections > 0 && formatCount(sections, 'completed section'),
    cards > 0 && formatCount(cards, 'card'),
  );
  const extras = join(hasOwnCards && 'your own cards', imageCount > 0 && formatCount(imageCount, 'image'));
  return `your progress${studied && ` on ${studied}`}${extras && `, with ${extras}`}`;
}

/** For example, "Saved your progress on 40 cards as <fileName>." */
export function describeSavedBackup(fileName: string, summary: Partial<BackupSummary>, imageCount: number): string {
  const contents = describeBackupContents(summary, imageCount);
  return `Saved ${contents}${contents.includes(',') ? ',' : ''} as ${fileName}.`;
}

/** Returns `null` unless the error means that a backup which has just been written is over the limits of a restore. */
export function describeOversizedBackup(fileName: string, { kind }: BackupError): string | null {
  if (kind !== 'too-large' && kind !== 'too-many-events') return null;
  const limit = kind === 'too-large' ? formatMegabytes(MAX_BACKUP_BYTES) : formatEventLimit();
  return `Quorum can’t restore ${fileName}, because it has more than ${limit}. The file is complete, but don’t rely on it, and keep your progress on this device.`;
}

export const describeTruncation = (missingCount: number): string =>
  `The file was truncated, so its last ${formatEventCount(missingCount)} ${missingCount === 1 ? 'is' : 'are'} missing.`;

const MAX_LISTED_DECKS = 3;

const deletableNouns: Readonly<Record<DeletableKind, string>> = {
  ownCard: 'card',
  note: 'bookmark',
  designReview: 'design review',
  labSetUp: 'lab configuration',
  schedule: 'card schedule',
};

/** For example, "12 cards and 1 bookmark". */
export const formatDeletedCounts = ({ counts }: DeletedSince): string =>
  formatList(counts.map(([kind, count]) => formatCount(count, deletableNouns[kind])));

/** Explains why a restore didn't bring back some of what's in the backup. */
export function describeDeletedSince(deleted: DeletedSince): string {
  const { deckNames } = deleted;
  const listedDecks = `the ${pluralise(deckNames.length, 'deck')} ${formatList(deckNames.map((name) => `“${name}”`))}`;
  const decks = deckNames.length > MAX_LISTED_DECKS ? formatCount(deckNames.length, 'deck') : listedDecks;
  const verbs = new Set(deleted.counts.map(([kind]) => (kind === 'schedule' ? 'reset' : 'deleted')));
  return `The backup has ${formatDeletedCounts(deleted)} that you’ve ${[...verbs].join(' or ')} since${deckNames.length > 0 ? `, including ${decks}` : ''}.`;
}

/**
 * Describes the result of restoring a file or a snapshot. Skipped lines are listed separately. `hasMore` says that the
 * caller appends a sentence about added images or later deletions, so not everything in the file was already here.
 */
export function describeRestoreReport(report: RestoreReport, hasMore = false): string {
  const isProgressKnown = hasMore && report.added === 0 && report.alreadyInLog > 0;
  const sentence = isProgressKnown ? 'Your progress was already here.' : describeAddedEvents(report);
  return report.missing > 0 ? `${sentence} ${describeTruncation(report.missing)}` : sentence;
}

function describeAddedEvents({
  added: addedCount,
  alreadyInLog: duplicateCount,
  ofUnknownKind: unknownKindCount,
}: RestoreReport): string {
  if (addedCount + duplicateCount === 0) return 'Nothing was added, because the file has no usable progress.';
  if (addedCount === 0) return 'Nothing was added, because everything in it was already here.';
  const duplicatesNote = duplicateCount > 0 ? ' The rest was already here.' : '';
  const newerVersionNote = ` Quorum will use ${unknownKindCount} of the new ones once it’s updated, because a newer version wrote them.`;
  return `Progress restored (${formatEventCount(addedCount)}).${duplicatesNote}${unknownKindCount > 0 ? newerVersionNote : ''}`;
}

/** Labels for the reasons why the app takes a snapshot automatically. */
export const snapshotReasonLabels: Readonly<Record<SnapshotReason, string>> = {
  restore: 'Before a restore',
  upgrade: 'App update',
  deletion: 'Before deleting everything',
  week: 'Routine copy',
};

export const formatMegabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6).toLocaleString('en')} MB`;

/** Explains why the chosen file couldn't be restored. */
export function describeRestoreError(error: BackupError | ImageError | ArchiveError): string {
  switch (error.kind) {
    case 'archive-damaged':
      return 'This ZIP file is damaged or incomplete, so copy or download it again. Nothing was changed.';
    case 'archive-encrypted':
      return 'This ZIP file is password-protected, so Quorum can’t open it. Unzip it, and compress its folder again without a password. Nothing was changed.';
    case 'archive-with-several':
      return `This ZIP file contains ${error.names.length} backups (${formatFileNames(error.names)}), and Quorum restores one at a time. Unzip it, and choose each backup by itself or in a ZIP file with its “pictures” folder. Nothing was changed.`;
    case 'archive-without-text': {
      const archives = error.names.filter((name) => /\.zip$/i.test(name));
      return archives.length > 0
        ? `This ZIP file contains another ZIP file (${formatFileNames(archives)}). Unzip it once, and choose the ZIP file inside. Nothing was changed.`
        : 'This ZIP file isn’t a Quorum backup, because it has no file ending in “.jsonl”. Nothing was changed.';
    }
    default:
      return describeBackupError(error);
  }
}

const MAX_LISTED_FILES = 3;
const MAX_FILE_NAME_CHARACTERS = 40;

function formatFileNames(paths: readonly string[]): string {
  const names = paths
    .slice(0, MAX_LISTED_FILES)
    .map((path) => path.slice(path.lastIndexOf('/') + 1).slice(0, MAX_FILE_NAME_CHARACTERS));
  return names.join(', ') + (paths.length > MAX_LISTED_FILES ? ', …' : '');
}

/** Explains why a backup couldn't be written or read, or why images couldn't be stored. */
export function describeBackupError(error: BackupError | ImageError): string {
  switch (error.kind) {
    case 'not-a-backup':
      return `This file isn’t a Quorum backup: ${error.reason}. Nothing was changed.`;
    case 'not-utf8':
      return 'This backup isn’t UTF-8 text. Open it in a text editor, save it as UTF-8 and choose it again. Nothing was changed.';
    case 'too-large':
      return `This file is ${formatMegabytes(error.bytes)}, and a Quorum backup can be at most ${formatMegabytes(MAX_BACKUP_BYTES)}. Nothing was changed.`;
    case 'too-many-events':
      return `${formatLogLimit()}, and this backup would exceed that. Nothing was changed.`;
    case 'newer-backup':
      return `This backup uses format ${error.found}, from a newer version of Quorum; this version reads up to ${error.known}. Update Quorum first. Nothing was changed.`;
    case 'unreadable-file':
      return 'Couldn’t read this file. Nothing was changed.';
    case 'too-many-images':
      return `Quorum can store up to ${MAX_IMAGE_COUNT.toLocaleString('en')} images totalling ${formatMegabytes(MAX_TOTAL_IMAGE_BYTES)} on a device, and this would make ${error.count.toLocaleString('en')} totalling ${formatMegabytes(error.bytes)}. Nothing was changed.`;
    case 'quota':
      return 'This device doesn’t have enough space. Free up some space, then try again. Nothing was changed.';
    case 'lost':
      return 'The connection to this device’s storage was lost. Try again. Nothing was changed.';
    case 'denied':
      return 'This browser can’t save progress, because this is a private window or storage is disabled. Nothing was changed.';
    case 'unknown':
      return `Something went wrong: ${error.message}. Nothing was changed.`;
    case 'newer':
      return 'Your progress was written by a newer version of Quorum. Reload to get that version, then try again. Nothing was changed.';
    case 'blocked':
    case 'update-needs-space':
    case 'interrupted':
      return describeStorageError(error);
  }
}
