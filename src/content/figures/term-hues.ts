const HUES = ['teal', 'amber', 'indigo', 'plum'] as const;

/** The colours that the lessons give to terms 1 to 4, which then repeat. */
export const getTermHue = (term: number): string => HUES[(term + HUES.length - 1) % HUES.length] ?? 'teal';

/** For terms that are shown together. A term takes the next free colour if one of the three before it has its own. */
export function assignTermHues(terms: readonly number[]): Record<string, string> {
  const hues = new Map<number, string>();
  for (const term of [...new Set(terms)].toSorted((one, other) => one - other)) {
    const taken = [...hues.values()].slice(1 - HUES.length);
    const skipped = HUES.findIndex((_, offset) => !taken.includes(getTermHue(term + offset)));
    hues.set(term, getTermHue(term + skipped));
  }
  return Object.fromEntries(hues);
}
