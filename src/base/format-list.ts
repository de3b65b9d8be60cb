/** Formats a list for use in a sentence: "A", "A and B", "A, B and C". */
export const formatList = (items: readonly (string | number)[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
