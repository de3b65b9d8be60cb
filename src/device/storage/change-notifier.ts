import type { SubjectKind } from '#study/progress/projections/rows.ts';

/** The subset of `BroadcastChannel` that's used to notify other tabs of changes. */
export interface ChangeChannel {
  postMessage(message: unknown): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
  close(): void;
}

type Listener = (kinds: ReadonlySet<SubjectKind>) => void;

export interface ChangeNotifier {
  readonly subscribe: (listener: Listener) => () => void;
  /** Calls the listeners in this tab and in all other tabs. */
  readonly announce: (kinds: ReadonlySet<SubjectKind>) => void;
  readonly close: () => void;
}

export function createChangeNotifier(channel?: ChangeChannel): ChangeNotifier {
  const listeners = new Set<Listener>();
  const notifyThisTab = (kinds: ReadonlySet<SubjectKind>): void => {
    for (const listener of [...listeners]) callListener(() => listener(kinds));
  };
  channel?.addEventListener('message', ({ data }) => {
    if (Array.isArray(data)) notifyThisTab(new Set(data as SubjectKind[]));
  });
  return {
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    announce: (kinds) => {
      if (kinds.size === 0) return;
      channel?.postMessage([...kinds]);
      notifyThisTab(kinds);
    },
    close: () => channel?.close(),
  };
}

/**
 * If a listener throws, the error is rethrown in a microtask. The browser still reports it, but the code that has just
 * saved an answer doesn't mistake it for a failed save.
 */
function callListener(call: () => void): void {
  try {
    call();
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
  }
}
