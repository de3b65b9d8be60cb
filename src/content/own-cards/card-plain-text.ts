/**
 * Converts a card's side to plain text for lists and search. They process 20,000 cards at once, and the Markdown parser
 * is too slow and too large for that, so this file only strips common syntax with a regex. It may drop an asterisk that
 * the card does show.
 */
import { hasMarkdownSyntax } from './markdown-syntax.ts';
import type { CardText } from './own-card.ts';

/** The text inside `[…]`, which can contain escaped brackets. */
const LINK_LABEL = String.raw`(?:\\.|[^[\]\\])*`;
/** The `(…)` after a link's label, which can contain one level of nested parentheses. */
const LINK_TARGET = String.raw`\((?:[^()\n]|\([^()\n]*\))*\)`;

const MARKDOWN_SYNTAX = new RegExp(
  [
    // Groups 1 to 7 capture text to keep: a code block, inline code, a formula, an escaped character, and a URL or an
    // `_` or `*` that isn't emphasis.
    '^ *(?:```|~~~)[^\\n]*\\n([^]*?)(?:^ *(?:`{3,}|~{3,})$|(?![^]))',
    '``(.+?)``|`([^`]+)`',
    String.raw`\$\$([^$]+)\$\$|\$(?!\s)([^$]*[^\s$])\$(?!\d)`,
    String.raw`\\([!-/:-@[-\x60{-~])`,
    String.raw`(https?://[^\s<>|\\]*[^\s<>|\\*_~]|[\p{L}\p{N}]_+(?=[\p{L}\p{N}])|\d\*(?=\d)| \* )`,
    // Groups 8 and 9: an image's `!`, and the label of a link or image.
    String.raw`(!?)\[(${LINK_LABEL})\]${LINK_TARGET}`,
    // Group 10: an HTML entity.
    String.raw`&(#\d{1,5}|amp|lt|gt|quot|nbsp);`,
    // Group 11 becomes a space: a rule or underline, table syntax or a `<br>`.
    String.raw`(^(?:[-|:][-|: ]{2,}|={3,})$|<br ?/?>|\|)`,
    // Block markers, emphasis and formatting tags are removed.
    String.raw`^(?: *(?:[-+*]|#{1,6}) | *>)+|\*+|_+|~~|</?(?:b|i|u|s|sub|sup|mark|code)>`,
  ].join('|'),
  'gmu',
);

const HTML_ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', nbsp: ' ' };

/** If a side contains only list, quote or heading markers, the card shows them as text. */
const ONLY_MARKERS = /^[-+*>#\s]*$/;

/** Returns the side as one line without Markdown syntax. A side that has no such syntax is returned unchanged. */
export function cardSideToPlainText(side: string, markup: CardText['markup']): string {
  if (markup !== 'markdown' || !hasMarkdownSyntax(side)) return side;
  const plainText = ONLY_MARKERS.test(side) ? side : stripMarkdown(side);
  return plainText.replaceAll(/\s+/g, ' ').trim();
}

/** Replaces each match of `MARKDOWN_SYNTAX` according to the group that captured it. An image becomes `[alt text]`. */
const stripMarkdown = (markdown: string): string =>
  markdown.replaceAll(MARKDOWN_SYNTAX, (_, ...groups: (string | undefined)[]) => {
    // `groups[0]` is group 1, so these are groups 8 to 11.
    const [imagePrefix, label = '', entity, separator] = groups.slice(7);
    if (imagePrefix !== undefined) {
      return imagePrefix === '' ? stripMarkdown(label) : `[${stripMarkdown(label) || 'picture'}]`;
    }
    if (entity !== undefined) return HTML_ENTITIES[entity] ?? String.fromCodePoint(Number(entity.slice(1)));
    return separator === undefined ? groups.slice(0, 7).join('') : ' ';
  });
