import { asyncComputed, signal, untracked } from '@preact/signals';
import type { SubjectKind } from '#study/progress/projections/rows.ts';
import { onReturnOrDayChange } from '#device/services/browser/return-or-day-change.ts';
import type { Services } from '#device/services/services.ts';

interface ReaderOptions<Value> {
  /** The kinds of row that `read` depends on. By default, every change to the log causes a reread. */
  readonly kinds?: readonly SubjectKind[] | undefined;
  /** Also runs when the learner returns to the app or the study day changes, so it must read the clock each time. */
  readonly read: () => Promise<Value>;
  /** Receives a read's result, unless a newer read has started or the reader has stopped watching. */
  readonly show: (value: Value) => void;
}

/** Keeps a screen's model up to date with the log. A component that only reads uses `useProgress` instead. */
export function createProgressReader<Value>(
  progress: Services['progress'],
  { kinds, read, show }: ReaderOptions<Value>,
) {
  /** Replacing this cancels the read in flight, and starts another unless it's `null`. */
  const request = signal<symbol | null>(null);
  // The result is boxed, so that `show` also receives a value that equals the previous one.
  const latest = asyncComputed(() => request.value && untracked(read).then((value) => ({ value })));
  latest.subscribe((box) => box && show(box.value));

  /** Reads again, and resolves once that read or a newer one has been shown. */
  const reload = async (): Promise<void> => {
    request.value = Symbol();
    do await latest.settlement;
    while (latest.pending.peek());
    if (latest.failed.peek()) throw latest.error.peek();
  };

  /** Reads now, and whenever the result may have changed. Returns a function that stops watching. */
  const watch = (): (() => void) => {
    void reload();
    const stopWatchingTime = onReturnOrDayChange(() => void reload());
    const stopWatchingLog = progress.subscribe((changedKinds) => {
      if (kinds === undefined || kinds.some((kind) => changedKinds.has(kind))) void reload();
    });
    return () => {
      stopWatchingTime();
      stopWatchingLog();
      request.value = null;
    };
  };

  return { reload, watch };
}
