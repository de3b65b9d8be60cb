import { signal } from '@preact/signals';

/** The reason why the app couldn't be saved for offline use. `changed` means that the host modified `file`. */
export type OfflineError =
  | { readonly kind: 'unsupported' | 'failed' }
  | { readonly kind: 'changed'; readonly file: string };

/** Set if this device has no offline copy of the app, and this page's attempt to save one has failed. */
export const offlineError = signal<OfflineError | null>(null);
