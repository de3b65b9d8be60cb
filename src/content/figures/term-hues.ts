const HUES = ['teal', 'amber', 'indigo', 'plum'] as const;

/**
 * Returns the colour that lessons use for a Raft term. Terms 1 to 4 each have their own, and then the colours repeat.
 */
export const getTermHue = (term: number): string => HUES[(term + HUES.length - 1) % HUES.length] ?? 'teal';

/**
 * Returns a colour for each of the terms that are shown together, keyed by term. A term gets its default colour, or the
 * next free one if any of the three closest lower terms in the list already has that colour.
 */
export function assignTermHues(terms: readonly number[]): Record<string, string> {
  const hues = new Map<number, string>();
  for (const term of [...new Set(terms)].toSorted((a, b) => a - b)) {
    // The last three colours assigned. There are four in total, so at least one is always free.
    const recentHues = [...hues.values()].slice(1 - HUES.length);
    const freeOffset = HUES.findIndex((_, offset) => !recentHues.includes(getTermHue(term + offset)));
    hues.set(term, getTermHue(term + freeOffset));
  }
  return Object.fromEntries(hues);
}
