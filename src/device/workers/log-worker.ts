/**
 * Restores a backup, or appends an import's events, to the progress log off the main thread. This worker opens the
 * database itself, because sending it the whole log would block the page. It announces changes on the broadcast channel
 * that the tabs use.
 */
// This must come first, because zod only compiles the schemas that are created after it has loaded.
import 'zod/compile';
import { ok, type Result } from '#base/result.ts';
import type { EventBody, EventHead } from '#study/progress/log/event.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { createIndexedDbStore } from '#device/storage/indexeddb-store.ts';
import type { ProgressStore, StorageError } from '#device/storage/progress-store.ts';
import { restoreBackup } from '#device/storage/backup/restore-backup.ts';
import { createProgressReporter } from './progress-reporter.ts';
import { type Asker, askForBatches, type Reporter, serveTasks } from './serve-tasks.ts';

/** The names of the database and of the broadcast channel between tabs. */
export interface LogNames {
  readonly database: string;
  readonly channel: string;
}

export type RestoreRequest = LogNames & { readonly file: Blob | string };

/** `token` is the idempotency key for `ProgressStore.append`. */
type AppendRequest = LogNames & { readonly time: Instant; readonly token: string };

const restore = (request: RestoreRequest, { report }: Reporter<number>) =>
  withStore(request, (store) => restoreBackup(store, request.file, createProgressReporter(report)));

/** Only returns each event's head (its ID, device, counters and time), because the page already has the bodies. */
async function append(
  request: AppendRequest,
  page: Reporter<number> & Asker<number, readonly EventBody[]>,
): Promise<Result<readonly EventHead[], StorageError>> {
  const bodies = await askForBatches(page);
  const events = await withStore(request, (store) => store.append(bodies, request.time, request.token, page.report));
  if (!events.ok) return events;
  return ok(events.value.map(({ id, device, seq, tick, at, offset }) => ({ id, device, seq, tick, at, offset })));
}

async function withStore<Value>(names: LogNames, operation: (store: ProgressStore) => Promise<Value>): Promise<Value> {
  const channel = new BroadcastChannel(names.channel);
  const store = createIndexedDbStore({ ...browserDependencies, name: names.database, channel });
  return operation(store).finally(store.close);
}

const tasks = { restore, append };
export type LogTasks = typeof tasks;
serveTasks(tasks);
