/** The entry of sync. Today loads it, so all but the reading of the status comes only on demand. */
export { needsLearner, needsNewToken, statusIn } from '#device/services/sync/sync-status.ts';
export { useSync } from './use-sync.ts';

export const loadSync = async () => (await import('#device/services/sync/open-sync.ts')).openSync;
export const loadSyncLine = async () => (await import('./sync-status-link.tsx')).SyncLine;
export const loadBeforeLeaving = async () => (await import('./leave-sync-warning.tsx')).BeforeLeaving;
