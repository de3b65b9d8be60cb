/**
 * A formatted side travels as HTML for Anki, inside an element that also holds its Markdown, so that Quorum reads exactly
 * the same card again. A checksum shows whether somebody has edited the HTML since, which then counts instead.
 */
import { checksumOf } from '#base/checksum.ts';
import { entityOf, harmless } from './anki-text-export.ts';

/** Neither Anki, which looks for gaps, formulas and sounds everywhere, nor a spreadsheet finds anything in the copy. */
const ACTIVE_SIGNS = /["&<>{}[\\=+@＝＋－＠\uFFFD\p{Cc}-]/gu;
/** Control characters would make the file look binary, and U+FFFD would make it look like another encoding. */
const UNSAFE = /\uFFFD|\p{Cc}|\[(?=sound:|anki:|\[type:)/gu;

export function withMarkdown(html: string, markdown: string): string {
  const inside = harmless(harmless(html).replaceAll(UNSAFE, entityOf));
  return `<div data-markdown="${markdown.replaceAll(ACTIVE_SIGNS, entityOf)}" data-checksum="${checksumOf(inside)}">${inside}</div>`;
}

/** The Markdown of a cell that `withMarkdown` has written, or `null`. */
export function markdownIn(cell: string): string | null {
  const [, copy, checksum, inside = ''] =
    /^<div data-markdown="([^"]*)" data-checksum="(\w+)">([^]*)<\/div>$/.exec(cell) ?? [];
  if (copy === undefined || checksumOf(inside) !== checksum) return null;
  return copy.replaceAll(/&#(\d{1,5});/g, (_, code: string) => String.fromCodePoint(Number(code)));
}
