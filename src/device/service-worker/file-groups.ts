/**
 * Defines which files in the manifest aren't downloaded during the first install. The build uses the same rules to
 * measure the site's size.
 */

export const isFallbackScript = (url: string): boolean => url.endsWith('fallbacks.js');

/** Files in these groups wait until a page is idle. */
const optionalGroups = [
  // Recorded runs, deeper sections, outages and the design tool's text.
  /content\/optional\//,
  // Design models, sync and the polyfills.
  /assets\/(design-(engine|patterns|databases)|hash-ring|qr-scanner|sync-worker)-|fallbacks\.js/,
];

/** Files in these groups are downloaded when a learner first needs them, and stay cached from then on. */
const onDemandGroups = [
  // The formula typesetter and its font.
  /assets\/(formulas|stix-two-math)-/,
  // The Anki package parser.
  /assets\/(package-worker|sqlite3)-/,
];

export const isOptionalFile = (url: string): boolean => optionalGroups.some((group) => group.test(url));

export const isOnDemandFile = (url: string): boolean => onDemandGroups.some((group) => group.test(url));

/**
 * Whether this version's file at `url` may be needed for something that worked with the files at `cachedUrls`. Versions
 * rename, split and merge their files, so any file in a group stands for the whole group. A file that isn't in any of
 * this version's groups could belong to any of them.
 */
export const isInCachedGroup = (url: string, cachedUrls: readonly string[]): boolean =>
  cachedUrls.map(findGroup).some((group) => group === undefined || group === findGroup(url));

/**
 * Returns a filter for this version's files that the device had in an earlier version. If one of the cached files has
 * no namesake in `currentUrls`, any file in its group may have replaced it.
 */
export function createSuccessorFilter(
  cachedUrls: readonly string[],
  currentUrls: readonly string[],
): (url: string) => boolean {
  const cachedNames = new Set(cachedUrls.map(removeHash));
  const currentNames = new Set(currentUrls.map(removeHash));
  const renamedUrls = cachedUrls.filter((url) => !currentNames.has(removeHash(url)));
  return (url) => cachedNames.has(removeHash(url)) || isInCachedGroup(url, renamedUrls);
}

/** A file's hash is at the end of its name, or else in the query of its cache key. */
const removeHash = (url: string): string => url.replace(/-[\w-]{8}(?=\.\w+$)|\?.*/, '');

const findGroup = (url: string): RegExp | undefined =>
  [...optionalGroups, ...onDemandGroups].find((group) => group.test(url));
