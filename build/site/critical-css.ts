/** Extracts the critical CSS, meaning the rules that a page needs before the app runs and loads the full stylesheet. */
import postcss, { type AtRule, type ChildNode, type Rule } from 'postcss';

export interface Stylesheet {
  readonly fullText: string;
  /**
   * Returns the stylesheet without the rules that can't match the page, because they need a class that it doesn't have.
   * `addedClasses` are the classes of any elements that a script may insert before the app runs.
   */
  readonly extractCritical: (html: string, addedClasses?: readonly string[]) => string;
}

/** Returns the CSS from one part of the stylesheet that a page with these classes needs. */
type Extractor = (classes: ReadonlySet<string>) => string;

/** Parses the stylesheet once up front, because hundreds of pages extract their critical CSS from it. */
export function parseSiteStylesheet(fullText: string): Stylesheet {
  const extract = createListExtractor(postcss.parse(fullText).nodes);
  return {
    fullText,
    extractCritical: (html, addedClasses = []) => extract(new Set([...findHtmlClasses(html), ...addedClasses])),
  };
}

function findHtmlClasses(html: string): ReadonlySet<string> {
  const classLists = [...html.matchAll(/\sclass="([^"]*)"/g)].map(([, classList]) => classList ?? '');
  return new Set(classLists.flatMap((classList) => classList.split(/\s+/)));
}

function createListExtractor(nodes: readonly ChildNode[]): Extractor {
  const extractors = nodes.map(createNodeExtractor);
  return (classes) => extractors.map((extract) => extract(classes)).join('');
}

function createNodeExtractor(node: ChildNode): Extractor {
  if (node.type === 'rule') return createRuleExtractor(node);
  if (node.type === 'atrule' && isGroupingRule(node)) return createGroupExtractor(node);
  // Anything else, such as `@font-face`, is always kept. PostCSS omits the semicolon after an at-rule that has no
  // block, so add it back.
  const isStatement = node.type === 'atrule' && node.nodes === undefined;
  const text = node.toString() + (isStatement ? ';' : '');
  return () => text;
}

/** Drops the selectors that can't match, and the whole rule if none are left. Nested rules stay with their parent. */
function createRuleExtractor(rule: Rule): Extractor {
  const selectors = rule.selectors.map((text) => ({ text, needs: findRequiredClasses(text) }));
  const block = rule.toString().slice(rule.selector.length);
  return (classes) => {
    const matchingSelectors = selectors.filter(({ needs }) => needs.every((name) => classes.has(name)));
    return matchingSelectors.length === 0 ? '' : matchingSelectors.map(({ text }) => text).join(',') + block;
  };
}

function createGroupExtractor({ name, params, raws, nodes = [] }: AtRule): Extractor {
  const extractChildren = createListExtractor(nodes);
  return (classes) => {
    const rules = extractChildren(classes);
    return rules === '' ? '' : `@${name}${raws.afterName ?? ' '}${params}{${rules}}`;
  };
}

/**
 * Returns the classes that a selector needs in order to match. Classes inside `:is()`, `:has()` or `:not()` don't
 * count.
 */
const findRequiredClasses = (selector: string): readonly string[] =>
  [...stripParentheses(selector).matchAll(/\.(-?[A-Za-z_][\w-]*)/g)].map(([, name]) => name ?? '');

/** Removes everything in parentheses. It's recursive because they can be nested, as in `:has(:is(…))`. */
function stripParentheses(selector: string): string {
  const strippedSelector = selector.replaceAll(/\([^()]*\)/g, '');
  return strippedSelector === selector ? selector : stripParentheses(strippedSelector);
}

const isGroupingRule = ({ name, nodes }: AtRule): boolean =>
  ['layer', 'media', 'supports', 'container'].includes(name) && nodes !== undefined;
