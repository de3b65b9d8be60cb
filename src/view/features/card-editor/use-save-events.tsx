import { useMemo, useState } from 'preact/hooks';
import type { EventBody } from '#study/progress/log/event.ts';
import { useServices } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';

/** Saves a dialog's events to the log. If that fails, `notice` explains why and offers to try again. */
export function useSaveEvents() {
  const services = useServices();
  const [error, setError] = useState<StorageError | null>(null);
  const [isSaving, setSaving] = useState(false);
  const queue = useMemo(() => createWriteQueue(services, setError), []);
  return {
    isSaving,
    notice: <StorageNotice error={error} onRetry={() => void queue.flush()} />,
    /** Calls `onSaved` once the events have been written, which may be after a retry. */
    save: (events: readonly EventBody[], onSaved: () => void): void => {
      if (events.length === 0) return onSaved();
      setSaving(true);
      void queue.write(events, () => {
        setSaving(false);
        onSaved();
      });
    },
  };
}
