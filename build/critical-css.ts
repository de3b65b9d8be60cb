/** Finds the part of the stylesheet that a page needs before the app runs. The app then loads the whole stylesheet. */
import postcss, { type AtRule, type ChildNode, type Rule } from 'postcss';

/**
 * `criticalOf` leaves out every rule that cannot match anything in a page, because it needs a class that is not there.
 * `added` are the classes of what a script may add to the page before the app runs.
 */
export interface Stylesheet {
  readonly fullText: string;
  readonly extractCritical: (html: string, added?: readonly string[]) => string;
}

/** What a page with these classes needs of one part of the stylesheet. */
type Part = (classes: ReadonlySet<string>) => string;

/** Reads the stylesheet only once, because hundreds of pages ask for their parts of it. */
export function parseSiteStylesheet(whole: string): Stylesheet {
  const needed = joined(postcss.parse(whole).nodes);
  return { fullText: whole, extractCritical: (html, added = []) => needed(new Set([...classesIn(html), ...added])) };
}

function classesIn(html: string): ReadonlySet<string> {
  const lists = [...html.matchAll(/\sclass="([^"]*)"/g)].map(([, list]) => list ?? '');
  return new Set(lists.flatMap((list) => list.split(/\s+/)));
}

function joined(nodes: readonly ChildNode[]): Part {
  const parts = nodes.map(partOf);
  return (classes) => parts.map((part) => part(classes)).join('');
}

function partOf(node: ChildNode): Part {
  if (node.type === 'rule') return partOfRule(node);
  if (node.type === 'atrule' && isConditional(node)) return partOfConditional(node);
  const isStatement = node.type === 'atrule' && node.nodes === undefined;
  const text = node.toString() + (isStatement ? ';' : '');
  return () => text;
}

/** Leaves out the selectors that cannot match, and the whole rule if none is left. Nested rules stay with their parent. */
function partOfRule(rule: Rule): Part {
  const selectors = rule.selectors.map((text) => ({ text, needs: classesOf(text) }));
  const block = rule.toString().slice(rule.selector.length);
  return (classes) => {
    const kept = selectors.filter(({ needs }) => needs.every((name) => classes.has(name)));
    return kept.length === 0 ? '' : kept.map(({ text }) => text).join(',') + block;
  };
}

function partOfConditional({ name, params, raws, nodes = [] }: AtRule): Part {
  const inside = joined(nodes);
  return (classes) => {
    const rules = inside(classes);
    return rules === '' ? '' : `@${name}${raws.afterName ?? ' '}${params}{${rules}}`;
  };
}

/**
 * The classes without which a selector cannot match. Those in the brackets of `:is`, `:has` or `:not` may be missing.
 */
const classesOf = (selector: string): readonly string[] =>
  [...withoutBrackets(selector).matchAll(/\.(-?[A-Za-z_][\w-]*)/g)].map(([, name]) => name ?? '');

/** Brackets can be nested, as in `:has(:is(…))`. */
function withoutBrackets(selector: string): string {
  const shorter = selector.replaceAll(/\([^()]*\)/g, '');
  return shorter === selector ? selector : withoutBrackets(shorter);
}

const isConditional = ({ name, nodes }: AtRule): boolean =>
  ['layer', 'media', 'supports', 'container'].includes(name) && nodes !== undefined;
