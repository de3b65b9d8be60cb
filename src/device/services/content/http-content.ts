import { ContentUnavailable, createContentService, type ContentService } from './content-service.ts';

export interface ContentOrigin {
  /** For each file name, the hash in its path. The build provides this as `virtual:content`. */
  readonly files: Readonly<Record<string, string>>;
  /** The path the app is served from, ending in a slash. */
  readonly base: string;
  readonly fetch: (url: string) => Promise<Response>;
}

/** Where a compiled file is served, relative to the base path. */
export const contentPath = (name: string, hash: string | undefined): string => `content/${name}-${hash}.json`;

/** Requests each file only once. If a file could not be loaded, the next call requests it again. */
export function createHttpContentService({ files, base, fetch }: ContentOrigin): ContentService {
  const requested = new Map<string, Promise<unknown>>();
  const read = (name: string): Promise<unknown> => {
    const known = requested.get(name);
    if (known !== undefined) return known;
    const file = fetchJson(base + contentPath(name, files[name]), fetch);
    requested.set(name, file);
    file.catch(() => requested.delete(name));
    return file;
  };
  return createContentService(new Set(Object.keys(files)), read);
}

async function fetchJson(url: string, fetch: ContentOrigin['fetch']): Promise<unknown> {
  try {
    const response = await fetch(url);
    if (response.ok) return await response.json();
  } catch {
    // There is no network, or the response is not JSON. In both cases the file is unavailable, as the error below says.
  }
  throw new ContentUnavailable(url);
}
