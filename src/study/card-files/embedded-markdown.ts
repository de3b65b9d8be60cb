/**
 * A formatted side travels as HTML for Anki, inside an element that also holds its Markdown, so that Quorum reads exactly
 * the same card again. A checksum shows whether somebody has edited the HTML since, which then counts instead.
 */
import { computeChecksum } from '#base/checksum.ts';
import { toHtmlEntity, escapeForSpreadsheet } from './anki-text-export.ts';

/** Neither Anki, which looks for gaps, formulas and sounds everywhere, nor a spreadsheet finds anything in the copy. */
const ACTIVE_SIGNS = /["&<>{}[\\=+@＝＋－＠\uFFFD\p{Cc}-]/gu;
/** Control characters would make the file look binary, and U+FFFD would make it look like another encoding. */
const UNSAFE = /\uFFFD|\p{Cc}|\[(?=sound:|anki:|\[type:)/gu;

export function embedMarkdown(html: string, markdown: string): string {
  const inside = escapeForSpreadsheet(escapeForSpreadsheet(html).replaceAll(UNSAFE, toHtmlEntity));
  return `<div data-markdown="${markdown.replaceAll(ACTIVE_SIGNS, toHtmlEntity)}" data-checksum="${computeChecksum(inside)}">${inside}</div>`;
}

/** The Markdown of a cell that `withMarkdown` has written, or `null`. */
export function extractEmbeddedMarkdown(cell: string): string | null {
  const [, copy, checksum, inside = ''] =
    /^<div data-markdown="([^"]*)" data-checksum="(\w+)">([^]*)<\/div>$/.exec(cell) ?? [];
  if (copy === undefined || computeChecksum(inside) !== checksum) return null;
  return copy.replaceAll(/&#(\d{1,5});/g, (_, code: string) => String.fromCodePoint(Number(code)));
}
