/** The oldest browsers in which Quorum works, and what they lack according to MDN's compatibility data. */
import { createRequire } from 'node:module';
import type { CompatData, Identifier } from '@mdn/browser-compat-data/types';

/** `public/boot.js` and the README name the same versions. */
export const oldestBrowsers = { safari: 15.4, safari_ios: 15.4, chrome: 108, firefox: 121 } as const;

/** The bundler rewrites newer syntax, CSS nesting and `light-dark()` for these. */
export const buildTargets = Object.entries(oldestBrowsers).map(
  ([name, version]) => `${name.replace('safari_', '')}${version}`,
);

/** What `src/device/fallbacks` supplies, by its name in a finding, with the expression that is missing in an old browser. */
export const polyfilledFeatures: Readonly<Record<string, string>> = {
  toReversed: '[].toReversed',
  toSorted: '[].toSorted',
  toSpliced: '[].toSpliced',
  with: '[].with',
  CompressionStream: 'self.CompressionStream',
  DecompressionStream: 'self.DecompressionStream',
};

let data: CompatData | undefined;
/** The data is large, so only a build loads it. */
export const loadCompatData = (): CompatData =>
  (data ??= createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData);

/** A feature by its place in the data, such as `css.properties.overflow.clip`, or `undefined` if there is none. */
export const findCompatFeature = (...path: readonly string[]): Identifier | undefined =>
  path.reduce<Identifier | undefined>(
    (parent, name) => (parent && Object.hasOwn(parent, name) ? parent[name] : undefined),
    loadCompatData() as unknown as Identifier,
  );

/**
 * The first of the oldest browsers that lacks a feature, as in "Safari 15.4", or `undefined` if all have it. In CSS, the
 * bundler adds vendor prefixes, so a prefixed form counts there.
 */
export function findUnsupportedBrowser(
  feature: Identifier | undefined,
  language: 'css' | 'script',
): string | undefined {
  const { __compat: compat } = feature ?? {};
  if (!compat) return undefined;
  for (const [browser, oldest] of Object.entries(oldestBrowsers)) {
    const name = browser as keyof typeof oldestBrowsers;
    const hasIt = [compat.support[name] ?? []]
      .flat()
      .some(
        ({ version_added: added, version_removed: removed, flags, prefix, alternative_name: alias }) =>
          typeof added === 'string' &&
          Number(added.replace('≤', '')) <= oldest &&
          (removed === undefined || Number(removed) > oldest) &&
          flags === undefined &&
          (language === 'css' || (prefix ?? alias) === undefined),
      );
    if (!hasIt) return `${loadCompatData().browsers[name].name} ${oldest}`;
  }
  return undefined;
}

/** A use of something that one of the oldest browsers lacks. */
export interface CompatIssue {
  readonly file: string;
  readonly feature: string;
  readonly browser: string;
  readonly advice: string;
}
