/** Re-exports the progress store's types, because screens can't import from storage. */
export type { ProgressStore, StorageError, StoreSummary } from '#device/storage/progress-store.ts';
