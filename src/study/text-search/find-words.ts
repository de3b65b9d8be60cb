/** Prepares a text for searching: lower case, without accents, and with one kind of apostrophe and dash. */
export const normaliseForSearch = (text: string): string =>
  text
    .normalize('NFD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll('’', "'")
    .replaceAll(/[‐‑–—]/g, '-')
    .toLowerCase();

/** The words of a query, normalized. A query of blanks has none. */
export const splitQueryWords = (query: string): readonly string[] =>
  normaliseForSearch(query).split(/\s+/).filter(Boolean);

/** Whether a word in `text` begins with `beginning`. Both must be normalized already. */
export function hasWordWithPrefix(text: string, beginning: string): boolean {
  for (let at = text.indexOf(beginning); at >= 0; at = text.indexOf(beginning, at + 1)) {
    const before = text[at - 1];
    if (before === undefined || !/[\p{L}\p{N}]/u.test(before)) return true;
  }
  return false;
}
