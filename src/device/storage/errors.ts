import type { StorageError } from './progress-store.ts';

/**
 * Translates an exception from IndexedDB into a `StorageError`. Any other exception is a bug, so it is thrown again. Safari reports
 * a lost connection as `UnknownError`, other browsers as `InvalidStateError` or `AbortError`.
 */
export function toStorageError(error: unknown): StorageError {
  if (!(error instanceof DOMException)) throw error;
  switch (error.name) {
    case 'QuotaExceededError':
      return { kind: 'quota' };
    case 'SecurityError':
      return { kind: 'denied' };
    case 'InvalidStateError':
    case 'AbortError':
    case 'UnknownError':
    // Another tab has just upgraded the database. Opening it again will show that it is newer.
    case 'VersionError':
      return { kind: 'lost' };
    default:
      return { kind: 'unknown', message: `${error.name}: ${error.message}` };
  }
}
