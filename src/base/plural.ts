/** A number with its noun: "1 card", "12 cards". */
export const formatCount = (count: number, one: string, many?: string): string =>
  `${count} ${pluralise(count, one, many)}`;

/** The noun alone, for a number that is shown elsewhere or not at all: "card", "cards". */
export const pluralise = (count: number, one: string, many = `${one}s`): string => (count === 1 ? one : many);
