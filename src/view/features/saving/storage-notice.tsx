import { Deferred } from '#view/ui/layout/deferred.tsx';
import type { StorageError } from '#device/storage/progress-store.ts';

interface StorageNoticeProps {
  readonly error: StorageError | null;
  /** Retries saving the pending answers. */
  readonly onRetry: () => void;
}

const loadErrorNotice = async () => (await import('./storage-error-notice.tsx')).StorageErrorNotice;

/** Shows a storage error, if there is one. An answer that couldn't be saved stays in the journal until it can be. */
export function StorageNotice({ error, onRetry }: StorageNoticeProps) {
  return error && <Deferred load={loadErrorNotice} props={{ error, onRetry }} />;
}
