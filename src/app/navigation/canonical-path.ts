/**
 * Normalises a path for route matching: removes the query, fragment and `index.html`, and adds a trailing slash. For
 * example, `/learn/index.html?a=1` becomes `/learn/`.
 */
export const toCanonicalPath = (path: string): string =>
  path.replace(/[?#].*$/, '').replace(/(\/+index\.html)?\/*$/, '/');
