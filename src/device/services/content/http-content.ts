import { ContentUnavailable, createContentService, type ContentService } from './content-service.ts';

export interface HttpContentOptions {
  /** Maps each file's name to the hash in its path. The build provides this as `virtual:content`. */
  readonly files: Readonly<Record<string, string>>;
  /** The path the app is served from, ending in a slash. */
  readonly base: string;
  readonly fetch: (url: string) => Promise<Response>;
}

/** Returns a compiled file's path, relative to the base path. An unknown file has no hash, so its path won't exist. */
export const contentPath = (name: string, hash: string | undefined): string => `content/${name}-${hash}.json`;

/** Fetches each file only once. If a file fails to load, the next call retries it. */
export function createHttpContentService({
  files: hashesByName,
  base: basePath,
  fetch,
}: HttpContentOptions): ContentService {
  const requestsByName = new Map<string, Promise<unknown>>();
  const read = (name: string): Promise<unknown> => {
    const cachedRequest = requestsByName.get(name);
    if (cachedRequest !== undefined) return cachedRequest;
    const request = fetchJson(basePath + contentPath(name, hashesByName[name]), fetch);
    requestsByName.set(name, request);
    request.catch(() => requestsByName.delete(name));
    return request;
  };
  return createContentService(new Set(Object.keys(hashesByName)), read);
}

async function fetchJson(url: string, fetch: HttpContentOptions['fetch']): Promise<unknown> {
  try {
    const response = await fetch(url);
    if (response.ok) return await response.json();
  } catch {
    // The network is down or the response isn't JSON. Either way, we throw `ContentUnavailable` below.
  }
  throw new ContentUnavailable(url);
}
