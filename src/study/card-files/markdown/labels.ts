/** The labels that name the sides of a card, such as `Q:`, `**Answer**:` or a heading "Front". */
import type { MarkdownBlock } from './block.ts';

export interface SideLabel {
  /** In lower case, such as "q". */
  readonly name: string;
  /** The words of its block after it. */
  readonly rest: string;
}

const patternOf = (names: string): RegExp =>
  new RegExp(
    `^(?:\\d{1,4}[.)] +)?(\\*\\*|__)?(?<name>${names})(?:(?: ?\\d{1,4}(\\1)?[.)]|(?: ?\\d{1,4})?(\\1)? ?[:：](?!:))(\\1)? *|(?<alone>)$)`,
    'i',
  );

const patterns = {
  question: patternOf('Q|Question|Front|Frage'),
  answer: patternOf('A|Answer|Back|Back Extra|Antwort|Ans'),
};

export function parseSideLabel(
  { words, level }: Pick<MarkdownBlock, 'words' | 'level'>,
  side: keyof typeof patterns,
): SideLabel | null {
  const found = patterns[side].exec(words);
  // A name without a colon is only a label as a heading.
  if (found === null || (found.groups?.['alone'] !== undefined && level === 0)) return null;
  const [all, bold] = found;
  const rest = words.slice(all.length);
  // In "**Q: Why?**" the marks enclose the whole line.
  const isOpen = bold !== undefined && all.split(bold).length === 2;
  return { name: found.groups?.['name']?.toLowerCase() ?? '', rest: isOpen ? rest.replace(bold, '') : rest };
}

/** In a quiz, "A:" is the first option, and "B:" follows it. */
export const hasQuizOptions = (text: string): boolean => /^[\s>*_-]{0,40}B[*_]{0,2}[:.)]/m.test(text);

/** In "A: Atomicity" above "C: Consistency", the letter is a part of the answer. */
export const isLetteredList = (text: string): boolean =>
  hasQuizOptions(text) || /^[*_]{0,2}[C-PR-Z][*_]{0,2}:\W/m.test(text);

export function stripAnswerLabel(answer: string): string {
  const [line = ''] = answer.split('\n', 1);
  // Neither `a:hover`, `a1.large` nor `A:\` begins with a label.
  const label = /^a\d*[:.)]\S|^A:\\/.test(line) ? null : parseSideLabel({ words: line, level: 0 }, 'answer');
  if (label === null || label.name.startsWith('back') || (label.name === 'a' && isLetteredList(answer))) return answer;
  return (label.rest + answer.slice(line.length)).replace(/^\n+/, '');
}
