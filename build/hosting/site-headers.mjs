/**
 * The headers that every file of the site should be sent with. The policy must not limit `connect-src`: a worker obeys
 * the header of its own file, and could then not reach the storage that a learner has chosen for sync.
 */
export const siteHeaders = {
  // Browsers ignore `frame-ancestors` in the pages' own policy, and obey it only in a header.
  'Content-Security-Policy': "frame-ancestors 'none'",
  'X-Content-Type-Options': 'nosniff',
};

/**
 * The same headers as a `_headers` file, which Netlify and Cloudflare read.
 * @param {string} base
 */
export const formatHeadersFile = (base) =>
  [`${base}*`, ...Object.entries(siteHeaders).map(([name, value]) => `  ${name}: ${value}`), ''].join('\n');
