/** Helpers shared by the screens' models. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { useServices, type Services } from '#device/services/services.ts';

/** Creates a model's state signal, and a function that merges changes into it. */
export function createModelState<State extends object>(initial: State) {
  const state = signal(initial);
  const set = (change: Partial<State>): void => {
    state.value = { ...state.value, ...change };
  };
  return { state, set };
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
