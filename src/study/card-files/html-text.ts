/** Turns the HTML of one of Anki's fields into the plain text of a card. */
import { getClozeBreak, escapeClozeBreaks, stripClozeBreaks, insertClozeBreaks } from './cloze-escapes.ts';
import { escapeNonTagsLegacy } from './html-tags.ts';
import {
  hasLineBreakTags,
  type HtmlElement,
  type HtmlNode,
  isBlockTag,
  isHiddenElement,
  parseHtml,
} from './html-tree.ts';

export interface FieldText {
  readonly text: string;
  /** The text without the escapes of its gaps (`cloze-escapes.ts`). */
  readonly unescaped: string;
  /** The names of the pictures and sounds that were left out. */
  readonly media: readonly string[];
}

/** A field that starts with this keeps every space and empty line. */
export const VERBATIM_PREFIX = "<span style='white-space:pre-wrap'>";

const SOUND = /\[sound:([^\]\n]{1,300})\]|\[anki:play:\w:\d+\]|\[\[type:[^\]\n]{1,100}\]\]/g;

/** Whether text is marked up, as opposed to mentioning `List<T>` or the tag `<br>`. */
export const looksLikeHtml = (text: string): boolean =>
  /&(?:nbsp|lt|gt|amp|quot|#58|#125);|[:}]<!--\s?-->[:}]|\S<br ?\/?>|<img [^<>]*src=|<\/(?:div|p|b|i|u|em|strong|span|font|li|code|pre)>/i.test(
    text.replaceAll(/`[^`]*`/g, ''),
  );

/**
 * A row without a guid is recognised by this text of its question, so for the same HTML it must stay what release
 * 1.0.0c made of it. What a card shows of foreign HTML comes from `plainTextOf`.
 */
export function parseField(field: string, isHtml: boolean): FieldText {
  const media: string[] = [];
  const silent = extractSounds(field, media);
  const isParsed = isHtml && /[<&]/.test(silent);
  return fieldTextOf(isParsed ? textOfHtml(silent, parseHtml(silent, escapeNonTagsLegacy), media) : silent, media);
}

/** `nodes` are those that `html` shows. */
export const htmlToPlainText = (html: string, nodes: readonly HtmlNode[]): FieldText =>
  fieldTextOf(/[<&]/.test(html) ? textOfHtml(html, nodes, []) : html, []);

const fieldTextOf = (seamed: string, media: readonly string[]): FieldText => ({
  text: escapeClozeBreaks(seamed.trim()),
  unescaped: stripClozeBreaks(seamed.trim()),
  media,
});

/** Adds the names of the sounds to `media`. */
export const extractSounds = (field: string, media: string[]): string =>
  field.replaceAll(SOUND, (_, name: string | undefined) => {
    if (name !== undefined) media.push(name);
    return '';
  });

/** Where a node stands. */
interface Within {
  readonly name: string;
  readonly isHidden: boolean;
  readonly keepsSpaces: boolean;
  readonly isInCode: boolean;
  items: number;
}

function textOfHtml(html: string, nodes: readonly HtmlNode[], media: string[]): string {
  const spaces = hasLineBreakTags(html) ? /[ \t\r\n]+/g : /[ \t]+/g;
  // Looking at the end of one growing string would copy all of it each time.
  const pieces: string[] = [];
  const add = (piece: string): void => void (piece !== '' && pieces.push(piece));
  const end = (): string => (pieces.at(-2)?.slice(-1) ?? '') + (pieces.at(-1)?.slice(-2) ?? '');
  const breakLine = (): void => add(/^$|\n$/.test(end()) ? '' : '\n');
  const visitText = (words: string, outer: Within): void => {
    add(getClozeBreak(end(), words));
    const spaced = outer.keepsSpaces ? words : words.replaceAll(spaces, ' ');
    add(!outer.keepsSpaces && /^$|[ \n]$/.test(end()) ? spaced.replace(/^ /, '') : spaced);
  };
  const visit = (node: HtmlNode, outer: Within): void => {
    if (typeof node === 'string') return outer.isHidden ? undefined : visitText(node, outer);
    const { name, attributes } = node;
    if (isBlockTag(name)) breakLine();
    // The back of an exported card repeats its front above this line.
    if (name === 'hr' && attributes['id'] === 'answer') pieces.length = 0;
    add(signBefore(name, outer));
    if (/^(?:img|audio|video|svg)$/.test(name)) media.push(getMediaName(attributes['src']));
    const within = withinOf(node, outer);
    const start = pieces.length;
    for (const child of node.children) visit(child, within);
    if (!within.isHidden && (REWRITTEN.test(name) || 'data-cloze' in attributes)) {
      const inner = pieces.splice(start).join('');
      add(rewritten(node, within.isInCode, inner) ?? inner);
    }
    if (isBlockTag(name)) breakLine();
  };
  const top = { name: '', isHidden: false, keepsSpaces: false, isInCode: false, items: 0 };
  for (const node of nodes) visit(node, top);
  const text = pieces.join('');
  if (html.startsWith(VERBATIM_PREFIX)) return text;
  return text
    .split('\n')
    .map((line) => line.replaceAll('\u00a0', ' ').trimEnd())
    .join('\n')
    .replaceAll(/\n{3,}/g, '\n\n');
}

/** The line break, the marker of an item or the bar between two cells. Items and cells are counted in `outer`. */
function signBefore(name: string, outer: Within): string {
  if (name === 'br') return outer.isHidden ? '' : '\n';
  if (name === 'li') return outer.name === 'ol' ? `${++outer.items}. ` : '• ';
  const isCell = (name === 'td' || name === 'th') && outer.name !== '';
  return isCell && outer.items++ > 0 ? ' | ' : '';
}

const withinOf = (element: HtmlElement, outer: Within): Within => ({
  name: element.name,
  isHidden: outer.isHidden || isHiddenElement(element),
  keepsSpaces:
    outer.keepsSpaces || element.name === 'pre' || /white-space:\s*pre/.test(element.attributes['style'] ?? ''),
  isInCode: outer.isInCode || outer.name === 'pre' || outer.name === 'code',
  items: 0,
});

const REWRITTEN = /^(?:pre|code|sup|sub|rt|anki-mathjax|a)$/;

/** An exported card has its gap as an element, whose text is the hint. */
export function restoreExportedCloze(hidden: string, inner: string): string {
  const hint = /^\[(?!\.\.\.\]|…\])(.+)\]$/.exec(inner)?.[1];
  return `{{c1::${insertClozeBreaks(parseField(hidden, true).unescaped)}${hint === undefined ? '' : `::${insertClozeBreaks(hint)}`}}}`;
}

/** How a card writes the element whose text is `inner`, or `null` if that text is enough. */
function rewritten({ name, attributes }: HtmlElement, isInCode: boolean, inner: string): string | null {
  if (inner.trim() === '') return null;
  const gap = attributes['data-cloze'];
  if (gap !== undefined) return restoreExportedCloze(gap, inner);
  if (isInCode) return null;
  if (name === 'pre' || (name === 'code' && inner.trim().includes('\n'))) {
    return `\`\`\`\n${inner.replace(/^\n/, '').trimEnd()}\n\`\`\``;
  }
  if (name === 'code') return /[`\n]/.test(inner) ? null : `\`${inner}\``;
  // Without a mark, 10<sup>3</sup> would become 103.
  if (name === 'sup' || name === 'sub') {
    return (name === 'sup' ? '^' : '_') + (/^\w+$/.test(inner) ? inner : `(${inner})`);
  }
  if (name === 'rt') return `(${inner})`;
  if (name === 'anki-mathjax') return `\\(${inner}\\)`;
  const address = name === 'a' ? (attributes['href'] ?? '') : '';
  return /^https?:/.test(address) && !address.includes(inner.trim()) ? `${inner} (${address})` : null;
}

export const getMediaName = (source = ''): string =>
  source === '' || source.startsWith('data:') ? 'without a name' : source;
