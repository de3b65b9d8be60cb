/** Finds the properties, values, units, selectors and at-rules in a stylesheet that the oldest browsers lack. */
import type { Identifier } from '@mdn/browser-compat-data/types';
import { parse, type Declaration, type Node } from 'postcss';
import { featureAt, lackedBy, type Finding } from './oldest-browsers.ts';

/** The bundler rewrites these for older browsers. */
const rewritten = /^light-dark\(\)$/;
/** The data gives these the version in which they reached the last kind of layout, but grids have always had them. */
const inGrids = /^(align|justify|place)-(content|items|self)/;

/** A browser that ignores these shows the same page with less polish. An entry also covers the names that it begins. */
const harmless = [
  '@container',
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

type Use = readonly [name: string, feature: Identifier | undefined];

export function styleFindings(file: string, css: string): Finding[] {
  const findings: Finding[] = [];
  parse(css).walk((node) => {
    if (isInSupports(node)) return;
    const uses: Use[] = [];
    if (node.type === 'atrule') uses.push([`@${node.name}`, featureAt('css', 'at-rules', node.name)]);
    if (node.type === 'rule')
      for (const [name, bare = ''] of node.selector.matchAll(/::?([a-z][a-z-]*)/g))
        uses.push([name, featureAt('css', 'selectors', bare)]);
    if (node.type === 'decl' && !hasFallback(node)) uses.push(...usesIn(node));
    for (const [feature, data] of uses) {
      const browser = isAccepted(feature) ? undefined : lackedBy(data, 'css');
      if (browser) findings.push({ file: `${file}:${node.source?.start?.line}`, feature, browser, advice: ADVICE });
    }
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
  const uses: Use[] = prop.startsWith('-') ? [] : [[prop, featureAt('css', 'properties', prop)]];
  const bare = value.replaceAll(/"[^"]*"|'[^']*'|--[\w-]+|#\w+/g, '');
  for (const [, number, word = '', call] of bare.matchAll(/([\d.]*)([a-z][a-z-]*)(\(?)/g)) {
    if (call) uses.push([`${word}()`, functionNamed(word)]);
    else if (number) uses.push([word, unitNamed(word)]);
    else if (!prop.startsWith('-')) uses.push([`${prop}: ${word}`, featureAt('css', 'properties', prop, word)]);
  }
  return uses;
}

const functionNamed = (name: string) =>
  [[], ['color'], ['image'], ['gradient'], ['basic-shape']]
    .map((group) => featureAt('css', 'types', ...group, name))
    .find(Boolean);

const unitNamed = (name: string) =>
  featureAt('css', 'types', 'length', name.startsWith('cq') ? 'container_query_length_units' : name);
