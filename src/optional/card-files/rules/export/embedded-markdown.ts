/**
 * A formatted side is exported as HTML for Anki, inside an element that also holds its Markdown source, so that Quorum
 * can re-import exactly the same card. A checksum detects whether the HTML has been edited since, in which case the
 * HTML is used instead.
 */
import { computeChecksum } from '#base/checksum.ts';
import { toHtmlEntity, escapeForSpreadsheet } from './anki-text-export.ts';

/**
 * Characters to escape in the embedded Markdown, so that neither a spreadsheet nor Anki interprets it. Anki looks for
 * clozes, formulas and sounds everywhere, even in attributes.
 */
const MARKDOWN_ESCAPE_PATTERN = /["&<>{}[\\=+@＝＋－＠\uFFFD\p{Cc}-]/gu;
/**
 * Characters to escape in the HTML. Control characters would make the file look binary, and U+FFFD would make it look
 * like another encoding. The brackets would start one of Anki's own tags.
 */
const HTML_ESCAPE_PATTERN = /\uFFFD|\p{Cc}|\[(?=sound:|anki:|\[type:)/gu;

/** Wraps `html` in a `<div>` whose attributes hold the side's Markdown and a checksum of the HTML. */
export function embedMarkdown(html: string, markdown: string): string {
  const innerHtml = escapeForSpreadsheet(escapeForSpreadsheet(html).replaceAll(HTML_ESCAPE_PATTERN, toHtmlEntity));
  return `<div data-markdown="${markdown.replaceAll(MARKDOWN_ESCAPE_PATTERN, toHtmlEntity)}" data-checksum="${computeChecksum(innerHtml)}">${innerHtml}</div>`;
}

/** Returns the Markdown in a cell written by `embedMarkdown`, or `null` if there's none or the HTML has been edited. */
export function extractEmbeddedMarkdown(cell: string): string | null {
  const [, escapedMarkdown, checksum, innerHtml = ''] =
    /^<div data-markdown="([^"]*)" data-checksum="(\w+)">([^]*)<\/div>$/.exec(cell) ?? [];
  if (escapedMarkdown === undefined || computeChecksum(innerHtml) !== checksum) return null;
  return escapedMarkdown.replaceAll(/&#(\d{1,5});/g, (_, code: string) => String.fromCodePoint(Number(code)));
}
