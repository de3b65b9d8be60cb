import { signal } from '@preact/signals';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { loadAndWatch, useScreenModel } from '#view/features/page/screen-model.ts';
import { rowsToNotes, type LearnerNote } from './note.ts';

/**
 * Returns the learner's `notes`, which are `null` until the log has been read, along with any `error` and a `retry`
 * function.
 */
export function useNotes() {
  const {
    notes: notesSignal,
    error: errorSignal,
    load: retry,
  } = useScreenModel((services) => {
    const notes = signal<readonly LearnerNote[] | null>(null);
    const error = signal<StorageError | null>(null);
    const load = async () => {
      const rows = await services.progress.rows('note');
      if (rows.ok) notes.value = rowsToNotes(rows.value);
      error.value = rows.ok ? null : rows.error;
    };
    const watch = () => {
      // A note that was being typed when the last page closed is still in the journal.
      if (services.journal.entries().length > 0) void moveJournalToLog(services);
      return loadAndWatch(services.progress, load, ['note']);
    };
    return { notes, error, load, watch };
  });
  return { notes: notesSignal.value, error: errorSignal.value, retry };
}
