import { Deferred } from '#ui/layout/deferred.tsx';
import type { StorageFault } from '#services/study/progress-service.ts';

interface StorageNoticeProps {
  readonly fault: StorageFault | null;
  /** Tries again to save the answers that are still waiting. */
  readonly onRetry: () => void;
}

const load = async () => (await import('./storage-trouble.tsx')).StorageTrouble;

/** Says that an answer could not be saved. In the meantime, the answer waits in the journal. */
export function StorageNotice({ fault, onRetry }: StorageNoticeProps) {
  return fault && <Deferred load={load} props={{ fault, onRetry }} />;
}
