/** Finds the signs that a browser draws although they are not in the text, such as a ticked box or a line over a letter. */
import type { CssStyle } from './css-declarations.ts';
import { CONTENT_PROPERTY } from './css-rules.ts';
import { type HtmlElement, getTextContent } from './html-tree.ts';

/** What a field of a form shows. */
export function getInputText({ attributes: { type = 'text', value = '', checked } }: HtmlElement): string {
  const kind = type.toLowerCase();
  if (kind === 'checkbox') return checked === undefined ? '☐' : '☑';
  if (kind === 'radio') return checked === undefined ? '○' : '◉';
  return /^(?:hidden|password|button|submit|reset|image)$/.test(kind) ? '' : value;
}

export const hasOverline = (style: CssStyle): boolean => /overline/.test(style['text-decoration'] ?? '');

/** Unicode has a single and a double line to put over a character. */
const OVERLINES = ['', '\u0305', '\u033f'];

export const addOverlines = (text: string, count: number): string =>
  count === 0
    ? text
    : text.replaceAll(/(\{\{c[\d,]+::|::|\}\})|./gu, (sign, ofGap?: string) =>
        ofGap === undefined ? sign + OVERLINES[Math.min(count, 2)] : sign,
      );

export const stripOverlines = (text: string): string => text.replaceAll(/[\u0305\u033f]/g, '');

/** Names what this element shows in a browser and a card cannot, or returns nothing. */
export function describeUnsupportedEffect(element: HtmlElement, isInCodeBlock: boolean): string | undefined {
  const { name, style = {} } = element;
  const words = (): string => getTextContent(element).replaceAll(/\s+/g, ' ').trim().slice(0, 40);
  if (style[CONTENT_PROPERTY] !== undefined) return `${style[CONTENT_PROPERTY]} beside “${words()}”`;
  if (name === 'select') return 'a list to choose from';
  if (name === 'progress' || name === 'meter') return 'a bar that shows an amount';
  const look = lookOf(element, isInCodeBlock);
  return look === undefined || words() === '' ? undefined : `“${words()}” ${look}`;
}

function lookOf({ name, style = {} }: HtmlElement, isInCodeBlock: boolean): string | undefined {
  const { 'border-top': top = 'none', 'border-bottom': bottom = 'none', transform = '' } = style;
  if (name === 'span' && [top, bottom].some((line) => /solid|double/.test(line) && !/^0(?:px)? /.test(line))) {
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
