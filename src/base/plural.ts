/** Formats a count with its noun: "1 card", "12 cards". */
export const formatCount = (count: number, singular: string, plural?: string): string =>
  `${count} ${pluralise(count, singular, plural)}`;

/** Returns the noun that agrees with `count`, without the number itself: "card" or "cards". */
export const pluralise = (count: number, singular: string, plural = `${singular}s`): string =>
  count === 1 ? singular : plural;
