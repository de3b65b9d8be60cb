/** The known word that was probably meant: one that differs by a slip or two, or that begins or ends with the written one. */
export function findNearestWord(written: string, known: readonly string[]): string | undefined {
  const word = written.toLowerCase();
  const isNear = (other: string): boolean =>
    slipsBetween(word, other) <= Math.max(1, Math.floor(word.length / 3)) ||
    (word.length > 3 && (other.startsWith(word) || other.endsWith(word)));
  return known
    .filter((each) => isNear(each.toLowerCase()))
    .toSorted((one, other) => slipsBetween(word, one.toLowerCase()) - slipsBetween(word, other.toLowerCase()))[0];
}

/** A slip adds, drops or changes a letter, or swaps two neighbours. */
function slipsBetween(one: string, other: string): number {
  const table: number[][] = [];
  const slipsAt = (row: number, column: number): number => table[row]?.[column] ?? Infinity;
  for (let row = 0; row <= one.length; row++) {
    const cells = [row];
    table.push(cells);
    for (let column = 1; column <= other.length; column++) {
      const isSwap = one[row - 1] === other[column - 2] && one[row - 2] === other[column - 1];
      cells.push(
        Math.min(
          slipsAt(row - 1, column) + 1,
          slipsAt(row, column - 1) + 1,
          slipsAt(row - 1, column - 1) + (one[row - 1] === other[column - 1] ? 0 : 1),
          isSwap ? slipsAt(row - 2, column - 2) + 1 : Infinity,
        ),
      );
    }
  }
  return slipsAt(one.length, other.length);
}
