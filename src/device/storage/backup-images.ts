import { imagesNamedBy } from '#study/progress/decks/images-in-use.ts';
import { replay } from '#study/progress/projections/replay.ts';
import { isPresent, type WritingRow } from '#study/progress/writing/writing.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { readBackup } from './backup-text.ts';
import { validateEvent } from './event-schema.ts';

/** The images that the cards of a backup show. Its text also names those of deleted cards and of earlier wordings. */
export async function imagesShownIn(text: string): Promise<ReadonlySet<string>> {
  const backup = await readBackup(text, validateEvent, () => new Promise((resolve) => void setTimeout(resolve)));
  const lines = backup.ok ? backup.value.lines : [];
  const cardEvents = lines.map(({ event }) => event).filter((event) => 'of' in event && event.of === 'ownCard');
  const rows = [...replay(cardEvents, fsrs)].filter(([subject]) => subject.startsWith('ownCard:'));
  return imagesNamedBy(rows.map(([, row]) => row as WritingRow).filter(isPresent));
}
