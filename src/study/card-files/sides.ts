/**
 * Reads the sides of a card from their cells or fields. A card becomes Markdown only if it has formatting, so a card
 * without any stays exactly what an earlier release has imported, and looks right on a device that still runs one.
 */
import { findImageIds } from '#content/own-cards/card-images.ts';
import { fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import { plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import { isSyntaxHighlighting } from './colours.ts';
import { emptyStyleContext, type StyleContext } from './css-rules.ts';
import { escapeClozeBreaks, stripClozeBreaks } from './cloze-escapes.ts';
import { extractEmbeddedMarkdown } from './embedded-markdown.ts';
import { convertFormulasToTags } from './formula-tags.ts';
import { isHttpUrl } from './html-lines.ts';
import { htmlToMarkdown } from './html-markdown.ts';
import { extractVisibleHtml } from './html-visibility.ts';
import { escapeUnclosedTags } from './html-tags.ts';
import {
  type FieldText,
  looksLikeHtml,
  getMediaName,
  htmlToPlainText,
  parseField,
  VERBATIM_PREFIX,
  extractSounds,
} from './html-text.ts';
import { findElementsByTag, parseHtml } from './html-tree.ts';
import { stripHtmlMarkup } from './lost-words.ts';
import { SPOKEN_TEXT } from './import-warning.ts';
import { isSameAsPlain } from './same-as-plain.ts';
import { expandTexMacros } from './tex-macros.ts';

/** Resolves with the id of the picture that a card names, if it came with the file and can be kept. */
export type FindImage = (name: string) => Promise<string | undefined>;

export interface ParsedSide {
  readonly plain: FieldText;
  /** Only if the plain text would lose something. */
  readonly markdown?: Omit<FieldText, 'media'>;
  /** The names of the pictures and sounds that are left out. */
  readonly lost: readonly string[];
  /** The words that the file has for this side, and those among them that its styles hide. */
  readonly words?: string;
  readonly hidden?: string;
  /** What a browser draws and the side cannot show. */
  readonly undrawn?: readonly string[];
  /** The words in each colour that the side cannot show. */
  readonly colours?: ReadonlyMap<string, string>;
}

export function parsePlainSide(cell: string, isHtml: boolean): ParsedSide {
  const plain = parseField(cell, isHtml);
  return { plain, lost: plain.media, words: isHtml ? stripHtmlMarkup(cell) : extractSounds(cell, []) };
}

/** A side whose text is final. */
export function createFinalSide(text: string, markup: CardText['markup']): ParsedSide {
  const written = { text, unescaped: text };
  return { plain: { ...written, media: [] }, lost: [], ...(markup === 'markdown' && { markdown: written }) };
}

/** Anki reads such text aloud, and does not show it. */
const SPOKEN = /\[anki:tts\b[^[\]]*\]((?:(?!\[\/?anki:tts)[^]){0,40000})\[\/anki:tts\]/g;

export async function parseHtmlSide(
  field: string,
  findImage: FindImage,
  styling: StyleContext = emptyStyleContext,
): Promise<ParsedSide> {
  if (!mayHaveFormatting(field)) return parsePlainSide(field, true);
  const lost: string[] = [];
  const silent = extractSounds(field, lost).replaceAll(SPOKEN, (_, words: string) => {
    lost.push(`${SPOKEN_TEXT}: ${parseField(words, true).unescaped.slice(0, 100)}`);
    return '';
  });
  const html = convertFormulasToTags(silent);
  const { nodes, hidden, undrawn, colours, hadLineNumbers } = extractVisibleHtml(parseHtml(html), styling);
  const plain = htmlToPlainText(silent, html === silent ? nodes : extractVisibleHtml(parseHtml(silent), styling).nodes);
  const images = new Map<string, string>();
  for (const { name, attributes } of findElementsByTag(nodes, /^(?:img|audio|video|svg|iframe|object|embed)$/)) {
    const { src = '' } = attributes;
    // Text that was copied from GitHub has an icon in each heading.
    if ((name === 'img' && isHttpUrl(src)) || attributes['aria-hidden'] === 'true') continue;
    const id =
      name === 'img' ? ((await findImage(src.replaceAll('\u00a0', ' '))) ?? (await findImage(src))) : undefined;
    if (id === undefined) lost.push(getMediaName(src));
    else images.set(src, id);
  }
  const seamed = htmlToMarkdown(html, nodes, images).replace(/^(?:---(?:\n+|$))+|(?:\n\n---){1,5}$/g, '');
  const markdown = { text: escapeClozeBreaks(seamed), unescaped: stripClozeBreaks(seamed) };
  const isPlain = isSameAsPlain(markdown.text, plain.text) && !/https?:\/\//.test(plain.text);
  const words = hadLineNumbers ? stripHtmlMarkup(html).replaceAll(/\b\d+\b/g, '') : stripHtmlMarkup(html);
  const side = { plain, lost, words, hidden, undrawn, ...(!isPlain && { markdown }) };
  return isSyntaxHighlighting(colours, stripClozes(plain.unescaped)) ? side : { ...side, colours };
}

/** A cell that shows no sign of HTML itself may be about markup, so the words of its tags count as its words. */
export async function parseGuessedHtmlSide(cell: string, findImage: FindImage): Promise<ParsedSide> {
  const side = await parseHtmlSide(escapeUnclosedTags(cell), findImage);
  if (side.markdown || side.lost.length > 0 || looksLikeHtml(cell)) return side;
  return { ...side, words: stripHtmlMarkup(cell.replaceAll(/<|&(?!#?\w+;)/g, ' ')) };
}

function mayHaveFormatting(field: string): boolean {
  if (field.startsWith(VERBATIM_PREFIX)) return false;
  // A style may keep the indents of such lines, which the plain text collapses.
  const hasIndents = field.includes('&') && /\n[ \t]/.test(field);
  return hasIndents || /<|\\[([]|\[(?:\$|latex|anki:tts)|https?:/i.test(field);
}

/** A side that Quorum has exported. Only a formatted one has blocks, and its pictures are found by their ids. */
export async function parseExportedSide(cell: string, findImage: FindImage): Promise<ParsedSide> {
  const text = extractEmbeddedMarkdown(cell);
  if (text === null) {
    return /<(?:p|ul|ol|table|h3|blockquote|img)\b/.test(cell)
      ? parseHtmlSide(cell, findImage)
      : parsePlainSide(cell, true);
  }
  const lost: string[] = [];
  for (const id of findImageIds(text)) if ((await findImage(id)) !== id) lost.push(id);
  return { plain: parseField(cell, true), markdown: { text, unescaped: text }, lost };
}

export const isEmptySide = ({ plain, markdown }: ParsedSide): boolean => (markdown ?? plain).text === '';

/**
 * The texts of these sides in one markup. Only a question can have gaps, so only `text` keeps their escapes. With
 * `isExact`, the sides are Quorum's own, whose formulas stay as they were typed.
 */
export function unifyMarkup(
  sides: readonly ParsedSide[],
  isExact = false,
): {
  readonly markup: CardText['markup'];
  readonly texts: readonly Omit<FieldText, 'media'>[];
} {
  if (sides.every(({ markdown }) => !markdown)) return { markup: '', texts: sides.map(({ plain }) => plain) };
  const texts = sides.map(
    ({ markdown, plain }) =>
      markdown ?? { text: plainTextToMarkdown(plain.text), unescaped: plainTextToMarkdown(plain.unescaped) },
  );
  if (isExact) return { markup: 'markdown', texts };
  const written = expandTexMacros(texts.map(({ text }) => text));
  const unescaped = expandTexMacros(texts.map((side) => side.unescaped));
  return { markup: 'markdown', texts: written.map((text, at) => ({ text, unescaped: unescaped[at] ?? '' })) };
}

export const stripClozes = (text: string): string => (text.includes('{{c') ? fillClozes(parseClozes(text)) : text);
