/**
 * Tells the tags of a field from text that only looks like one. Hand-written fields leave `List<T>` and `a<b` unescaped,
 * and a browser would swallow them, but within a real tag nothing is touched.
 */

export const BLOCK_TAG_PATTERN =
  'div|p|li|ul|ol|dl|dt|dd|tr|table|h[1-6]|hr|pre|blockquote|section|details|summary|center|figure';
const INLINE = 'a|b|i|u|s|em|strong|span|font|code|kbd|sub|sup|br|img|td|th|tbody|thead|source|link|meta|input|wbr';
const knownName = new RegExp(`^(?:${BLOCK_TAG_PATTERN}|${INLINE})$`);

export function escapeNonTags(html: string): string {
  const closed = new Set(Array.from(html.matchAll(/<\/([\w:-]+)\s*>/g), ([, name = '']) => name.toLowerCase()));
  const opening = /<!--[^]*?(?:-->|$)|<([a-z][\w:-]*)/gi;
  const pieces: string[] = [];
  let done = 0;
  for (let found = opening.exec(html); found; found = opening.exec(html)) {
    const { 1: name, index } = found;
    const from = opening.lastIndex;
    if (name === undefined) continue;
    const end = /[\s/>]/.test(html.charAt(from)) ? endOfTag(html, from) : from;
    const isClosed = closed.has(name.toLowerCase());
    opening.lastIndex = end;
    if (html[end] !== '>' || !isTag(name, html.slice(from, end), isClosed, html.charAt(index - 1))) {
      pieces.push(html.slice(done, index), html.slice(index, end).replaceAll('<', '&lt;'));
      done = end;
    } else if (/^(?:script|style)$/i.test(name)) {
      const closing = new RegExp(`</${name}|$`, 'gi');
      closing.lastIndex = end;
      opening.lastIndex = closing.exec(html)?.index ?? html.length;
    }
  }
  return pieces.join('') + html.slice(done);
}

/**
 * Where HTML is only a guess, a word in angle brackets is text unless its closing tag follows or it needs none, as in
 * Markdown. Items and cells need none within their list or table.
 */
export function escapeUnclosedTags(html: string): string {
  const closings = new Map(
    Array.from(html.matchAll(/<\/(\w+)\s*>/g), ({ 1: name = '', index }) => [name.toLowerCase(), index]),
  );
  return html.replaceAll(/<([a-z]\w*)\s*>/gi, (tag, typed: string, at: number) => {
    const name = typed.toLowerCase();
    const closers = /^(?:li|d[dt]|t[dhr]|tbody|thead)$/.test(name) ? [name, 'ul', 'ol', 'dl', 'table'] : [name];
    const isMarkup = /^(?:w?br|hr)$/.test(name) || closers.some((closer) => (closings.get(closer) ?? -1) > at);
    return isMarkup ? tag : `&lt;${tag.slice(1)}`;
  });
}

/** The index of the first angle bracket that is not in the value of an attribute. */
function endOfTag(html: string, from: number): number {
  const sign = /[<>]|=\s*(?:"[^"]*"|'[^']*')/g;
  sign.lastIndex = from;
  for (let found = sign.exec(html); found; found = sign.exec(html)) if (found[0].length === 1) return found.index;
  return html.length;
}

function isTag(name: string, attributes: string, isClosed: boolean, before: string): boolean {
  if (isClosed || /\/$|\s[a-z][\w:-]*\s?=(?!=)/i.test(attributes)) return true;
  const isType = /\w/.test(before) && /^[A-Z][a-z]*$/.test(name) && !/^(?:br|hr|p|li)$/i.test(name);
  return knownName.test(name.toLowerCase()) && !isType && /^(?:hidden|open|checked|disabled)?$/.test(attributes.trim());
}

/** What releases up to 1.0.0d did instead. It also escapes within tags, but rows are recognised by its result. */
export function escapeNonTagsLegacy(html: string): string {
  const closed = new Set(html.match(/<\/[\w:-]+>/g));
  return html.replaceAll(/<([a-z][\w:-]*)(?=([^<>]{0,2000}>)?)/gi, (whole, name: string, rest: string | undefined) => {
    const isKept = knownName.test(name.toLowerCase()) || /\w=|\/>/.test(rest ?? '') || closed.has(`</${name}>`);
    return isKept && (rest !== undefined || /^(?:img|span|div)$/.test(name)) ? whole : `&lt;${whole.slice(1)}`;
  });
}
