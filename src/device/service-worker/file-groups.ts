/** Which of the listed files are not downloaded at the install. The build measures the site by the same rules. */

export const isFallbackScript = (url: string): boolean => url.endsWith('fallbacks.js');

/** Recorded runs, deeper sections, the design models, sync and the fallbacks for old browsers wait for an idle device. */
export const isOptionalFile = (url: string): boolean =>
  /content\/optional\/|assets\/(design-(engine|patterns|databases)|hash-ring|qr-scanner|sync-worker)-/.test(url) ||
  isFallbackScript(url);

/**
 * The setting of formulas, its font and the reader of Anki packages are downloaded when a learner first needs them, and kept from
 * then on. Returns the name of such a file without its hash, which is the same in every version.
 */
export const getOnDemandFileName = (url: string): string | undefined =>
  /assets\/((?:formulas|stix-two-math|package-worker|sqlite3)[\w-]*?)-[\w-]{8}\.(js|wasm|woff2)$/
    .exec(url)
    ?.slice(1)
    .join('.');
