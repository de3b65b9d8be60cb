/** Recognises a table in which each option's column has a column of flags, whatever those are called. */
import { fractionWhere } from '#optional/card-files/rules/table/source-rows.ts';
import { isFlag, listMarks, looksLikeMarks, normaliseMark } from './flags.ts';
import type { QuizColumns } from './quiz-item.ts';
import { groupIntoSeries } from './quiz-names.ts';

type Columns = readonly number[];

/** `columns` are those that could have options or flags. */
export function findFlagColumns(
  names: readonly string[],
  rows: readonly (readonly string[])[],
  columns: Columns,
): QuizColumns | undefined {
  const getCells = (row: readonly string[], indexes: Columns): readonly string[] =>
    indexes.map((index) => row[index] ?? '');
  const match = listColumnPairs(names, columns)
    .flatMap(([first, second]) => [
      { options: first, keys: second },
      { options: second, keys: first },
    ])
    .find(({ options, keys }) => {
      const keyCells = rows.flatMap((row) => getCells(row, keys));
      const marks = listMarks(keyCells);
      const isMixed = (row: readonly string[]): boolean => {
        const flags = getCells(row, keys).filter((_, index) => row[options[index] ?? -1]);
        return new Set(flags.map(normaliseMark)).size === 2;
      };
      const areMarks = names[keys[0] ?? -1] === '' ? marks.every(isFlag) : looksLikeMarks(keyCells);
      const optionCount = listMarks(rows.flatMap((row) => getCells(row, options))).length;
      return areMarks && optionCount > marks.length && fractionWhere(rows, isMixed) > 0.5;
    });
  return match && { list: -1, options: match.options.map((index) => ({ index })), keys: match.keys };
}

/** Pairs each series of names, such as "Richtig 1" and "Richtig 2", with another or with the columns beside it. Columns without names take turns, or come in two halves. */
function listColumnPairs(names: readonly string[], columns: Columns): readonly (readonly [Columns, Columns])[] {
  if (columns.some((column) => names[column] !== '')) {
    const series = groupIntoSeries(names, columns);
    return series
      .filter(({ length }) => length > 1)
      .flatMap((first) => {
        const neighbours = [-1, 1].map((offset) => first.map((column) => column + offset));
        const isPartner = (other: Columns): boolean =>
          other.length === first.length && other.every((column) => columns.includes(column) && !first.includes(column));
        return [...series, ...neighbours].filter(isPartner).map((second) => [first, second] as const);
      });
  }
  // The longest come first. Any columns after them may be an explanation or tags.
  const counts = Array.from({ length: Math.floor(columns.length / 2) - 1 }, (_, index) => index + 2).reverse();
  return counts.flatMap((count) => {
    const used = columns.slice(0, 2 * count);
    return [
      [used.filter((_, index) => index % 2 === 0), used.filter((_, index) => index % 2 === 1)],
      [used.slice(0, count), used.slice(count)],
    ] as const;
  });
}
