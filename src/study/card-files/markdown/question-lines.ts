/** Finds the questions of a file that writes them as list items, bold lines or plain lines, and not as headings. */
import { looksLikeQuestion } from '../column-names.ts';
import { type MarkdownBlock, hasBlankLineAbove } from './block.ts';

/** Whether these words ask, even if they are bold or end in a line break. */
export const isMarkdownQuestion = (words: string): boolean =>
  looksLikeQuestion(words.replace(/(?:[*_\\ ]|<\/?b>|<br ?\/?>){1,9}$/, ''));

const BOLD_LINE = /^(?<sign>\*\*|__)(?<title>(?:(?!\k<sign>).){1,2000})\k<sign>(?<rest>.*)$/;

/** The question in a line, without its number and its bold type, and whatever follows it there. */
export function splitQuestionLine({ words }: MarkdownBlock): readonly [question: string, rest: string] {
  const { title, rest = '' } = BOLD_LINE.exec(words)?.groups ?? {};
  const after = rest.replace(/^\s*(?:<br ?\/?>|\\$|[-–—:](?= |$))?\s*/, '');
  if (title === undefined || (after !== '' && !isMarkdownQuestion(title))) {
    return [words.replace(/ *(?:\\|<br ?\/?>)$/, ''), ''];
  }
  return [title.replace(/^\d{1,4}\\?[.)] +/, '').trim(), after];
}

const asks = (block: MarkdownBlock): boolean => isMarkdownQuestion(splitQuestionLine(block)[0]);
export const isTopLevelText = ({ kind, isQuoted, depth, marker }: MarkdownBlock): boolean =>
  kind === 'text' && !isQuoted && depth === Number(marker !== '');

/** Each way of writing a question picks its lines. Not every question has a question mark, as in "Name three logs". */
const ways: Readonly<Record<string, (blocks: readonly MarkdownBlock[]) => readonly MarkdownBlock[]>> = {
  numbered: (blocks) => {
    let expected = 1;
    let isInAnswerList = false;
    return blocks.filter((block) => {
      const number = isTopLevelText(block) ? Number.parseInt(block.marker) : Number.NaN;
      if (block.level > 0) [expected, isInAnswerList] = [1, false];
      if (Number.isNaN(number)) return false;
      // An answer may have a numbered list of its own, which starts again at 1.
      isInAnswerList = !asks(block) && (isInAnswerList || number !== expected);
      if (!isInAnswerList) expected = number + 1;
      return !isInAnswerList;
    });
  },
  bold: (blocks) => {
    const lines = blocks.filter((block) => isTopLevelText(block) && splitQuestionLine(block)[0] !== block.words);
    const bold = lines.filter((block) => BOLD_LINE.test(block.words) && !block.words.includes(':*'));
    const mostlyAsk = bold.filter(asks).length >= bold.length / 2;
    // Among questions, a bold word such as "Example" is a part of an answer.
    return bold.filter((block) => !mostlyAsk || asks(block) || splitQuestionLine(block)[0].split(' ').length > 2);
  },
  bulleted: (blocks) =>
    blocks.filter((block, at) => {
      const next = blocks[at + 1];
      const hasInner = next !== undefined && next.depth > Number(next.marker !== '');
      return isTopLevelText(block) && /^[-*+]/.test(block.marker) && (asks(block) || hasInner);
    }),
  plain: (blocks) =>
    blocks.filter((block, at) => {
      const beginsParagraph = hasBlankLineAbove(block) || blocks[at - 1]?.kind !== 'text';
      return isTopLevelText(block) && block.marker === '' && beginsParagraph && asks(block);
    }),
};

/** The lines of the way with the most questions that have an answer. */
export function findQuestionLines(blocks: readonly MarkdownBlock[]): ReadonlySet<MarkdownBlock> {
  const found = Object.values(ways).map((linesOf) => {
    const lines = linesOf(blocks);
    const own = new Set(lines);
    const isAnswer = (next?: MarkdownBlock): boolean => next !== undefined && next.level === 0 && !own.has(next);
    const answered = blocks.filter(
      (block, at) => own.has(block) && (isAnswer(blocks[at + 1]) || splitQuestionLine(block)[1]),
    );
    const asking = answered.filter(asks).length;
    return { own, answered: answered.length, asking: asking >= lines.length / 2 ? asking : 0 };
  });
  const [best] = found.toSorted((one, other) => other.asking - one.asking || other.answered - one.answered);
  return best && best.answered >= best.own.size / 2 ? best.own : new Set();
}
