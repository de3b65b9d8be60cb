/**
 * Works out the style of an element from its attributes and from simple rules: those that select by names, classes and
 * ids, also of outer elements. Rules that depend on a state or on the screen are ignored.
 */
import { type CssDeclaration, parseCssDeclarations, type CssStyle } from './css-declarations.ts';
import type { HtmlElement } from './html-tree.ts';

/** Each step of a selector, from the outside in, such as `['div', '.back']`. `>` stands between a parent and its child. */
type Selector = readonly (readonly string[])[];

interface Rule {
  readonly selector: Selector;
  readonly specificity: number;
  readonly order: number;
  readonly declarations: readonly CssDeclaration[];
}

/** Its rules by one name, class or id that the selected element must have. */
export type ParsedStylesheet = ReadonlyMap<string, readonly Rule[]>;

/** What applies to a side of a card. */
export interface StyleContext {
  readonly sheets: readonly ParsedStylesheet[];
  /** The elements around the side, each as the result of `keysOf`. */
  readonly outer: readonly ReadonlySet<string>[];
}

export const emptyStyleContext: StyleContext = { sheets: [], outer: [] };

/** These limits keep the work for one element small, whatever the sheet. */
const MOST_RULES_PER_KEY = 60;
const LONGEST_SELECTOR = 200;

export function parseCardStylesheet(css: string): ParsedStylesheet {
  const sheet = new Map<string, Rule[]>();
  for (const [order, { selector, declarations }] of blocksIn(css).flatMap(rulesOf).entries()) {
    const key = selector.at(-1)?.at(-1) ?? '';
    const rules = sheet.get(key) ?? [];
    if (rules.length < MOST_RULES_PER_KEY) {
      rules.push({ selector, specificity: specificityOf(selector), order, declarations });
    }
    sheet.set(key, rules);
  }
  return sheet;
}

interface Block {
  readonly head: string;
  readonly body: string;
}

/** The blocks that neither hold another one nor stand in one, as those of `@media` do. */
function blocksIn(css: string): readonly Block[] {
  const blocks: Block[] = [];
  let depth = 0;
  let head = '';
  const withoutComments = css.replaceAll(/\/\*[^]*?(?:\*\/|$)|<!--|-->/g, '');
  for (const [, text = '', brace] of withoutComments.matchAll(/([^{}]*)([{}]|$)/g)) {
    if (brace === '{') {
      head = depth === 0 ? text.slice(text.lastIndexOf(';') + 1) : '';
      depth++;
    } else if (brace === '}' && depth > 0) {
      if (depth === 1 && head !== '') blocks.push({ head, body: text });
      depth--;
    }
  }
  return blocks;
}

/** Stands for the kind of numbers that a rule draws in front of an element, in the place of a list's own markers. */
export const COUNTER_PROPERTY = 'counter';

/** Stands for the text that a rule draws before or after an element. */
export const CONTENT_PROPERTY = 'content';

function rulesOf({ head, body }: Block): readonly Pick<Rule, 'selector' | 'declarations'>[] {
  const counter = /counter\([\w-]+(?:, ?([\w-]+))?\)/.exec(body);
  const declarations: readonly CssDeclaration[] = counter
    ? [[COUNTER_PROPERTY, counter[1] ?? 'decimal', false]]
    : parseCssDeclarations(body);
  const generated = counter ? undefined : /\bcontent: ?(["'])(?!\1)(.{1,40}?)\1/.exec(body)?.[2]?.trim();
  return head.split(',').flatMap((text) => {
    const element = text.replace(counter ? /::?(?:before|marker)/ : /::?(?:before|after)/, '');
    if (counter || element === text) return rulesFor(element, declarations);
    return generated ? rulesFor(element, [[CONTENT_PROPERTY, generated, false]]) : [];
  });
}

const rulesFor = (text: string, declarations: readonly CssDeclaration[]): ReturnType<typeof rulesOf> =>
  declarations.length === 0 ? [] : selectorsIn(text).map((selector) => ({ selector, declarations }));

function selectorsIn(text: string): readonly Selector[] {
  if (text.length > LONGEST_SELECTOR || /[^\p{L}\p{N}\s_.#>-]/u.test(text)) return [];
  const steps = text.match(/>|[^\s>]+/g) ?? [];
  return [steps.map((step) => step.split(/(?=[.#])/).map((key) => (/^[.#]/.test(key) ? key : key.toLowerCase())))];
}

const specificityOf = (selector: Selector): number =>
  selector.flat().reduce((sum, key) => sum + ({ '#': 10_000, '.': 100, '>': 0 }[key.charAt(0)] ?? 1), 0);

export const getSelectorKeys = ({ name, attributes: { id, class: classes = '' } }: HtmlElement): ReadonlySet<string> =>
  new Set([name, ...(id ? [`#${id}`] : []), ...(classes.match(/\S+/g) ?? []).map((each) => `.${each}`)]);

/** `path` has the keys of the elements from the outermost down to this one. */
export function computeElementStyle(
  element: HtmlElement,
  path: StyleContext['outer'],
  sheets: readonly ParsedStylesheet[],
): CssStyle {
  const style = styleOfAttributes(element);
  const keys = [...(path.at(-1) ?? [])].filter((key) => sheets.some((sheet) => sheet.has(key)));
  const own = element.attributes['style'];
  if (keys.length === 0 && own === undefined) return style;
  const rules = sheets
    .flatMap((sheet) => keys.flatMap((key) => sheet.get(key) ?? []).sort((one, other) => one.order - other.order))
    .filter(({ selector }) => selects(selector, path))
    .sort((one, other) => one.specificity - other.specificity);
  const all = [...rules.flatMap(({ declarations }) => declarations), ...parseCssDeclarations(own ?? '')];
  for (const [property, value] of [...all, ...all.filter(([, , isImportant]) => isImportant)]) style[property] = value;
  return style;
}

const listTypes: ReadonlyMap<string, string> = new Map(
  Object.entries({ 1: 'decimal', a: 'lower-alpha', A: 'upper-alpha', i: 'lower-roman', I: 'upper-roman' }),
);

/** What a browser gives an element before any rule applies. */
function styleOfAttributes({ name, attributes }: HtmlElement): Record<string, string> {
  const { hidden, color, face, type = '' } = attributes;
  const style: Record<string, string> = {};
  if (hidden !== undefined) style['display'] = 'none';
  if (color) style['color'] = color.toLowerCase();
  if (face !== undefined) style['font-family'] = face.toLowerCase();
  if (name === 'pre') style['white-space'] = 'pre';
  if (name === 'dd') style['margin-left'] = '40px';
  if (name === 'ol') style['list-style-type'] = listTypes.get(type) ?? 'decimal';
  if (name === 'ul') style['list-style-type'] = type === 'none' ? type : 'disc';
  if (name === 'li' && type !== '') style['list-style-type'] = listTypes.get(type) ?? 'disc';
  return style;
}

function selects(selector: Selector, path: StyleContext['outer']): boolean {
  let at = path.length - 1;
  let mustBeNext = true;
  for (const step of selector.toReversed()) {
    if (step[0] === '>') {
      mustBeNext = true;
      continue;
    }
    const fits = (): boolean => step.every((key) => path[at]?.has(key));
    if (!mustBeNext) while (at >= 0 && !fits()) at--;
    if (!fits()) return false;
    at--;
    mustBeNext = false;
  }
  return true;
}
