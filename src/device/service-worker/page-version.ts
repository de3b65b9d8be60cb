/**
 * Many hosts rewrite HTML on its way, by minifying it or adding a script, so a page cannot be checked by its hash. It
 * belongs to this version if it names this version's start script, whose name is a hash of the whole app.
 */
declare const self: ServiceWorkerGlobalScope & { readonly __START_SCRIPT: string };

/** Whether a page, or the address of the script that started it, belongs to this version. */
export const referencesThisVersion = (text: string): boolean => text.includes(self.__START_SCRIPT);

/** Returns the response, or rejects if it is a page of another version. */
export async function requireThisVersion(request: Request, response: Response): Promise<Response> {
  if (!request.url.endsWith('.html') || !response.ok) return response;
  if (referencesThisVersion(await response.clone().text())) return response;
  throw new Error(`${request.url} belongs to another version`);
}

/**
 * Makes a page wait for `boot.js`, which applies the learner's settings. On the network that would delay the first
 * paint by a round trip, but from the device it costs next to nothing, and the page never flashes in the wrong theme.
 */
export async function makeBootScriptBlocking(request: Request, response: Response): Promise<Response> {
  if (!request.url.endsWith('.html') || !response.ok) return response;
  const html = (await response.text()).replace(/<script\b[^>]*boot\.js[^>]*>/, (tag) =>
    tag.replace(/\sasync(="\w*")?/, ''),
  );
  const headers = new Headers(response.headers);
  for (const name of ['content-length', 'content-encoding']) headers.delete(name);
  return new Response(html, { headers });
}
