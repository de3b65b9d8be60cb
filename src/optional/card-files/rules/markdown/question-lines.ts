/** Finds the questions in a file that writes them as list items, bold lines or plain lines instead of headings. */
import { looksLikeQuestion } from '#optional/card-files/rules/table/column-names.ts';
import { type MarkdownBlock, hasBlankLineAbove } from './block.ts';

/** Whether the text is a question, ignoring any trailing emphasis markers or line break. */
export const isMarkdownQuestion = (text: string): boolean =>
  looksLikeQuestion(text.replace(/(?:[*_\\ ]|<\/?b>|<br ?\/?>){1,9}$/, ''));

/** Matches a line that starts with bold text: `**title**rest` or `__title__rest`. */
const BOLD_LINE_PATTERN = /^(?<sign>\*\*|__)(?<title>(?:(?!\k<sign>).){1,2000})\k<sign>(?<rest>.*)$/;

/**
 * Splits a line that starts in bold into its question, without a number or bold markers, and the text after it. Text
 * may only follow if the bold part is a question. Any other line is returned whole, apart from a trailing line break.
 */
export function splitQuestionLine({ words }: MarkdownBlock): readonly [question: string, rest: string] {
  const { title, rest = '' } = BOLD_LINE_PATTERN.exec(words)?.groups ?? {};
  const afterTitle = rest.replace(/^\s*(?:<br ?\/?>|\\$|[-–—:](?= |$))?\s*/, '');
  if (title === undefined || (afterTitle !== '' && !isMarkdownQuestion(title))) {
    return [words.replace(/ *(?:\\|<br ?\/?>)$/, ''), ''];
  }
  return [title.replace(/^\d{1,4}\\?[.)] +/, '').trim(), afterTitle];
}

const isQuestion = (block: MarkdownBlock): boolean => isMarkdownQuestion(splitQuestionLine(block)[0]);
/** Whether the block is unquoted text that's either outside any list or the first line of a top-level item. */
export const isTopLevelText = ({ kind, isQuoted, depth, marker }: MarkdownBlock): boolean =>
  kind === 'text' && !isQuoted && depth === Number(marker !== '');

/**
 * Each function finds the question lines for one format. Not every question has a question mark, as in "Name three
 * logs".
 */
const lineFindersByFormat: Readonly<Record<string, (blocks: readonly MarkdownBlock[]) => readonly MarkdownBlock[]>> = {
  numbered: (blocks) => {
    let expectedNumber = 1;
    let isInAnswerList = false;
    return blocks.filter((block) => {
      const number = isTopLevelText(block) ? Number.parseInt(block.marker) : Number.NaN;
      if (block.level > 0) [expectedNumber, isInAnswerList] = [1, false];
      if (Number.isNaN(number)) return false;
      // An answer may have a numbered list of its own, which starts again at 1.
      isInAnswerList = !isQuestion(block) && (isInAnswerList || number !== expectedNumber);
      if (!isInAnswerList) expectedNumber = number + 1;
      return !isInAnswerList;
    });
  },
  bold: (blocks) => {
    const lines = blocks.filter((block) => isTopLevelText(block) && splitQuestionLine(block)[0] !== block.words);
    // Bold text that ends in a colon, such as `**Note:**`, isn't a question line.
    const boldLines = lines.filter((block) => BOLD_LINE_PATTERN.test(block.words) && !block.words.includes(':*'));
    const areMostlyQuestions = boldLines.filter(isQuestion).length >= boldLines.length / 2;
    // If at least half the bold lines are questions, any other bold line of one or two words, such as "Example", is
    // part of an answer.
    return boldLines.filter(
      (block) => !areMostlyQuestions || isQuestion(block) || splitQuestionLine(block)[0].split(' ').length > 2,
    );
  },
  bulleted: (blocks) =>
    blocks.filter((block, index) => {
      const next = blocks[index + 1];
      // A bullet counts towards its own depth, so the next block is nested if it's an item at depth 2 or more, or other
      // text at depth 1 or more.
      const hasNestedContent = next !== undefined && next.depth > Number(next.marker !== '');
      return isTopLevelText(block) && /^[-*+]/.test(block.marker) && (isQuestion(block) || hasNestedContent);
    }),
  plain: (blocks) =>
    blocks.filter((block, index) => {
      const startsParagraph = hasBlankLineAbove(block) || blocks[index - 1]?.kind !== 'text';
      return isTopLevelText(block) && block.marker === '' && startsParagraph && isQuestion(block);
    }),
};

/**
 * Returns the question lines for whichever format finds the most answered questions. Returns an empty set if fewer than
 * half of that format's lines have an answer.
 */
export function findQuestionLines(blocks: readonly MarkdownBlock[]): ReadonlySet<MarkdownBlock> {
  const candidates = Object.values(lineFindersByFormat).map((findLines) => {
    const lines = findLines(blocks);
    const lineSet = new Set(lines);
    const isAnswer = (next?: MarkdownBlock): boolean => next !== undefined && next.level === 0 && !lineSet.has(next);
    const answeredLines = blocks.filter(
      (block, index) => lineSet.has(block) && (isAnswer(blocks[index + 1]) || splitQuestionLine(block)[1]),
    );
    const questionCount = answeredLines.filter(isQuestion).length;
    return {
      lineSet,
      answeredCount: answeredLines.length,
      // As with headings, question marks only count if at least half the lines have one.
      questionCount: questionCount >= lines.length / 2 ? questionCount : 0,
    };
  });
  const [best] = candidates.toSorted((a, b) => b.questionCount - a.questionCount || b.answeredCount - a.answeredCount);
  return best && best.answeredCount >= best.lineSet.size / 2 ? best.lineSet : new Set();
}
