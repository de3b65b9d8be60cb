/** The path as the routes know it: without query and `index.html`, with a trailing slash. */
export const toCanonicalPath = (path: string): string =>
  path.replace(/[?#].*$/, '').replace(/(\/+index\.html)?\/*$/, '/');
