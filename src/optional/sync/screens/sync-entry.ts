/**
 * The entry point for sync. The Today screen imports this file, so keep it small: only the status helpers and `useSync`
 * are exported directly, and the rest is lazy-loaded.
 */
export { syncNeedsAttention, needsNewToken, parseSyncStatus } from '#optional/sync/services/sync-status.ts';
export { useSync } from './use-sync.ts';

export const loadSync = async () => (await import('#optional/sync/services/open-sync.ts')).openSync;
export const loadSyncStatusLink = async () => (await import('./sync-status-link.tsx')).SyncStatusLink;
export const loadLeaveSyncWarning = async () => (await import('./leave-sync-warning.tsx')).LeaveSyncWarning;
