import { signal } from '@preact/signals';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { Result } from '#base/result.ts';
import type { SubjectKind } from '#study/progress/projections/rows.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { useServices, type Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { createProgressReader } from './progress-reader.ts';

interface ProgressOptions {
  /** The kinds of row that `read` depends on. By default, every change to the log causes a reread. */
  readonly kinds?: readonly SubjectKind[];
  /** What is being read, such as a card's ID. If it changes, the old value is dropped in the same render. */
  readonly subject?: unknown;
  /** Anything else that causes a reread when it changes. The old value stays on screen in the meantime. */
  readonly rereadOn?: readonly unknown[];
}

interface ProgressState<Value> {
  /** From the last read that succeeded. */
  readonly value: Value | undefined;
  /** Why the latest read failed. A missing course file isn't reported, because a retry is unlikely to help. */
  readonly error: StorageError | null;
  /** Whether any read has finished, even one that failed. */
  readonly isLoaded: boolean;
}

/**
 * Reads the learner's progress once the component has mounted, and keeps it up to date. `read` may resolve to `null`
 * if there's nothing to read, which keeps the last value.
 */
export function useProgress<Value>(
  read: (services: Services) => Promise<Result<Value, StorageError> | null>,
  { kinds, subject, rereadOn = [] }: ProgressOptions = {},
) {
  const services = useServices();
  const readRef = useRef(read);
  readRef.current = read;
  const { state, watch, reload } = useMemo(() => {
    const shown = signal<ProgressState<Value>>({ value: undefined, error: null, isLoaded: false });
    const reader = createProgressReader(services.progress, {
      kinds,
      read: () => readRef.current(services).catch(nullIfUnavailable),
      show: (result) => {
        shown.value = result?.ok
          ? { value: result.value, error: null, isLoaded: true }
          : { value: shown.value.value, error: result?.error ?? null, isLoaded: true };
      },
    });
    return { state: shown, ...reader };
  }, [subject]);
  // A layout effect starts reading the log straight away, whereas an ordinary effect would wait for the next paint.
  useLayoutEffect(watch, [watch, ...rereadOn]);
  return { ...state.value, retry: () => void reload() };
}
