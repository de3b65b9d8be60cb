type AsyncMethod = (...parameters: never[]) => Promise<unknown>;

/**
 * Wraps a rarely used service so that its code is only loaded on the first call. Every member has to be a function that
 * returns a promise.
 */
export function createLazyService<Service extends { readonly [Name in keyof Service]: AsyncMethod }>(
  load: () => Promise<Service>,
): Service {
  return new Proxy({} as Service, {
    get:
      (_target, name) =>
      async (...parameters: never[]) =>
        (await load())[name as keyof Service](...parameters),
  });
}
