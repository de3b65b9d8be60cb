/** Helpers shared by the screens' models. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import type { SubjectKind } from '#study/progress/projections/rows.ts';
import { onReturnOrDayChange } from '#device/services/browser/return-or-day-change.ts';
import { useServices, type Services } from '#device/services/services.ts';

/** Creates a model's state signal, and a function that merges changes into it. */
export function createModelState<State extends object>(initial: State) {
  const state = signal(initial);
  const set = (change: Partial<State>): void => {
    state.value = { ...state.value, ...change };
  };
  return { state, set };
}

/**
 * Calls `load` now and after every change to the log (or, if `kinds` is given, to those kinds of row). Returns a
 * function that stops watching.
 *
 * `load` also runs when the learner returns to the app and when the study day changes, so it must read the clock each
 * time, and mustn't overwrite what the learner is typing.
 */
export function loadAndWatch(
  progress: Services['progress'],
  load: () => Promise<void>,
  kinds?: readonly SubjectKind[],
): () => void {
  void load();
  const stopWatchingTime = onReturnOrDayChange(() => void load());
  const stopWatchingLog = progress.subscribe((changedKinds) => {
    if (kinds === undefined || kinds.some((kind) => changedKinds.has(kind))) void load();
  });
  return () => {
    stopWatchingTime();
    stopWatchingLog();
  };
}

/**
 * Wraps `load` to guard against overlapping calls. `isLatest` becomes false once a newer call has started, so `load`
 * should check it before showing data that may be stale.
 */
export function createLatestLoader(load: (isLatest: () => boolean) => Promise<void>): () => Promise<void> {
  let latestLoadId = 0;
  return () => {
    const loadId = ++latestLoadId;
    return load(() => loadId === latestLoadId);
  };
}

/** Creates a screen's model once, on mount, and has it watch the log until the component unmounts. */
export function useScreenModel<Model extends { readonly watch: () => () => void }>(
  create: (services: Services) => Model,
): Model {
  const services = useServices();
  const model = useMemo(() => create(services), []);
  // A layout effect starts reading the log straight away, whereas an ordinary effect would wait for the next paint.
  useLayoutEffect(() => model.watch(), []);
  return model;
}
