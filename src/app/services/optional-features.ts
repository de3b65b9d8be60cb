import type { OptionalFeatures } from '#device/services/optional-features.ts';

/** Connects the core's screens to the optional features. The features' own screens are in `routes.ts`. */
export const optionalFeatures: OptionalFeatures = {
  loadSyncProblemNotice: async () => (await import('#optional/sync/screens/sync-problem-notice.tsx')).SyncProblemNotice,
  loadSyncStatusLink: async () => (await import('#optional/sync/screens/sync-status-link.tsx')).SyncStatusLink,
  loadLeaveSyncWarning: async () => (await import('#optional/sync/screens/leave-sync-warning.tsx')).LeaveSyncWarning,
  loadCardExporter: () => import('#optional/card-files/services/card-export.ts'),
  loadDesignReviewFormatter: async () =>
    (await import('#optional/design/services/review-markdown.ts')).designReviewMarkdown,
};
