/**
 * Reads the sides of a card from their cells or fields. A card becomes Markdown only if it has formatting, so a card
 * without any stays exactly what an earlier release has imported, and looks right on a device that still runs one.
 */
import { imageIdsIn } from '#content/own-cards/card-images.ts';
import { filledIn, parseClozes } from '#content/own-cards/clozes.ts';
import { markdownOfPlain } from '#content/own-cards/markdown-escapes.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import { isSyntaxColouring } from './colours.ts';
import { noStyling, type Styling } from './css-rules.ts';
import { withEscapes, withoutSeams } from './cloze-escapes.ts';
import { markdownIn } from './embedded-markdown.ts';
import { withFormulaTags } from './formula-tags.ts';
import { isAddress } from './html-lines.ts';
import { markdownOfHtml } from './html-markdown.ts';
import { shownHtml } from './html-visibility.ts';
import { withLoneTagsEscaped } from './html-tags.ts';
import {
  type FieldText,
  looksLikeHtml,
  nameOfMedium,
  plainTextOf,
  readField,
  VERBATIM,
  withoutSounds,
} from './html-text.ts';
import { elementsIn, parseHtml } from './html-tree.ts';
import { wordsOfHtml } from './lost-words.ts';
import { SPOKEN_TEXT } from './import-warning.ts';
import { isSameAsPlain } from './same-as-plain.ts';
import { withoutMacros } from './tex-macros.ts';

/** Resolves with the id of the picture that a card names, if it came with the file and can be kept. */
export type FindImage = (name: string) => Promise<string | undefined>;

export interface Side {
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

export function plainSide(cell: string, isHtml: boolean): Side {
  const plain = readField(cell, isHtml);
  return { plain, lost: plain.media, words: isHtml ? wordsOfHtml(cell) : withoutSounds(cell, []) };
}

/** A side whose text is final. */
export function writtenSide(text: string, markup: CardText['markup']): Side {
  const written = { text, unescaped: text };
  return { plain: { ...written, media: [] }, lost: [], ...(markup === 'markdown' && { markdown: written }) };
}

/** Anki reads such text aloud, and does not show it. */
const SPOKEN = /\[anki:tts\b[^[\]]*\]((?:(?!\[\/?anki:tts)[^]){0,40000})\[\/anki:tts\]/g;

export async function htmlSide(field: string, findImage: FindImage, styling: Styling = noStyling): Promise<Side> {
  if (!mayHaveFormatting(field)) return plainSide(field, true);
  const lost: string[] = [];
  const silent = withoutSounds(field, lost).replaceAll(SPOKEN, (_, words: string) => {
    lost.push(`${SPOKEN_TEXT}: ${readField(words, true).unescaped.slice(0, 100)}`);
    return '';
  });
  const html = withFormulaTags(silent);
  const { nodes, hidden, undrawn, colours, hadLineNumbers } = shownHtml(parseHtml(html), styling);
  const plain = plainTextOf(silent, html === silent ? nodes : shownHtml(parseHtml(silent), styling).nodes);
  const images = new Map<string, string>();
  for (const { name, attributes } of elementsIn(nodes, /^(?:img|audio|video|svg|iframe|object|embed)$/)) {
    const { src = '' } = attributes;
    // Text that was copied from GitHub has an icon in each heading.
    if ((name === 'img' && isAddress(src)) || attributes['aria-hidden'] === 'true') continue;
    const id =
      name === 'img' ? ((await findImage(src.replaceAll('\u00a0', ' '))) ?? (await findImage(src))) : undefined;
    if (id === undefined) lost.push(nameOfMedium(src));
    else images.set(src, id);
  }
  const seamed = markdownOfHtml(html, nodes, images).replace(/^(?:---(?:\n+|$))+|(?:\n\n---){1,5}$/g, '');
  const markdown = { text: withEscapes(seamed), unescaped: withoutSeams(seamed) };
  const isPlain = isSameAsPlain(markdown.text, plain.text) && !/https?:\/\//.test(plain.text);
  const words = hadLineNumbers ? wordsOfHtml(html).replaceAll(/\b\d+\b/g, '') : wordsOfHtml(html);
  const side = { plain, lost, words, hidden, undrawn, ...(!isPlain && { markdown }) };
  return isSyntaxColouring(colours, withoutGaps(plain.unescaped)) ? side : { ...side, colours };
}

/** A cell that shows no sign of HTML itself may be about markup, so the words of its tags count as its words. */
export async function guessedHtmlSide(cell: string, findImage: FindImage): Promise<Side> {
  const side = await htmlSide(withLoneTagsEscaped(cell), findImage);
  if (side.markdown || side.lost.length > 0 || looksLikeHtml(cell)) return side;
  return { ...side, words: wordsOfHtml(cell.replaceAll(/<|&(?!#?\w+;)/g, ' ')) };
}

function mayHaveFormatting(field: string): boolean {
  if (field.startsWith(VERBATIM)) return false;
  // A style may keep the indents of such lines, which the plain text collapses.
  const hasIndents = field.includes('&') && /\n[ \t]/.test(field);
  return hasIndents || /<|\\[([]|\[(?:\$|latex|anki:tts)|https?:/i.test(field);
}

/** A side that Quorum has exported. Only a formatted one has blocks, and its pictures are found by their ids. */
export async function ownSide(cell: string, findImage: FindImage): Promise<Side> {
  const text = markdownIn(cell);
  if (text === null) {
    return /<(?:p|ul|ol|table|h3|blockquote|img)\b/.test(cell) ? htmlSide(cell, findImage) : plainSide(cell, true);
  }
  const lost: string[] = [];
  for (const id of imageIdsIn(text)) if ((await findImage(id)) !== id) lost.push(id);
  return { plain: readField(cell, true), markdown: { text, unescaped: text }, lost };
}

export const isEmptySide = ({ plain, markdown }: Side): boolean => (markdown ?? plain).text === '';

/**
 * The texts of these sides in one markup. Only a question can have gaps, so only `text` keeps their escapes. With
 * `isExact`, the sides are Quorum's own, whose formulas stay as they were typed.
 */
export function inOneMarkup(
  sides: readonly Side[],
  isExact = false,
): {
  readonly markup: CardText['markup'];
  readonly texts: readonly Omit<FieldText, 'media'>[];
} {
  if (sides.every(({ markdown }) => !markdown)) return { markup: '', texts: sides.map(({ plain }) => plain) };
  const texts = sides.map(
    ({ markdown, plain }) =>
      markdown ?? { text: markdownOfPlain(plain.text), unescaped: markdownOfPlain(plain.unescaped) },
  );
  if (isExact) return { markup: 'markdown', texts };
  const written = withoutMacros(texts.map(({ text }) => text));
  const unescaped = withoutMacros(texts.map((side) => side.unescaped));
  return { markup: 'markdown', texts: written.map((text, at) => ({ text, unescaped: unescaped[at] ?? '' })) };
}

export const withoutGaps = (text: string): string => (text.includes('{{c') ? filledIn(parseClozes(text)) : text);
