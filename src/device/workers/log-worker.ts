/**
 * Restores a backup, or appends an import's events, to the progress log off the main thread. This worker opens the
 * database itself, because sending it the whole log would block the page. It announces changes on the broadcast channel
 * that the tabs use.
 */
import type { Result } from '#base/result.ts';
import type { EventBody, EventHead } from '#study/progress/log/event.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { createIndexedDbStore } from '#device/storage/indexeddb-store.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';
import { restoreBackup, type RestoreError, type RestoreReport } from '#device/storage/restore-backup.ts';

/** The names of the database and of the broadcast channel between tabs. */
export interface LogNames {
  readonly database: string;
  readonly channel: string;
}

export type RestoreRequest = LogNames & { readonly file: Blob | string };

/**
 * The page sends the event bodies in batches, followed by one request that appends them all. `token` is the idempotency
 * key for `ProgressStore.append`.
 */
export type AppendRequest =
  | { readonly bodies: readonly EventBody[] }
  | (LogNames & { readonly time: Instant; readonly token: string });

interface ProgressReply {
  readonly kind: 'progress';
  readonly fraction: number;
}

export type RestoreReply =
  | ProgressReply
  | { readonly kind: 'restored'; readonly restored: Result<RestoreReport, RestoreError> };

/**
 * `received` acknowledges a batch. `appended` only has each event's head (its ID, device, counters and time), because
 * the page already has the bodies.
 */
export type AppendReply =
  | ProgressReply
  | { readonly kind: 'received' }
  | { readonly kind: 'appended'; readonly heads: Result<readonly EventHead[], StorageError> };

const reply = (message: RestoreReply | AppendReply): void => postMessage(message);
const onProgress = (fraction: number): void => reply({ kind: 'progress', fraction });
/** This is never cleared, because the page starts a new worker for each append. */
const receivedBatches: (readonly EventBody[])[] = [];

async function withStore<Value>(names: LogNames, operation: (store: ProgressStore) => Promise<Value>): Promise<Value> {
  const channel = new BroadcastChannel(names.channel);
  const store = createIndexedDbStore({ ...browserDependencies, name: names.database, channel });
  return operation(store).finally(store.close);
}

async function handleRequest(request: RestoreRequest | AppendRequest): Promise<RestoreReply | AppendReply> {
  if ('bodies' in request) {
    receivedBatches.push(request.bodies);
    return { kind: 'received' };
  }
  if ('file' in request) {
    const restoreResult = await withStore(request, (store) => restoreBackup(store, request.file, onProgress));
    return { kind: 'restored', restored: restoreResult };
  }
  const appendResult = await withStore(request, (store) =>
    store.append(receivedBatches.flat(), request.time, request.token, onProgress),
  );
  if (!appendResult.ok) return { kind: 'appended', heads: appendResult };
  const heads = appendResult.value.map(({ id, device, seq, tick, at, offset }) => ({
    id,
    device,
    seq,
    tick,
    at,
    offset,
  }));
  return { kind: 'appended', heads: { ok: true, value: heads } };
}

// The page wouldn't see an unhandled rejection, so we pass failures to `reportError`. The page then falls back to doing
// the work on the main thread.
addEventListener('message', ({ data }: MessageEvent<RestoreRequest | AppendRequest>) => {
  handleRequest(data).then(reply, reportError);
});
