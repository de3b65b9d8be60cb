import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import type { Result } from '#base/result.ts';
import type { ChangeChannel } from '#device/storage/change-notifier.ts';
import type { DatabaseDependencies } from '#device/storage/database/database.ts';
import { createIndexedDbStore, type IndexedDbOptions } from '#device/storage/indexeddb-store.ts';

/** Gives the test an empty IndexedDB, as on a first visit. */
export function resetIndexedDb(): void {
  globalThis.indexedDB = new IDBFactory();
}

/** Returns a function that generates sequential tokens, so that tests are deterministic. */
export function createTokenCounter(): () => string {
  let count = 0;
  return () => `token${++count}`;
}

const nextSharedToken = createTokenCounter();

/**
 * Timers with no delay run in a microtask, and all other timers run when the test calls `passTime`. `leave` simulates
 * closing the page.
 */
export function fakeDatabaseDependencies(): DatabaseDependencies & {
  readonly passTime: () => void;
  readonly leave: () => void;
} {
  const pendingTimers = new Set<() => void>();
  const leaveListeners = new Set<() => void>();
  return {
    newToken: nextSharedToken,
    setTimer: (callback, ms) => {
      if (ms === 0) queueMicrotask(callback);
      else pendingTimers.add(callback);
      return () => pendingTimers.delete(callback);
    },
    passTime: () => {
      for (const callback of [...pendingTimers]) callback();
    },
    onPageLeave: (callback) => {
      leaveListeners.add(callback);
      return () => leaveListeners.delete(callback);
    },
    leave: () => {
      for (const callback of [...leaveListeners]) callback();
    },
  };
}

export function openTestStore(options: Partial<IndexedDbOptions> = {}) {
  return createIndexedDbStore({ ...fakeDatabaseDependencies(), name: 'progress', ...options });
}

/**
 * Returns a factory of connected fake channels, one per tab. A message is delivered synchronously to every tab except
 * the sender.
 */
export function fakeTabChannels(): () => ChangeChannel {
  const listeners = new Map<ChangeChannel, (event: { readonly data: unknown }) => void>();
  return () => {
    const channel: ChangeChannel = {
      postMessage: (data) => {
        for (const [receiver, listener] of listeners) if (receiver !== channel) listener({ data });
      },
      addEventListener: (_type, listener) => void listeners.set(channel, listener),
      close: () => void listeners.delete(channel),
    };
    return channel;
  };
}

export async function unwrapValue<Value>(pendingResult: Promise<Result<Value, unknown>>): Promise<Value> {
  const result = await pendingResult;
  if (!result.ok) throw new Error(`failed: ${JSON.stringify(result.error)}`);
  return result.value;
}

export async function unwrapError<ExpectedError>(
  pendingResult: Promise<Result<unknown, ExpectedError>>,
): Promise<ExpectedError> {
  const result = await pendingResult;
  if (result.ok) throw new Error(`did not fail: ${JSON.stringify(result.value)}`);
  return result.error;
}
