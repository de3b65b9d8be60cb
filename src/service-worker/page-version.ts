/**
 * Many hosts rewrite HTML on its way, by minifying it or adding a script, so a page cannot be checked by its hash. It
 * belongs to this version if it names this version's start script, whose name is a hash of the whole app.
 */
declare const self: ServiceWorkerGlobalScope & { readonly __START_SCRIPT: string };

/** Returns the response, or rejects if it is a page of another version. */
export async function ofThisVersion(request: Request, response: Response): Promise<Response> {
  if (!request.url.endsWith('.html') || !response.ok) return response;
  if ((await response.clone().text()).includes(self.__START_SCRIPT)) return response;
  throw new Error(`${request.url} belongs to another version`);
}
