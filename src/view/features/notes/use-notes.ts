import { useLayoutEffect, useMemo } from 'preact/hooks';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import { useServices } from '#device/services/services.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { rowsToNotes } from './note.ts';

/**
 * Returns the learner's `notes`, which are `null` until the log has been read, along with any `error` and a `retry`
 * function.
 */
export function useNotes() {
  const services = useServices();
  useLayoutEffect(() => {
    // A note that was being typed when the last page closed is still in the journal.
    if (services.journal.entries().length > 0) void moveJournalToLog(services);
  }, []);
  const { value: rows, error, retry } = useProgress(({ progress }) => progress.rows('note'), { kinds: ['note'] });
  const notes = useMemo(() => (rows ? rowsToNotes(rows) : null), [rows]);
  return { notes, error, retry };
}
