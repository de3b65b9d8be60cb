/**
 * Distinguishes a field's real tags from text that only looks like a tag. Handwritten fields leave `List<T>` and `a<b`
 * unescaped, and a browser would swallow them. Anything inside a real tag is left alone.
 */

/** The names of block elements, as regex alternatives. `INLINE_TAG_PATTERN` has the other names that we recognise. */
export const BLOCK_TAG_PATTERN =
  'div|p|li|ul|ol|dl|dt|dd|tr|table|h[1-6]|hr|pre|blockquote|section|details|summary|center|figure';
const INLINE_TAG_PATTERN =
  'a|b|i|u|s|em|strong|span|font|code|kbd|sub|sup|br|img|td|th|tbody|thead|source|link|meta|input|wbr';
const KNOWN_TAG_REGEX = new RegExp(`^(?:${BLOCK_TAG_PATTERN}|${INLINE_TAG_PATTERN})$`);

/** Escapes each `<` that doesn't start a real tag. */
export function escapeNonTags(html: string): string {
  const closedTagNames = new Set(Array.from(html.matchAll(/<\/([\w:-]+)\s*>/g), ([, name = '']) => name.toLowerCase()));
  const openingTagRegex = /<!--[^]*?(?:-->|$)|<([a-z][\w:-]*)/gi;
  const chunks: string[] = [];
  let copiedUpTo = 0;
  for (let match = openingTagRegex.exec(html); match; match = openingTagRegex.exec(html)) {
    const { 1: name, index } = match;
    const nameEnd = openingTagRegex.lastIndex;
    // A match without a name is an HTML comment, which is left as it is.
    if (name === undefined) continue;
    const tagEnd = /[\s/>]/.test(html.charAt(nameEnd)) ? findTagEnd(html, nameEnd) : nameEnd;
    const isClosed = closedTagNames.has(name.toLowerCase());
    openingTagRegex.lastIndex = tagEnd;
    if (html[tagEnd] !== '>' || !isTag(name, html.slice(nameEnd, tagEnd), isClosed, html.charAt(index - 1))) {
      chunks.push(html.slice(copiedUpTo, index), html.slice(index, tagEnd).replaceAll('<', '&lt;'));
      copiedUpTo = tagEnd;
    } else if (/^(?:script|style)$/i.test(name)) {
      // Skip the content of a script or stylesheet, where `<` is never a tag.
      const closingTagRegex = new RegExp(`</${name}|$`, 'gi');
      closingTagRegex.lastIndex = tagEnd;
      openingTagRegex.lastIndex = closingTagRegex.exec(html)?.index ?? html.length;
    }
  }
  return chunks.join('') + html.slice(copiedUpTo);
}

/**
 * Escapes each tag that has no attributes and is never closed, such as the `<b>` in "the <b> tag". Use it on text that
 * we've only guessed is HTML. `<br>`, `<wbr>` and `<hr>` need no closing tag, and for a list item or table cell, the
 * end of a list or table is enough.
 */
export function escapeUnclosedTags(html: string): string {
  const lastClosingOffsets = new Map(
    Array.from(html.matchAll(/<\/(\w+)\s*>/g), ({ 1: name = '', index }) => [name.toLowerCase(), index]),
  );
  return html.replaceAll(/<([a-z]\w*)\s*>/gi, (tag, rawName: string, offset: number) => {
    const name = rawName.toLowerCase();
    const closingNames = /^(?:li|d[dt]|t[dhr]|tbody|thead)$/.test(name) ? [name, 'ul', 'ol', 'dl', 'table'] : [name];
    const isMarkup =
      /^(?:w?br|hr)$/.test(name) ||
      closingNames.some((closingName) => (lastClosingOffsets.get(closingName) ?? -1) > offset);
    return isMarkup ? tag : `&lt;${tag.slice(1)}`;
  });
}

/** Returns the index of the first angle bracket that isn't inside a quoted attribute value, or else `html.length`. */
function findTagEnd(html: string, start: number): number {
  const bracketOrValueRegex = /[<>]|=\s*(?:"[^"]*"|'[^']*')/g;
  bracketOrValueRegex.lastIndex = start;
  for (let match = bracketOrValueRegex.exec(html); match; match = bracketOrValueRegex.exec(html)) {
    if (match[0].length === 1) return match.index;
  }
  return html.length;
}

/**
 * A tag is real if the field closes it, it closes itself or it has a `name=` attribute. Otherwise it needs a known
 * name, at most one boolean attribute, and not to look like a generic type such as `List<B>`.
 */
function isTag(name: string, attributes: string, isClosed: boolean, precedingCharacter: string): boolean {
  if (isClosed || /\/$|\s[a-z][\w:-]*\s?=(?!=)/i.test(attributes)) return true;
  const isGenericType = /\w/.test(precedingCharacter) && /^[A-Z][a-z]*$/.test(name) && !/^(?:br|hr|p|li)$/i.test(name);
  return (
    KNOWN_TAG_REGEX.test(name.toLowerCase()) &&
    !isGenericType &&
    /^(?:hidden|open|checked|disabled)?$/.test(attributes.trim())
  );
}
