/** The oldest browsers that Quorum supports, and the features they lack according to MDN's compatibility data. */
import { createRequire } from 'node:module';
import type { CompatData, Identifier } from '@mdn/browser-compat-data/types';

/** Keep these versions in sync with `public/boot.js` and the README. */
export const oldestBrowsers = { safari: 15.4, safari_ios: 15.4, chrome: 108, firefox: 121 } as const;

/**
 * Bundler targets, such as `safari15.4` and `ios15.4`. The bundler transpiles newer syntax, CSS nesting and
 * `light-dark()` for them.
 */
export const buildTargets = Object.entries(oldestBrowsers).map(
  ([name, version]) => `${name.replace('safari_', '')}${version}`,
);

/**
 * The features that `src/device/fallbacks` polyfills. Each key is the feature's name in a `CompatIssue`, and its value
 * is an expression that's `undefined` in a browser without the feature.
 */
export const polyfilledFeatures: Readonly<Record<string, string>> = {
  toReversed: '[].toReversed',
  toSorted: '[].toSorted',
  toSpliced: '[].toSpliced',
  with: '[].with',
  CompressionStream: 'self.CompressionStream',
  DecompressionStream: 'self.DecompressionStream',
};

let cachedCompatData: CompatData | undefined;
/** The data is large, so it's loaded lazily, and only during a build. */
export const loadCompatData = (): CompatData =>
  (cachedCompatData ??= createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData);

/** Looks up a feature by its path in the compatibility data, such as `css.properties.overflow.clip`. */
export const findCompatFeature = (...path: readonly string[]): Identifier | undefined =>
  path.reduce<Identifier | undefined>(
    (parent, name) => (parent && Object.hasOwn(parent, name) ? parent[name] : undefined),
    loadCompatData() as unknown as Identifier,
  );

/**
 * Returns the first of our oldest browsers that lacks the feature, such as "Safari 15.4". Returns `undefined` if they
 * all support it, or if MDN has no data on it. For CSS, support under a prefix or another name counts, because the
 * bundler adds vendor prefixes.
 */
export function findUnsupportedBrowser(
  feature: Identifier | undefined,
  language: 'css' | 'script',
): string | undefined {
  const { __compat: compat } = feature ?? {};
  if (!compat) return undefined;
  for (const [browser, oldestVersion] of Object.entries(oldestBrowsers)) {
    const name = browser as keyof typeof oldestBrowsers;
    // MDN has one or more support ranges per browser. We need one that covers our oldest version without a flag. A
    // version such as "≤15" means "15 or earlier", and `version_added` is `false` if there's no support.
    const isSupported = [compat.support[name] ?? []]
      .flat()
      .some(
        ({ version_added: addedVersion, version_removed: removedVersion, flags, prefix, alternative_name: alias }) =>
          typeof addedVersion === 'string' &&
          Number(addedVersion.replace('≤', '')) <= oldestVersion &&
          (removedVersion === undefined || Number(removedVersion) > oldestVersion) &&
          flags === undefined &&
          (language === 'css' || (prefix ?? alias) === undefined),
      );
    if (!isSupported) return `${loadCompatData().browsers[name].name} ${oldestVersion}`;
  }
  return undefined;
}

/** A use of a feature that at least one of our oldest browsers lacks. */
export interface CompatIssue {
  readonly file: string;
  readonly feature: string;
  readonly browser: string;
  readonly advice: string;
}
