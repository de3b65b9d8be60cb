import { collectCardImageIds } from '#study/progress/decks/images-in-use.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { hasWritingContent, type WritingRow } from '#study/progress/writing/writing.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { parseBackup } from './backup-text.ts';
import { validateEvent } from './event-schema.ts';

/**
 * Returns the IDs of the images that the backup's current cards use. Searching the text isn't enough, because it also
 * refers to images from deleted cards and earlier edits.
 */
export async function findBackupImageIds(text: string): Promise<ReadonlySet<string>> {
  const backup = await parseBackup(text, validateEvent, () => new Promise((resolve) => void setTimeout(resolve)));
  const lines = backup.ok ? backup.value.lines : [];
  const cardEvents = lines.map(({ event }) => event).filter((event) => 'of' in event && event.of === 'ownCard');
  const rows = [...replayLog(cardEvents, fsrs)].filter(([subject]) => subject.startsWith('ownCard:'));
  return collectCardImageIds(rows.map(([, row]) => row as WritingRow).filter(hasWritingContent));
}
