import { Deferred } from '#view/ui/layout/deferred.tsx';
import type { StorageError } from '#device/services/study/progress-service.ts';

interface StorageNoticeProps {
  readonly error: StorageError | null;
  /** Tries again to save the answers that are still waiting. */
  readonly onRetry: () => void;
}

const load = async () => (await import('./storage-error-notice.tsx')).StorageErrorNotice;

/** Says that an answer could not be saved. In the meantime, the answer waits in the journal. */
export function StorageNotice({ error, onRetry }: StorageNoticeProps) {
  return error && <Deferred load={load} props={{ error, onRetry }} />;
}
