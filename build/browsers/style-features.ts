/** Finds the CSS properties, values, units, selectors, at-rules and media conditions that our oldest browsers lack. */
import type { Identifier } from '@mdn/browser-compat-data/types';
import { parse, type Declaration, type Node } from 'postcss';
import { findCompatFeature, findUnsupportedBrowser, type CompatIssue } from './oldest-browsers.ts';

/** The bundler transpiles these features for older browsers. */
const TRANSPILED_FEATURES = /^(light-dark\(\)|print-color-adjust: exact)$/;
/** MDN lists the version in which these properties reached every layout mode, but they've always worked in grids. */
const GRID_ALIGNMENT_PROPERTIES = /^(align|justify|place)-(content|items|self)/;

/** A browser that ignores these features shows the same page with less polish. Entries are matched as prefixes. */
const harmless = [
  '@container',
  '@media (forced-colors)',
  '@page',
  '::marker',
  '::selection',
  'accent-color',
  'break-',
  'contain',
  'content-visibility',
  'cursor',
  'field-sizing',
  'forced-color-adjust',
  'grid-template-rows: subgrid',
  'orphans',
  'overflow-anchor',
  'overscroll-behavior',
  'resize',
  'scrollbar-',
  'text-size-adjust',
  'text-wrap',
  'user-select: all',
  'widows',
];

const isExempt = (feature: string): boolean =>
  TRANSPILED_FEATURES.test(feature) ||
  GRID_ALIGNMENT_PROPERTIES.test(feature) ||
  harmless.some((prefix) => feature.startsWith(prefix));

const DEFAULT_ADVICE =
  'Put it inside @supports, after a value that older browsers can show. If the page works without it, list it under ' +
  '`harmless` in build/browsers/style-features.ts instead.';

/** A feature's name for the report, its entry in MDN's data (if there is one), and any special advice. */
type FeatureUse = readonly [name: string, feature: Identifier | undefined, advice?: string];

const DECORATION_LINE_KEYWORDS = /\b(none|underline|overline|line-through|inherit|initial|unset|revert)\b/g;

/**
 * Value syntax that browsers added later than the property and its keywords. `key` is the syntax's name in MDN's data,
 * and `isUsedIn` tests whether a value uses it.
 */
const newerValueSyntaxes = [
  {
    property: /^text-decoration$/,
    name: 'a thickness',
    key: 'includes_thickness',
    isUsedIn: (value: string) => /(^|\s)\.?\d/.test(value),
    advice: 'Use text-decoration-line and text-decoration-thickness.',
  },
  {
    property: /^text-decoration$/,
    name: 'a colour or a style',
    key: 'includes_color-and-style',
    isUsedIn: (value: string) => /(^|\s)[a-z#]/i.test(value.replaceAll(DECORATION_LINE_KEYWORDS, '')),
    advice: 'Use text-decoration-line, text-decoration-color and text-decoration-style.',
  },
  {
    property: /^content$/,
    name: 'an alternative text',
    key: 'alt_text',
    isUsedIn: (value: string) => value.replaceAll(/"[^"]*"|'[^']*'|\([^)]*\)/g, '').includes('/'),
  },
  {
    property: /^align-(items|self)$/,
    name: 'the last baseline',
    key: 'last_baseline',
    isUsedIn: (value: string) => value.includes('last'),
  },
];

/**
 * Returns a stylesheet's unsupported features. Skips everything inside `@supports`, and declarations that have a
 * fallback.
 */
export function checkStyleCompat(file: string, css: string): CompatIssue[] {
  const issues: CompatIssue[] = [];
  parse(css).walk((node) => {
    if (isInSupports(node)) return;
    const uses: FeatureUse[] = [];
    if (node.type === 'atrule') uses.push([`@${node.name}`, findCompatFeature('css', 'at-rules', node.name)]);
    if (node.type === 'atrule' && node.name === 'media') uses.push(...findMediaQueryUses(node.params));
    if (node.type === 'rule') {
      for (const [pseudoSelector, nameWithoutColons = ''] of node.selector.matchAll(/::?([a-z][a-z-]*)/g)) {
        uses.push([pseudoSelector, findCompatFeature('css', 'selectors', nameWithoutColons)]);
      }
    }
    if (node.type === 'decl' && !hasFallback(node)) uses.push(...findDeclarationUses(node));
    const report = ([feature, compatData, advice = DEFAULT_ADVICE]: FeatureUse, language: 'css' | 'script'): void => {
      const browser = findUnsupportedBrowser(compatData, language);
      if (browser) issues.push({ file: `${file}:${node.source?.start?.line}`, feature, browser, advice });
    };
    for (const use of uses) if (!isExempt(use[0])) report(use, 'css');
    // Pass 'script' so that prefixed support doesn't count, because the bundler can't rewrite a value that has `var()`.
    if (node.type === 'decl' && !hasFallback(node)) for (const use of findValueSyntaxUses(node)) report(use, 'script');
  });
  return issues;
}

const isInSupports = (node: Node | undefined): boolean =>
  node !== undefined && (('name' in node && node.name === 'supports') || isInSupports(node.parent));

/**
 * Whether the previous declaration is a fallback for this one. A browser only uses the fallback if it can reject the
 * later value at parse time, which `var()` prevents.
 */
function hasFallback(declaration: Declaration): boolean {
  const previous = declaration.prev();
  return previous?.type === 'decl' && previous.prop === declaration.prop && !declaration.value.includes('var(');
}

function findDeclarationUses({ prop, value }: Declaration): FeatureUse[] {
  // A name that starts with a hyphen is a custom property or has a vendor prefix.
  const uses: FeatureUse[] = prop.startsWith('-') ? [] : [[prop, findCompatFeature('css', 'properties', prop)]];
  // Remove strings, custom property names and hex colours, which could be mistaken for keywords.
  const strippedValue = value.replaceAll(/"[^"]*"|'[^']*'|--[\w-]+|#\w+/g, '');
  // Each match is a function such as `calc(`, a number with a unit such as `1dvh`, or a keyword.
  for (const [, number, word = '', openParenthesis] of strippedValue.matchAll(/([\d.]*)([a-z][a-z-]*)(\(?)/g)) {
    if (openParenthesis) uses.push([`${word}()`, findFunctionFeature(word)]);
    else if (number) uses.push([word, findUnitFeature(word)]);
    else if (!prop.startsWith('-')) uses.push([`${prop}: ${word}`, findCompatFeature('css', 'properties', prop, word)]);
  }
  return uses;
}

const findValueSyntaxUses = ({ prop, value }: Declaration): FeatureUse[] =>
  newerValueSyntaxes
    .filter(({ property, isUsedIn }) => property.test(prop) && isUsedIn(value))
    .map(({ name, key, advice = DEFAULT_ADVICE }) => [
      `${prop} with ${name}`,
      findCompatFeature('css', 'properties', prop, key),
      advice,
    ]);

const MEDIA_ADVICE = 'Join conditions with “and” or a comma, and write a limit as in “max-width: 899px”.';

/**
 * The bundler transpiles `<=` and `>=`, but turns `width < 900px` into `not (min-width: 900px)`. Browsers added `not`
 * before a parenthesis at the same time as `or`, and older ones drop the whole rule.
 */
function findMediaQueryUses(conditions: string): FeatureUse[] {
  const uses = [...conditions.matchAll(/\(\s*(?:min-|max-)?([a-z][a-z-]*)/g)].map(([, name = '']): FeatureUse => [
    `@media (${name})`,
    findCompatFeature('css', 'at-rules', 'media', name),
  ]);
  // Matches a strict `<` or `>`, and `not (` or `or (`.
  if (/[<>](?!=)|\b(not|or)\s*\(/.test(conditions)) {
    uses.push([
      '@media with “<”, “>”, “not” or “or”',
      findCompatFeature('css', 'at-rules', 'media', 'or_syntax'),
      MEDIA_ADVICE,
    ]);
  }
  return uses;
}

/** MDN lists a CSS function either directly under `css.types`, or in one of these groups. */
const findFunctionFeature = (name: string) =>
  [[], ['color'], ['image'], ['gradient'], ['basic-shape']]
    .map((group) => findCompatFeature('css', 'types', ...group, name))
    .find(Boolean);

/** MDN has a single entry for all the container query units, such as `cqw`. */
const findUnitFeature = (name: string) =>
  findCompatFeature('css', 'types', 'length', name.startsWith('cq') ? 'container_query_length_units' : name);
