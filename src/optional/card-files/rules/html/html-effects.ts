/** Handles things that a browser draws although they aren't in the text, such as a ticked checkbox or an overline. */
import type { CssStyle } from './css-declarations.ts';
import { CONTENT_PROPERTY } from './css-rules.ts';
import { type HtmlElement, getTextContent } from './html-tree.ts';

/** Returns the text or symbol that an `<input>` element displays. */
export function getInputText({ attributes: { type = 'text', value = '', checked } }: HtmlElement): string {
  const inputType = type.toLowerCase();
  if (inputType === 'checkbox') return checked === undefined ? '☐' : '☑';
  if (inputType === 'radio') return checked === undefined ? '○' : '◉';
  return /^(?:hidden|password|button|submit|reset|image)$/.test(inputType) ? '' : value;
}

export const hasOverline = (style: CssStyle): boolean => /overline/.test(style['text-decoration'] ?? '');

/** Unicode's combining overlines, indexed by the number of lines: none, single and double. */
const OVERLINES = ['', '\u0305', '\u033f'];

/** Adds `count` overlines (at most two) to every character except line breaks and cloze delimiters. */
export const addOverlines = (text: string, count: number): string =>
  count === 0
    ? text
    : text.replaceAll(/(\{\{c[\d,]+::|::|\}\})|./gu, (match, clozeDelimiter?: string) =>
        clozeDelimiter === undefined ? match + OVERLINES[Math.min(count, 2)] : match,
      );

export const stripOverlines = (text: string): string => text.replaceAll(/[\u0305\u033f]/g, '');

/** Describes a visual effect of this element that a card can't reproduce, or returns `undefined` if there's none. */
export function describeUnsupportedEffect(element: HtmlElement, isInCodeBlock: boolean): string | undefined {
  const { name, style = {} } = element;
  const getExcerpt = (): string => getTextContent(element).replaceAll(/\s+/g, ' ').trim().slice(0, 40);
  if (style[CONTENT_PROPERTY] !== undefined) return `${style[CONTENT_PROPERTY]} beside “${getExcerpt()}”`;
  if (name === 'select') return 'a list to choose from';
  if (name === 'progress' || name === 'meter') return 'a bar that shows an amount';
  const styleDescription = describeUnsupportedStyle(element, isInCodeBlock);
  return styleDescription === undefined || getExcerpt() === '' ? undefined : `“${getExcerpt()}” ${styleDescription}`;
}

/** Returns a phrase that follows the element's text in a warning, such as "struck out". */
function describeUnsupportedStyle({ name, style = {} }: HtmlElement, isInCodeBlock: boolean): string | undefined {
  const { 'border-top': top = 'none', 'border-bottom': bottom = 'none', transform = '' } = style;
  if (name === 'span' && [top, bottom].some((border) => /solid|double/.test(border) && !/^0(?:px)? /.test(border))) {
    return 'with a line above or below';
  }
  if (name === 'bdo' || /rotate|scale[xy]?\(-/.test(transform)) return 'turned or mirrored';
  if (/^["']?(?:symbol|wingdings|webdings)\b/.test(style['font-family'] ?? '')) return 'in a font of symbols';
  if (!isInCodeBlock) return undefined;
  if (name === 'sup' || name === 'sub') return 'raised or lowered';
  return /^(?:s|del|strike)$/.test(name) || /line-through/.test(style['text-decoration'] ?? '')
    ? 'struck out'
    : undefined;
}
