import type { SubjectKind } from '#study/progress/projections/rows.ts';

/** The part of `BroadcastChannel` that we use to tell other tabs about changes. */
export interface ChangeChannel {
  postMessage(message: unknown): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
  close(): void;
}

type Listener = (kinds: ReadonlySet<SubjectKind>) => void;

export interface ChangeNotifier {
  readonly subscribe: (listener: Listener) => () => void;
  /** Calls the listeners in this tab and in all others. */
  readonly announce: (kinds: ReadonlySet<SubjectKind>) => void;
  readonly close: () => void;
}

export function createChangeNotifier(channel?: ChangeChannel): ChangeNotifier {
  const listeners = new Set<Listener>();
  const tellThisTab = (kinds: ReadonlySet<SubjectKind>): void => {
    for (const listener of [...listeners]) callListener(() => listener(kinds));
  };
  channel?.addEventListener('message', ({ data }) => {
    if (Array.isArray(data)) tellThisTab(new Set(data as SubjectKind[]));
  });
  return {
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    announce: (kinds) => {
      if (kinds.size === 0) return;
      channel?.postMessage([...kinds]);
      tellThisTab(kinds);
    },
    close: () => channel?.close(),
  };
}

/**
 * If a listener throws, its error is thrown again a moment later. The browser then still reports it, but the code that
 * has just saved an answer does not mistake it for a failure to save.
 */
function callListener(run: () => void): void {
  try {
    run();
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
  }
}
