import { Deferred } from '#view/ui/layout/deferred.tsx';
import type { StorageError } from '#device/services/study/progress-service.ts';

interface StorageNoticeProps {
  readonly error: StorageError | null;
  /** Retries saving the pending answers. */
  readonly onRetry: () => void;
}

const loadErrorNotice = async () => (await import('./storage-error-notice.tsx')).StorageErrorNotice;

/** Tells the learner that an answer couldn't be saved. The answer stays in the journal until it can be. */
export function StorageNotice({ error, onRetry }: StorageNoticeProps) {
  return error && <Deferred load={loadErrorNotice} props={{ error, onRetry }} />;
}
