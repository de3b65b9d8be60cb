/** Joins words as in a sentence: "A", "A and B", "A, B and C". */
export const formatList = (words: readonly (string | number)[]): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
