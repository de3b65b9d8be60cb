import { useMemo, useState } from 'preact/hooks';
import type { EventBody } from '#progress/event.ts';
import { useServices } from '#services/services.ts';
import type { StorageFault } from '#services/study/progress-service.ts';
import { StorageNotice } from '#features/saving/storage-notice.tsx';
import { createWriteQueue } from '#features/saving/write-queue.ts';

/** Saves what a dialog has collected. If that fails, `notice` says why and offers to try again. */
export function useSaving() {
  const services = useServices();
  const [fault, setFault] = useState<StorageFault | null>(null);
  const [isSaving, setSaving] = useState(false);
  const queue = useMemo(() => createWriteQueue(services, setFault), []);
  return {
    isSaving,
    notice: <StorageNotice fault={fault} onRetry={() => void queue.flush()} />,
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
