type AsyncMethod = (...parameters: never[]) => Promise<unknown>;

/**
 * Wraps a rarely used service so that its code is only loaded on the first call. Every member has to be a function that
 * returns a promise. If the code can't be loaded, a call resolves with what `onLoadError` returns, or rejects without it.
 */
export function createLazyService<Service extends { readonly [Name in keyof Service]: AsyncMethod }>(
  load: () => Promise<Service>,
  onLoadError?: (error: unknown) => Awaited<ReturnType<Service[keyof Service]>>,
): Service {
  return new Proxy({} as Service, {
    get:
      (_target, name) =>
      (...parameters: never[]) =>
        load().then((service) => service[name as keyof Service](...parameters), onLoadError),
  });
}
