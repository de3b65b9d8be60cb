/** Parses the labels that mark a card's sides, such as `Q:`, `**Answer**:` or the heading "Front". */
import type { MarkdownBlock } from './block.ts';

export interface SideLabel {
  /** In lower case, such as "q". */
  readonly name: string;
  /** The rest of the block's text after the label. */
  readonly rest: string;
}

/**
 * Matches one of `names`, optionally numbered or bold, followed by a colon or, after a number, by `.` or `)`. Examples
 * are `Q:`, `**Question**:` and `Q1.`. The group `alone` matches if the name has nothing after it. Group 1 is the bold
 * marker.
 */
const buildLabelPattern = (names: string, aloneSuffix = ''): RegExp =>
  new RegExp(
    `^(?:\\d{1,4}[.)] +)?(\\*\\*|__)?(?<name>${names})(?:(?: ?\\d{1,4}(\\1)?[.)]|(?: ?\\d{1,4})?(\\1)? ?[:：](?!:))(\\1)? *|(?<alone>${aloneSuffix})$)`,
    'iu',
  );

const labelPatterns = {
  question: buildLabelPattern('Q|Question|Front|Frage'),
  answer: buildLabelPattern('A|Answer|Back|Back Extra|Antwort|Ans'),
  /** Up to three words in any language, for `label-pair.ts`. A URL's scheme isn't a label. */
  any: buildLabelPattern('(?!\\w+:[/\\\\])[\\p{L}\\p{M}]{1,20}(?: [\\p{L}\\p{M}]{1,20}){0,2}', '(?: ?\\d{1,4})?'),
};

/** Returns `null` if the block doesn't start with a label for this side. */
export function parseSideLabel(
  { words, level }: Pick<MarkdownBlock, 'words' | 'level'>,
  side: keyof typeof labelPatterns,
): SideLabel | null {
  const match = labelPatterns[side].exec(words);
  // A name without a colon only counts as a label in a heading.
  if (match === null || (match.groups?.['alone'] !== undefined && level === 0)) return null;
  const [labelText, boldMarker] = match;
  const rest = words.slice(labelText.length);
  // In "**Q: Why?**", the bold markers enclose the whole line.
  const isBoldUnclosed = boldMarker !== undefined && labelText.split(boldMarker).length === 2;
  return {
    name: match.groups?.['name']?.toLowerCase() ?? '',
    rest: isBoldUnclosed ? rest.replace(boldMarker, '') : rest,
  };
}

/** Whether a line starts with "B:", "B." or "B)", in which case "A:" is a quiz's first option and not a label. */
export const hasQuizOptions = (text: string): boolean => /^[\s>*_-]{0,40}B[*_]{0,2}[:.)]/m.test(text);

/**
 * Whether the text has quiz options, or a line with another one-letter label apart from "Q:", as in "A: Atomicity"
 * followed by "C: Consistency". The "A:" is then part of the answer and not a label.
 */
export const isLetteredList = (text: string): boolean =>
  hasQuizOptions(text) || /^[*_]{0,2}[C-PR-Z][*_]{0,2}:\W/m.test(text);

/** Removes a leading label such as "A:" or "Answer:". "Back:" and the "A:" of a lettered list are kept. */
export function stripAnswerLabel(answer: string): string {
  const [firstLine = ''] = answer.split('\n', 1);
  // Neither `a:hover`, `a1.large` nor `A:\` begins with a label.
  const label = /^a\d*[:.)]\S|^A:\\/.test(firstLine) ? null : parseSideLabel({ words: firstLine, level: 0 }, 'answer');
  if (label === null || label.name.startsWith('back') || (label.name === 'a' && isLetteredList(answer))) return answer;
  return (label.rest + answer.slice(firstLine.length)).replace(/^\n+/, '');
}
