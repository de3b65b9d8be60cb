/** Finds the properties, values, units, selectors, at-rules and media conditions in a stylesheet that the oldest browsers lack. */
import type { Identifier } from '@mdn/browser-compat-data/types';
import { parse, type Declaration, type Node } from 'postcss';
import { findCompatFeature, findUnsupportedBrowser, type CompatIssue } from './oldest-browsers.ts';

/** The bundler rewrites these for older browsers. */
const rewritten = /^(light-dark\(\)|print-color-adjust: exact)$/;
/** The data gives these the version in which they reached the last kind of layout, but grids have always had them. */
const inGrids = /^(align|justify|place)-(content|items|self)/;

/** A browser that ignores these shows the same page with less polish. An entry also covers the names that it begins. */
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

const isAccepted = (feature: string): boolean =>
  rewritten.test(feature) || inGrids.test(feature) || harmless.some((name) => feature.startsWith(name));

const ADVICE =
  'Put it inside @supports, after a value that older browsers can show. If the page works without it, list it under ' +
  '`harmless` in build/browsers/style-features.ts instead.';

type Use = readonly [name: string, feature: Identifier | undefined, advice?: string];

const LINES = /\b(none|underline|overline|line-through|inherit|initial|unset|revert)\b/g;

/** Forms of a value that came later than their property and their keywords. `key` is the form's name in the data. */
const forms = [
  {
    property: /^text-decoration$/,
    name: 'a thickness',
    key: 'includes_thickness',
    isIn: (value: string) => /(^|\s)\.?\d/.test(value),
    advice: 'Use text-decoration-line and text-decoration-thickness.',
  },
  {
    property: /^text-decoration$/,
    name: 'a colour or a style',
    key: 'includes_color-and-style',
    isIn: (value: string) => /(^|\s)[a-z#]/i.test(value.replaceAll(LINES, '')),
    advice: 'Use text-decoration-line, text-decoration-color and text-decoration-style.',
  },
  {
    property: /^content$/,
    name: 'an alternative text',
    key: 'alt_text',
    isIn: (value: string) => value.replaceAll(/"[^"]*"|'[^']*'|\([^)]*\)/g, '').includes('/'),
  },
  {
    property: /^align-(items|self)$/,
    name: 'the last baseline',
    key: 'last_baseline',
    isIn: (value: string) => value.includes('last'),
  },
];

export function checkStyleCompat(file: string, css: string): CompatIssue[] {
  const findings: CompatIssue[] = [];
  parse(css).walk((node) => {
    if (isInSupports(node)) return;
    const uses: Use[] = [];
    if (node.type === 'atrule') uses.push([`@${node.name}`, findCompatFeature('css', 'at-rules', node.name)]);
    if (node.type === 'atrule' && node.name === 'media') uses.push(...usesInMedia(node.params));
    if (node.type === 'rule') {
      for (const [name, bare = ''] of node.selector.matchAll(/::?([a-z][a-z-]*)/g)) {
        uses.push([name, findCompatFeature('css', 'selectors', bare)]);
      }
    }
    if (node.type === 'decl' && !hasFallback(node)) uses.push(...usesIn(node));
    const report = ([feature, data, advice = ADVICE]: Use, language: 'css' | 'script'): void => {
      const browser = findUnsupportedBrowser(data, language);
      if (browser) findings.push({ file: `${file}:${node.source?.start?.line}`, feature, browser, advice });
    };
    for (const use of uses) if (!isAccepted(use[0])) report(use, 'css');
    // As in a script, a prefixed form does not count here, because the bundler cannot rewrite a value with `var()`.
    if (node.type === 'decl' && !hasFallback(node)) for (const use of formsIn(node)) report(use, 'script');
  });
  return findings;
}

const isInSupports = (node: Node | undefined): boolean =>
  node !== undefined && (('name' in node && node.name === 'supports') || isInSupports(node.parent));

/** A browser keeps the earlier of two declarations only if it can refuse the later one at once, which `var()` prevents. */
function hasFallback(declaration: Declaration): boolean {
  const before = declaration.prev();
  return before?.type === 'decl' && before.prop === declaration.prop && !declaration.value.includes('var(');
}

function usesIn({ prop, value }: Declaration): Use[] {
  // A name that begins with a hyphen is a custom property, or is meant for the browsers of one maker.
  const uses: Use[] = prop.startsWith('-') ? [] : [[prop, findCompatFeature('css', 'properties', prop)]];
  const bare = value.replaceAll(/"[^"]*"|'[^']*'|--[\w-]+|#\w+/g, '');
  for (const [, number, word = '', call] of bare.matchAll(/([\d.]*)([a-z][a-z-]*)(\(?)/g)) {
    if (call) uses.push([`${word}()`, functionNamed(word)]);
    else if (number) uses.push([word, unitNamed(word)]);
    else if (!prop.startsWith('-')) uses.push([`${prop}: ${word}`, findCompatFeature('css', 'properties', prop, word)]);
  }
  return uses;
}

const formsIn = ({ prop, value }: Declaration): Use[] =>
  forms
    .filter(({ property, isIn }) => property.test(prop) && isIn(value))
    .map(({ name, key, advice = ADVICE }) => [
      `${prop} with ${name}`,
      findCompatFeature('css', 'properties', prop, key),
      advice,
    ]);

const MEDIA_ADVICE = 'Join conditions with “and” or a comma, and write a limit as in “max-width: 899px”.';

/**
 * The bundler rewrites `<=` and `>=`, but it turns `width < 900px` into `not (min-width: 900px)`. A `not` before a bracket
 * came together with `or`, and an older browser drops the whole rule.
 */
function usesInMedia(conditions: string): Use[] {
  const uses = [...conditions.matchAll(/\(\s*(?:min-|max-)?([a-z][a-z-]*)/g)].map(([, name = '']): Use => [
    `@media (${name})`,
    findCompatFeature('css', 'at-rules', 'media', name),
  ]);
  if (/[<>](?!=)|\b(not|or)\s*\(/.test(conditions)) {
    uses.push([
      '@media with “<”, “>”, “not” or “or”',
      findCompatFeature('css', 'at-rules', 'media', 'or_syntax'),
      MEDIA_ADVICE,
    ]);
  }
  return uses;
}

const functionNamed = (name: string) =>
  [[], ['color'], ['image'], ['gradient'], ['basic-shape']]
    .map((group) => findCompatFeature('css', 'types', ...group, name))
    .find(Boolean);

const unitNamed = (name: string) =>
  findCompatFeature('css', 'types', 'length', name.startsWith('cq') ? 'container_query_length_units' : name);
