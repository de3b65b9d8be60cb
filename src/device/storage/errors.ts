import type { StorageError } from './progress-store.ts';

/**
 * Converts an IndexedDB exception to a `StorageError`. Anything that isn't a `DOMException` is a bug, so it's rethrown.
 * Safari reports a lost connection as `UnknownError`, and other browsers as `InvalidStateError` or `AbortError`.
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
    // Another tab has just upgraded the database. Reopening it will fail with `newer`.
    case 'VersionError':
      return { kind: 'lost' };
    default:
      return { kind: 'unknown', message: `${error.name}: ${error.message}` };
  }
}

/** For an error in an upgrade or a rebuild, where a full disk blocks every read rather than one write. */
export const toUpdateError = (error: StorageError): StorageError =>
  error.kind === 'quota' ? { kind: 'update-needs-space' } : error;
