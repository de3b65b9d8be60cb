/** Computes the rows that a backup would give on its own, without restoring it. */
import type { LogEvent } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { RowsByKind, SubjectKind } from '#study/progress/projections/rows.ts';
import { hasWritingContent, type WritingKind, type WritingRow } from '#study/progress/writing/writing.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { parseBackup } from './backup-text.ts';
import { validateEvent } from '#device/storage/validation/event-schema.ts';

type GetRows = <Kind extends SubjectKind>(kind: Kind) => readonly RowsByKind[Kind][];

/** Returns the backup's writings of one kind, without those that were already deleted when it was saved. */
export async function readBackupWritings(
  text: string,
  kind: Exclude<WritingKind, 'wording'>,
): Promise<readonly WritingRow[]> {
  // The pattern has no closing quote, so that it also matches `designReviewSaved` and `designReviewDeleted`.
  return (await replayBackup(text, new RegExp(`"${kind}`)))(kind).filter(hasWritingContent);
}

/**
 * Replays only the lines that match `linePattern`, because most of a large backup is grades. A row is only complete if
 * the pattern matches all of its events.
 */
export async function replayBackup(text: string, linePattern: RegExp): Promise<GetRows> {
  const rows = [...replayLog(await readBackupEvents(text, linePattern), fsrs)];
  return <Kind extends SubjectKind>(kind: Kind) =>
    rows.flatMap(([subject, row]) => (subject.startsWith(`${kind}:`) ? [row as RowsByKind[Kind]] : []));
}

/** Returns the valid events on the lines that match `linePattern`. */
export async function readBackupEvents(text: string, linePattern: RegExp): Promise<readonly LogEvent[]> {
  const pause = (): Promise<void> => new Promise((resolve) => void setTimeout(resolve));
  const backup = await parseBackup(text, validateEvent, pause, linePattern);
  return backup.ok ? backup.value.lines.map(({ event }) => event) : [];
}
