/** Passes on the types of the progress store, because screens may not import from storage. */
export type { ProgressStore, StorageError, StoreSummary } from '#device/storage/progress-store.ts';
