import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import type { Result } from '#base/result.ts';
import type { ChangeChannel } from '#device/storage/change-notifier.ts';
import type { DatabaseDependencies } from '#device/storage/database.ts';
import { createIndexedDbStore, type IndexedDbOptions } from '#device/storage/indexeddb-store.ts';

/** Gives the test an empty IndexedDB, as on a first visit. */
export function resetIndexedDb(): void {
  globalThis.indexedDB = new IDBFactory();
}

/** Makes tokens by counting, so that a test does the same in every run. */
export function createTokenCounter(): () => string {
  let last = 0;
  return () => `token${++last}`;
}

const sharedTokens = createTokenCounter();

/** Timers without a delay run at once, and all others when the test calls `passTime`. `leave` closes the page. */
export function fakeDatabaseDependencies(): DatabaseDependencies & {
  readonly passTime: () => void;
  readonly leave: () => void;
} {
  const waiting = new Set<() => void>();
  const leaving = new Set<() => void>();
  return {
    newToken: sharedTokens,
    setTimer: (run, ms) => {
      if (ms === 0) queueMicrotask(run);
      else waiting.add(run);
      return () => waiting.delete(run);
    },
    passTime: () => {
      for (const run of [...waiting]) run();
    },
    onPageLeave: (run) => {
      leaving.add(run);
      return () => leaving.delete(run);
    },
    leave: () => {
      for (const run of [...leaving]) run();
    },
  };
}

export function openTestStore(options: Partial<IndexedDbOptions> = {}) {
  return createIndexedDbStore({ ...fakeDatabaseDependencies(), name: 'progress', ...options });
}

/** Channels between tabs. A message arrives at once in every tab except for the sender's. */
export function fakeTabChannels(): () => ChangeChannel {
  const tabs = new Map<ChangeChannel, (event: { readonly data: unknown }) => void>();
  return () => {
    const channel: ChangeChannel = {
      postMessage: (data) => {
        for (const [other, listener] of tabs) if (other !== channel) listener({ data });
      },
      addEventListener: (_type, listener) => void tabs.set(channel, listener),
      close: () => void tabs.delete(channel),
    };
    return channel;
  };
}

export async function unwrapValue<Value>(outcome: Promise<Result<Value, unknown>>): Promise<Value> {
  const result = await outcome;
  if (!result.ok) throw new Error(`failed: ${JSON.stringify(result.error)}`);
  return result.value;
}

export async function unwrapError<ExpectedError>(
  outcome: Promise<Result<unknown, ExpectedError>>,
): Promise<ExpectedError> {
  const result = await outcome;
  if (result.ok) throw new Error(`did not fail: ${JSON.stringify(result.value)}`);
  return result.error;
}
