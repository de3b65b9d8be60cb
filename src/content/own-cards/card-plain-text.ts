/**
 * The plain words of a side, for lists and for the search. Those go through 20,000 cards at once, for which the parser
 * is too slow and too large, so this only takes the usual signs out. It may drop a star that a card shows.
 */
import { hasMarkdownSyntax } from './markdown-escapes.ts';
import type { CardText } from './own-card.ts';

const LABEL = String.raw`(?:\\.|[^[\]\\])*`;
const TARGET = String.raw`\((?:[^()\n]|\([^()\n]*\))*\)`;

const SIGNS = new RegExp(
  [
    // Words that stay as they are: blocks of code, code, formulas, an escaped sign and an address.
    '^ *(?:```|~~~)[^\\n]*\\n([^]*?)(?:^ *(?:`{3,}|~{3,})$|(?![^]))',
    '``(.+?)``|`([^`]+)`',
    String.raw`\$\$([^$]+)\$\$|\$(?!\s)([^$]*[^\s$])\$(?!\d)`,
    String.raw`\\([!-/:-@[-\x60{-~])`,
    String.raw`(https?://[^\s<>|\\]*[^\s<>|\\*_~]|[\p{L}\p{N}]_+(?=[\p{L}\p{N}])|\d\*(?=\d)| \* )`,
    String.raw`(!?)\[(${LABEL})\]${TARGET}`,
    String.raw`&(#\d{1,5}|amp|lt|gt|quot|nbsp);`,
    String.raw`(^(?:[-|:][-|: ]{2,}|={3,})$|<br ?/?>|\|)`,
    String.raw`^(?: *(?:[-+*]|#{1,6}) | *>)+|\*+|_+|~~|</?(?:b|i|u|s|sub|sup|mark|code)>`,
  ].join('|'),
  'gmu',
);

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', nbsp: ' ' };

/** A side that has nothing but the markers of lists, quotations or headings shows them as text. */
const ONLY_MARKERS = /^[-+*>#\s]*$/;

export function cardSideToPlainText(side: string, markup: CardText['markup']): string {
  if (markup !== 'markdown' || !hasMarkdownSyntax(side)) return side;
  const words = ONLY_MARKERS.test(side) ? side : withoutSigns(side);
  return words.replaceAll(/\s+/g, ' ').trim();
}

const withoutSigns = (markdown: string): string =>
  markdown.replaceAll(SIGNS, (_, ...groups: (string | undefined)[]) => {
    const [bang, label = '', entity, space] = groups.slice(7);
    if (bang !== undefined) return bang === '' ? withoutSigns(label) : `[${withoutSigns(label) || 'picture'}]`;
    if (entity !== undefined) return entities[entity] ?? String.fromCodePoint(Number(entity.slice(1)));
    return space === undefined ? groups.slice(0, 7).join('') : ' ';
  });
