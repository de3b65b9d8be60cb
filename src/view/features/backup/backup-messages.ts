import { formatCount } from '#base/plural.ts';
import type { BackupError, BackupSummary, RestoreReport } from '#device/services/backup/backup-service.ts';
import type { ArchiveError } from '#device/services/images/image-files.ts';
import type { ImageError } from '#device/services/images/image-service.ts';
import { MAX_TOTAL_IMAGE_BYTES, MAX_IMAGE_COUNT } from '#content/own-cards/card-images.ts';
import { MAX_BACKUP_BYTES, MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { SnapshotReason } from '#device/services/snapshots/snapshot.ts';
import { formatRelativeDate } from '#view/features/formatting/format-date.ts';
import { describeStorageError } from '#view/features/saving/describe-storage-error.ts';

/** Formats a number of log events in terms that a learner understands, such as "12 answers and changes". */
export const formatEventCount = (count: number): string =>
  formatCount(count, 'answer or change', 'answers and changes');

export const formatLogLimit = (): string =>
  `Quorum can hold up to ${MAX_LOG_EVENTS.toLocaleString('en')} answers and changes`;

/**
 * Lists what a backup contains besides progress, as in ", with all your own cards and 3 images". It's empty if there's
 * nothing else.
 */
export function formatBackupExtras(hasOwnCards: boolean, imageCount: number): string {
  const extras = [hasOwnCards && 'all your own cards', imageCount > 0 && formatCount(imageCount, 'image')].filter(
    Boolean,
  );
  return extras.length > 0 ? `, with ${extras.join(' and ')}` : '';
}

/** For example, "Saved your progress on 3 sections and 40 cards as <fileName>." */
export function describeSavedBackup(fileName: string, summary: Partial<BackupSummary> = {}, imageCount = 0): string {
  const { sections = 0, cards = 0, hasOwnCards = false } = summary;
  const studiedText =
    sections + cards > 0 ? ` on ${formatCount(sections, 'section')} and ${formatCount(cards, 'card')}` : '';
  const extras = formatBackupExtras(hasOwnCards, imageCount);
  return `Saved your progress${studiedText}${extras && `${extras},`} as ${fileName}.`;
}

/** Describes the result of restoring a file or a snapshot. Skipped lines are listed separately. */
export function describeRestoreReport(report: RestoreReport, hasAddedImages = false): string {
  // The caller appends a sentence about the images, so don't say that nothing was added.
  if (hasAddedImages && report.added === 0 && report.alreadyInLog > 0) return 'Your progress was already here.';
  const truncationNote = ` The file was truncated, so its last ${formatEventCount(report.missing)} ${report.missing === 1 ? 'is' : 'are'} missing.`;
  return `${describeAddedEvents(report)}${report.missing > 0 ? truncationNote : ''}`;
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
  upgrade: 'Before an app update',
  deletion: 'Before deleting everything',
  week: 'Weekly copy',
};

/** Formats a timestamp in the current time zone, as in "yesterday at 21:04". */
export function formatDateTime(timeMs: number, now: Instant): string {
  // `offset` is in minutes. After this shift, the UTC date and time are the local ones.
  const toLocalMs = (ms: number) => ms + now.offset * 60_000;
  const toLocalDay = (ms: number) => Math.floor(toLocalMs(ms) / 86_400_000);
  // Characters 11 to 15 of an ISO date are "HH:MM".
  return `${formatRelativeDate(toLocalDay(timeMs), toLocalDay(now.at))} at ${new Date(toLocalMs(timeMs)).toISOString().slice(11, 16)}`;
}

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
    case 'interrupted':
      return describeStorageError(error);
  }
}
