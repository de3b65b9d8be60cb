/**
 * Records the global variables, the environment variables and the methods of global classes, and returns a function
 * that restores them. That function returns true if a global variable was added in the meantime.
 */
export function snapshotGlobals(): () => boolean {
  const originalNames = new Set(listPropertyNames(globalThis));
  const functions = [...originalNames].flatMap((name) => {
    const value: unknown = Reflect.get(globalThis, name);
    return typeof value === 'function' ? [{ name, value }] : [];
  });
  const prototypes = functions.map(({ value }): unknown => value.prototype);
  const restorers = [globalThis, process.env, globalThis.navigator, globalThis.document, ...prototypes]
    .filter((owner): owner is object => typeof owner === 'object' && owner !== null)
    .map(snapshotProperties);
  return () => {
    const hasNewGlobal = listPropertyNames(globalThis).some((name) => !originalNames.has(name));
    for (const restore of restorers) restore();
    // DOM globals have setters, so assigning to one doesn't change its descriptor, and the loop above misses it.
    for (const { name, value } of functions) {
      if (Reflect.get(globalThis, name) !== value) Reflect.set(globalThis, name, value);
    }
    return hasNewGlobal;
  };
}

function snapshotProperties(owner: object): () => void {
  const originalDescriptors = new Map(
    listPropertyNames(owner).map((name) => [name, Object.getOwnPropertyDescriptor(owner, name)!]),
  );
  return () => {
    for (const name of listPropertyNames(owner)) {
      if (!originalDescriptors.has(name)) Reflect.deleteProperty(owner, name);
    }
    for (const [name, original] of originalDescriptors) {
      const current = Object.getOwnPropertyDescriptor(owner, name);
      const isSame = current !== undefined && Object.is(current.value, original.value) && current.get === original.get;
      if (!isSame) Reflect.defineProperty(owner, name, original);
    }
  };
}

/** Skips names that start with `__`, which Vitest and other packages use for their own state. */
const listPropertyNames = (owner: object): string[] =>
  Object.getOwnPropertyNames(owner).filter((name) => !name.startsWith('__'));
