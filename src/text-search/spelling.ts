/** Decides which words count as the same word, although their endings differ or one of them has a typo. */

/** Cuts off common English endings, so that "charge", "charged" and "charging" all become "charg". */
export const stemOf = (word: string): string =>
  word
    .replace(/(..)ie[sd]$/, '$1y')
    .replace(/(..[^su])s$/, '$1')
    .replace(/(...)(ing|ed|ly)$/, '$1')
    .replace(/(...t)ion$/, '$1')
    .replace(/(...en)c[ey]$/, '$1t')
    .replace(/(...)ability$/, '$1abl')
    .replace(/(...)e$/, '$1')
    .replace(/(...)is(at|abl)?$/, '$1iz$2')
    .replace(/(..)([bdgmnpt])\2$/, '$1$2');

/** The known words that need the fewest corrections. Long words may have two typos, and short ones and numbers none. */
export function correctionsOf(typed: string, known: readonly string[]): readonly string[] {
  if (typed.length < 4 || /\d/.test(typed)) return [];
  const within = (typos: number) => known.filter((word) => isWithin(typos, typed, word));
  const nearest = within(1);
  return nearest.length === 0 && typed.length > 7 ? within(2) : nearest;
}

/** A typo is a letter that is wrong, missing or extra, or two neighbours that have changed places. */
function isWithin(typos: number, one: string, other: string): boolean {
  if (one === other) return true;
  if (typos === 0 || Math.abs(one.length - other.length) > typos) return false;
  let at = 0;
  while (one[at] === other[at]) at++;
  const skipping = (here: number, there: number) => isWithin(typos - 1, one.slice(at + here), other.slice(at + there));
  const isSwapped = one[at] === other[at + 1] && one[at + 1] === other[at];
  return skipping(1, 1) || skipping(1, 0) || skipping(0, 1) || (isSwapped && skipping(2, 2));
}
