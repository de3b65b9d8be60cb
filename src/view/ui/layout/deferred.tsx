import type { ComponentChildren, ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { loadAllStyles } from '#view/ui/styles/stylesheets.ts';

interface DeferredProps<Props> {
  /** Called at most once, so passing a different function later has no effect. */
  readonly load: () => Promise<ComponentType<Props>>;
  /** The props to pass to the loaded component. */
  readonly props: Props;
  /** The placeholder that's shown until the code has loaded. */
  readonly children?: ComponentChildren;
  /** Shown if the code can't be loaded, which is expected for the chunks that are downloaded last. */
  readonly ifMissing?: ComponentChildren;
}

/** Maps each `load` function to its preloaded component. */
const preloadedComponents = new WeakMap<object, unknown>();

/** Preloads a component, so that a `Deferred` with the same `load` function shows it on its first render. */
export async function preloadComponent<Props>(load: DeferredProps<Props>['load']): Promise<ComponentType<Props>> {
  const component = await load();
  preloadedComponents.set(load, component);
  return component;
}

/**
 * Lazy-loads a component's code and styles when it's first rendered. Use it for components that few visits need, or
 * that the first paint can do without.
 */
export function Deferred<Props extends object>({ load, props, children, ifMissing = children }: DeferredProps<Props>) {
  const [Component, setComponent] = useState(() => preloadedComponents.get(load) as ComponentType<Props> | undefined);
  const [hasFailed, setHasFailed] = useState(false);
  useEffect(() => {
    if (Component) return;
    load().then(
      async (component) => {
        // Only request the styles now, or they'd be parsed while the first card is being painted.
        await loadAllStyles();
        setComponent(() => component);
      },
      () => setHasFailed(true),
    );
  }, []);
  return Component ? <Component {...props} /> : <>{hasFailed ? ifMissing : children}</>;
}
