/**
 * Many hosts rewrite HTML in transit, by minifying it or injecting a script, so a page can't be verified by its hash.
 * Instead, a page belongs to this version if it references this version's start script, whose name is a hash of the
 * whole app.
 */
declare const self: ServiceWorkerGlobalScope & { readonly __START_SCRIPT: string };

/** Whether a page's HTML, or the URL of its start script, belongs to this version. */
export const referencesThisVersion = (text: string): boolean => text.includes(self.__START_SCRIPT);

/** Returns the response, or rejects if it's an HTML page from another version. */
export async function requireThisVersion(request: Request, response: Response): Promise<Response> {
  if (!request.url.endsWith('.html') || !response.ok) return response;
  if (referencesThisVersion(await response.clone().text())) return response;
  throw new Error(`${request.url} belongs to another version`);
}

/**
 * Removes `async` from the script tag for `boot.js`, which applies the learner's settings. Over the network, a blocking
 * script would delay the first paint by a round trip. From the cache it costs almost nothing, and the page never
 * flashes in the wrong theme.
 */
export async function makeBootScriptBlocking(request: Request, response: Response): Promise<Response> {
  if (!request.url.endsWith('.html') || !response.ok) return response;
  const html = (await response.text()).replace(/<script\b[^>]*boot\.js[^>]*>/, (tag) =>
    tag.replace(/\sasync(="\w*")?/, ''),
  );
  const headers = new Headers(response.headers);
  // These headers describe the original body, so they no longer apply.
  for (const name of ['content-length', 'content-encoding']) headers.delete(name);
  return new Response(html, { headers });
}
