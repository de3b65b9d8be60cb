/** What the models of the screens have in common. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import type { SubjectKind } from '#study/progress/projections/rows.ts';
import { onReturnOrDayChange } from '#device/services/device/return-or-day-change.ts';
import { useServices, type Services } from '#device/services/services.ts';

/** Creates the signal of a model, and a function that replaces some of its fields. */
export function createModelState<State extends object>(initial: State) {
  const state = signal(initial);
  const set = (change: Partial<State>): void => {
    state.value = { ...state.value, ...change };
  };
  return { state, set };
}

/**
 * Loads, and loads again after each change of the log, or only after those that concern one of `kinds`. It also loads
 * again when the learner returns to the app and when the study day changes, so `load` must read the clock anew and
 * leave alone what the learner is typing. Returns a function that stops this.
 */
export function loadAndWatch(
  progress: Services['progress'],
  load: () => Promise<void>,
  kinds?: readonly SubjectKind[],
): () => void {
  void load();
  const stopTime = onReturnOrDayChange(() => void load());
  const stopLog = progress.subscribe((changed) => {
    if (kinds === undefined || kinds.some((kind) => changed.has(kind))) void load();
  });
  return () => {
    stopTime();
    stopLog();
  };
}

/** A load that began earlier but ends later has older data, so it asks `isLatest` before it shows anything. */
export function createLatestLoader(load: (isLatest: () => boolean) => Promise<void>): () => Promise<void> {
  let loads = 0;
  return () => {
    const turn = ++loads;
    return load(() => turn === loads);
  };
}

/** Creates the model of a screen, and lets it watch the log for as long as the screen is open. */
export function useScreenModel<Model extends { readonly watch: () => () => void }>(
  create: (services: Services) => Model,
): Model {
  const services = useServices();
  const model = useMemo(() => create(services), []);
  // An ordinary effect would only begin to read the log after the next paint.
  useLayoutEffect(() => model.watch(), []);
  return model;
}
