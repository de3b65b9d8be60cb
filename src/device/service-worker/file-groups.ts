/**
 * Defines which files in the manifest aren't downloaded during the install. The build uses the same rules to measure
 * the site's size.
 */

export const isFallbackScript = (url: string): boolean => url.endsWith('fallbacks.js');

/** These wait until a page is idle: recorded runs, deeper sections, design models, sync and the polyfills. */
export const isOptionalFile = (url: string): boolean =>
  /content\/optional\/|assets\/(design-(engine|patterns|databases)|hash-ring|qr-scanner|sync-worker)-/.test(url) ||
  isFallbackScript(url);

/**
 * The formula typesetter, its font and the Anki package parser are downloaded when a learner first needs them, and stay
 * cached from then on. For one of these files, returns its name without the hash, which is the same in every version:
 * `assets/formulas-AbCd1234.js` becomes `formulas.js`. Returns `undefined` for any other file.
 */
export const getOnDemandFileName = (url: string): string | undefined =>
  /assets\/((?:formulas|stix-two-math|package-worker|sqlite3)[\w-]*?)-[\w-]{8}\.(js|wasm|woff2)$/
    .exec(url)
    ?.slice(1)
    .join('.');
