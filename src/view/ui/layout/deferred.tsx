import type { ComponentChildren, ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { loadAllStyles } from '#view/ui/styles/stylesheets.ts';

interface DeferredProps<Props> {
  /** Called only once, so passing a different function later has no effect. */
  readonly load: () => Promise<ComponentType<Props>>;
  readonly props: Props;
  /** Shown until the code has been loaded. */
  readonly children?: ComponentChildren;
  /** Shown if the code cannot be loaded, which is to be expected of the parts that are downloaded last. */
  readonly ifMissing?: ComponentChildren;
}

const loadedBy = new WeakMap<object, unknown>();

/** Loads a component ahead, so that a `Deferred` with the same function shows it in its first render. */
export async function preloadComponent<Props>(load: DeferredProps<Props>['load']): Promise<ComponentType<Props>> {
  const loaded = await load();
  loadedBy.set(load, loaded);
  return loaded;
}

/**
 * Loads the code and the styles of a component only when it is first shown. This is for components that few visits need, or that the
 * first paint can do without.
 */
export function Deferred<Props extends object>({ load, props, children, ifMissing = children }: DeferredProps<Props>) {
  const [Component, setComponent] = useState(() => loadedBy.get(load) as ComponentType<Props> | undefined);
  const [isMissing, setMissing] = useState(false);
  useEffect(() => {
    if (Component) return;
    load().then(
      async (loaded) => {
        // Requested together with the code, the styles would be parsed while the first card is painted.
        await loadAllStyles();
        setComponent(() => loaded);
      },
      () => setMissing(true),
    );
  }, []);
  return Component ? <Component {...props} /> : <>{isMissing ? ifMissing : children}</>;
}
