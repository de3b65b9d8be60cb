/** The entry of sync. Today loads it, so all but the reading of the status comes only on demand. */
export { syncNeedsAttention, needsNewToken, parseSyncStatus } from '#device/services/sync/sync-status.ts';
export { useSync } from './use-sync.ts';

export const loadSync = async () => (await import('#device/services/sync/open-sync.ts')).openSync;
export const loadSyncStatusLink = async () => (await import('./sync-status-link.tsx')).SyncStatusLink;
export const loadLeaveSyncWarning = async () => (await import('./leave-sync-warning.tsx')).LeaveSyncWarning;
