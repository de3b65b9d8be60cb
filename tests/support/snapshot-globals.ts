/**
 * Notes the global variables, the environment variables and the methods of the global classes, and returns a function
 * that puts them back as they are now. That function returns whether a global variable had been added.
 */
export function snapshotGlobals(): () => boolean {
  const names = new Set(namesOf(globalThis));
  const functions = [...names].flatMap((name) => {
    const value: unknown = Reflect.get(globalThis, name);
    return typeof value === 'function' ? [{ name, value }] : [];
  });
  const prototypes = functions.map(({ value }): unknown => value.prototype);
  const restorers = [globalThis, process.env, globalThis.navigator, globalThis.document, ...prototypes]
    .filter((owner): owner is object => typeof owner === 'object' && owner !== null)
    .map(rememberProperties);
  return () => {
    const hasAdded = namesOf(globalThis).some((name) => !names.has(name));
    for (const restore of restorers) restore();
    // A page's globals have setters, so an assignment to one of them leaves its descriptor as it was.
    for (const { name, value } of functions) {
      if (Reflect.get(globalThis, name) !== value) Reflect.set(globalThis, name, value);
    }
    return hasAdded;
  };
}

function rememberProperties(owner: object): () => void {
  const before = new Map(namesOf(owner).map((name) => [name, Object.getOwnPropertyDescriptor(owner, name)!]));
  return () => {
    for (const name of namesOf(owner)) if (!before.has(name)) Reflect.deleteProperty(owner, name);
    for (const [name, then] of before) {
      const now = Object.getOwnPropertyDescriptor(owner, name);
      const isSame = now !== undefined && Object.is(now.value, then.value) && now.get === then.get;
      if (!isSame) Reflect.defineProperty(owner, name, then);
    }
  };
}

/** Leaves out the names under which Vitest and other packages keep their own state. */
const namesOf = (owner: object): string[] => Object.getOwnPropertyNames(owner).filter((name) => !name.startsWith('__'));
