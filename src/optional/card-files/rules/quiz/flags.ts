/** Recognises the values that tick an option or leave it unticked. We ask the learner about any others. */

const TICKED_PATTERN = /^(?:true|t|1(?:\.0+)?|yes|y|x|[✓✔✅☑])$/u;
const UNTICKED_PATTERN = /^(?:false|f|0(?:\.0+)?|no|n|[-–—✗✘❌☐]|)$/u;

/** Removes the differences that don't make it another mark: width, case, spaces and an emoji's variation selector. */
export const normaliseMark = (text: string): string =>
  text.normalize('NFKC').trim().toLowerCase().replace('\uFE0F', '');

export const isTicked = (text: string): boolean => TICKED_PATTERN.test(normaliseMark(text));

/** An empty cell is a flag too, because it leaves its option unticked. */
export const isFlag = (text: string): boolean => isTicked(text) || UNTICKED_PATTERN.test(normaliseMark(text));

/** Lists the different marks among the cells, apart from an empty one. */
export const listMarks = (cells: readonly string[]): readonly string[] => [
  ...new Set(Array.from(new Set(cells), normaliseMark).filter(Boolean)),
];

/** Besides right and wrong, a file may have partial credit or a typo. With more values, a column isn't flags. */
export const MAX_MARKS = 4;

/** Whether the cells are flags, or a few other values that keep coming back, such as "ja" and "nein". */
export function looksLikeMarks(cells: readonly string[]): boolean {
  const marks = listMarks(cells);
  return marks.every(isFlag) || marks.length <= Math.min(MAX_MARKS, cells.filter(Boolean).length / 2);
}
