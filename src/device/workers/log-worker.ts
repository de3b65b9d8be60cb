/**
 * Writes a backup or an import to the log, off the main thread. This worker opens the database itself, because sending it
 * the whole log would block the page. It tells the tabs about changes through the channel that they use among themselves.
 */
import type { Result } from '#base/result.ts';
import type { EventBody, EventHead } from '#study/progress/log/event.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { createIndexedDbStore } from '#device/storage/indexeddb-store.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';
import { restoreBackup, type RestoreError, type RestoreReport } from '#device/storage/restore-backup.ts';

/** The names of the database, and of the channel between tabs. */
export interface LogNames {
  readonly database: string;
  readonly channel: string;
}

export type RestoreRequest = LogNames & { readonly file: Blob | string };

/** The events come first, in parts. */
export type AppendRequest =
  | { readonly bodies: readonly EventBody[] }
  | (LogNames & { readonly time: Instant; readonly token: string });

interface Progress {
  readonly kind: 'progress';
  readonly fraction: number;
}

export type RestoreReply =
  | Progress
  | { readonly kind: 'restored'; readonly restored: Result<RestoreReport, RestoreError> };

/** Only the heads of the events come back, because the page has their bodies. */
export type AppendReply =
  | Progress
  | { readonly kind: 'received' }
  | { readonly kind: 'appended'; readonly heads: Result<readonly EventHead[], StorageError> };

const reply = (message: RestoreReply | AppendReply): void => postMessage(message);
const onProgress = (fraction: number): void => reply({ kind: 'progress', fraction });
const parts: (readonly EventBody[])[] = [];

async function withStore<Value>(names: LogNames, use: (store: ProgressStore) => Promise<Value>): Promise<Value> {
  const channel = new BroadcastChannel(names.channel);
  const store = createIndexedDbStore({ ...browserDependencies, name: names.database, channel });
  return use(store).finally(store.close);
}

async function answerTo(request: RestoreRequest | AppendRequest): Promise<RestoreReply | AppendReply> {
  if ('bodies' in request) {
    parts.push(request.bodies);
    return { kind: 'received' };
  }
  if ('file' in request) {
    const restored = await withStore(request, (store) => restoreBackup(store, request.file, onProgress));
    return { kind: 'restored', restored };
  }
  const written = await withStore(request, (store) =>
    store.append(parts.flat(), request.time, request.token, onProgress),
  );
  if (!written.ok) return { kind: 'appended', heads: written };
  const heads = written.value.map(({ id, device, seq, tick, at, offset }) => ({ id, device, seq, tick, at, offset }));
  return { kind: 'appended', heads: { ok: true, value: heads } };
}

// A rejected promise in a worker does not reach the page, but an error that is reported like this does. The page then
// does the work itself.
addEventListener('message', ({ data }: MessageEvent<RestoreRequest | AppendRequest>) => {
  answerTo(data).then(reply, reportError);
});
