type Method = (...parameters: never[]) => Promise<unknown>;

/**
 * A service that is seldom needed, so its code is loaded at the first call. Every member has to be a function that
 * returns a promise.
 */
export function createLazyService<Service extends { readonly [Name in keyof Service]: Method }>(
  load: () => Promise<Service>,
): Service {
  return new Proxy({} as Service, {
    get:
      (_nothing, name) =>
      async (...parameters: never[]) =>
        (await load())[name as keyof Service](...parameters),
  });
}
