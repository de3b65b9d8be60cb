/** Recognises the letters and digits that label a quiz's options, whatever language the rest of the file is in. */

const ALPHABETS = ['abcdefgh', 'абвгде', 'αβγδε', 'أبجد', 'אבגד', 'กขคง', 'アイウエオ', '甲乙丙丁', '가나다라마'];
const NUMERALS = ['01234567', '12345678', '一二三四五'];
const LABELS_BY_FIRST = new Map([...ALPHABETS, ...NUMERALS].map((labels) => [labels.charAt(0), labels]));
const FIRST_LABEL_PATTERN = new RegExp([...LABELS_BY_FIRST.keys()].join('|'), 'g');

export interface OptionColumn {
  readonly index: number;
  readonly label?: string | undefined;
}

/** Returns the position of a lower-case letter in its alphabet, counting from 0, or -1 if it can't label an option. */
export const findLetterPosition = (label: string): number =>
  label.length === 1 ? Math.max(...ALPHABETS.map((alphabet) => alphabet.indexOf(label))) : -1;

/**
 * Finds the first of the longest series of names that differ only in a label, such as "Opción A" and "Opción B", or
 * "1. Antwort" and "2. Antwort". Returns an empty list if there's none.
 */
export function findLabelledColumns(columnNames: readonly string[]): readonly OptionColumn[] {
  const names = columnNames.map((name) => name.slice(0, 60).normalize('NFKC').trim().toLowerCase());
  const allSeries = names.flatMap((name) =>
    Array.from(name.matchAll(FIRST_LABEL_PATTERN), ({ 0: firstLabel, index: offset }) => {
      const columns = Array.from(LABELS_BY_FIRST.get(firstLabel) ?? '', (label) => ({
        label,
        index: names.indexOf(name.slice(0, offset) + label + name.slice(offset + 1)),
      }));
      const end = columns.findIndex(({ index }) => index < 0);
      return end < 0 ? columns : columns.slice(0, end);
    }),
  );
  return allSeries.filter(({ length }) => length > 1).sort((a, b) => b.length - a.length)[0] ?? [];
}
