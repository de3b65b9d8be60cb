/**
 * Returns the candidate that the author probably meant, ignoring case, or `undefined` if none is close. A candidate is
 * close if it's within one edit per three input characters (minimum one edit). For an input of four or more characters,
 * it's also close if it starts or ends with the input.
 */
export function findNearestWord(input: string, candidates: readonly string[]): string | undefined {
  const word = input.toLowerCase();
  const isNear = (candidate: string): boolean =>
    computeEditDistance(word, candidate) <= Math.max(1, Math.floor(word.length / 3)) ||
    (word.length > 3 && (candidate.startsWith(word) || candidate.endsWith(word)));
  return candidates
    .filter((candidate) => isNear(candidate.toLowerCase()))
    .toSorted((a, b) => computeEditDistance(word, a.toLowerCase()) - computeEditDistance(word, b.toLowerCase()))[0];
}

/**
 * Computes the restricted Damerau-Levenshtein distance, in which an edit inserts, deletes or replaces a character, or
 * swaps two adjacent ones.
 */
function computeEditDistance(source: string, target: string): number {
  // `distances[row][column]` is the distance between the first `row` characters of `source` and the first `column` of
  // `target`.
  const distances: number[][] = [];
  const getDistance = (row: number, column: number): number => distances[row]?.[column] ?? Infinity;
  for (let row = 0; row <= source.length; row++) {
    const currentRow = [row];
    distances.push(currentRow);
    for (let column = 1; column <= target.length; column++) {
      const isTransposition = source[row - 1] === target[column - 2] && source[row - 2] === target[column - 1];
      currentRow.push(
        Math.min(
          getDistance(row - 1, column) + 1,
          getDistance(row, column - 1) + 1,
          getDistance(row - 1, column - 1) + (source[row - 1] === target[column - 1] ? 0 : 1),
          isTransposition ? getDistance(row - 2, column - 2) + 1 : Infinity,
        ),
      );
    }
  }
  return getDistance(source.length, target.length);
}
