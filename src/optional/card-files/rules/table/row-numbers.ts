import { findColumnRole, hasBothSideNames } from './column-names.ts';
import type { SourceRow } from './source-rows.ts';

const NUMBER_NAME_PATTERN = /^(?:#|№|n[or°º]\.?|id|number|index)$/i;

/**
 * Returns the column that only numbers the rows, or -1. It's either named like "#" or "No.", or comes first and counts
 * up, perhaps starting again for each table. The numbers are content if the cards would lack a side without them.
 */
export function findRowNumberColumn(rows: readonly SourceRow[], names: readonly string[]): number {
  const filledColumns = [...names.keys()].filter((column) => rows.some(({ cells }) => cells[column]?.trim()));
  const isTags = (column: number): boolean => /^(?:tags|topic)$/.test(findColumnRole(names[column] ?? '') ?? '');
  if (filledColumns.filter((column) => !isTags(column)).length < 3) return -1;
  // A later "Number" or "Index" may be the answer, unless another column is. A column called "A" may be an option.
  const candidates = hasBothSideNames(names.filter(({ length }) => length > 1))
    ? filledColumns
    : filledColumns.slice(0, 1);
  const isRowNumber = (column: number): boolean => {
    const name = names[column] ?? '';
    const isNamed = NUMBER_NAME_PATTERN.test(name);
    if (!isNamed && (column !== filledColumns[0] || (findColumnRole(name) ?? 'other') !== 'other')) return false;
    // A header row that's repeated, or a line between two tables, has no number.
    const numbers = rows.flatMap(({ cells }) => /^\s*(\d+)[.)]?\s*$/.exec(cells[column] ?? '')?.[1] ?? []).map(Number);
    const countsUp = numbers.every((number, index) => number <= 1 || number === (numbers[index - 1] ?? 0) + 1);
    const areFlags = numbers.length > 2 && numbers.every((number) => number <= 1);
    return (
      numbers.length > 0.8 * rows.length &&
      (isNamed || (countsUp && !areFlags && (numbers.at(1) ?? 2) > (numbers[0] ?? 0)))
    );
  };
  return candidates.find(isRowNumber) ?? -1;
}
