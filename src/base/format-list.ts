/**
 * Formats a list for use in a sentence: "A", "A and B", "A, B and C". This doesn't use `Intl.ListFormat`, because
 * creating a page's first one would delay Today by about 90 ms on a slow phone.
 */
export const formatList = (items: readonly (string | number)[], conjunction: 'and' | 'or' = 'and'): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}`;
