/** Treats the headings of one level as questions, and the text below each heading as its answer. */
import { fractionWhere } from '#optional/card-files/rules/table/source-rows.ts';
import { type MarkdownBlock, type RawCard, splitBlocksAt } from './block.ts';
import { stripAnswerLabel } from './labels.ts';
import { isMarkdownQuestion, findQuestionLines, splitQuestionLine } from './question-lines.ts';
import { outlineToMarkdown, unnestBlocks, blocksToMarkdown } from './side-text.ts';
import { mapAncestorHeadings, headingPathToTag } from './topics.ts';

/** Among questions, any other heading gets a warning, because it may be a section such as "Licence". */
export function findHeadingCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  const rawCards = buildSectionCards(blocks, guessQuestionLevel(blocks), new Set());
  const isQuestion = ({ question }: RawCard): boolean => isMarkdownQuestion(question) || /[?？؟]\s/.test(question);
  if (fractionWhere(rawCards, isQuestion) <= 0.5) return rawCards;
  return rawCards.map((rawCard) =>
    isQuestion(rawCard) ? rawCard : { ...rawCard, warnings: [{ kind: 'notQuestion' }] },
  );
}

/** A question line is treated as a heading one level deeper than any real heading. */
const QUESTION_LINE_LEVEL = 7;

/** Finds the cards in a file whose questions are list items, bold lines or plain lines instead of headings. */
export const findLineCards = (blocks: readonly MarkdownBlock[]): readonly RawCard[] =>
  findCardsBelowLines(blocks, findQuestionLines(blocks));

export const findCardsBelowLines = (
  blocks: readonly MarkdownBlock[],
  questionLines: ReadonlySet<MarkdownBlock>,
): readonly RawCard[] =>
  questionLines.size === 0 ? [] : buildSectionCards(blocks, QUESTION_LINE_LEVEL, questionLines);

/**
 * Splits the blocks at each heading of `questionLevel` or above, and makes a card from each section. If there are
 * `questionLines`, only they start cards, and headings just end them.
 */
function buildSectionCards(
  blocks: readonly MarkdownBlock[],
  questionLevel: number,
  questionLines: ReadonlySet<MarkdownBlock>,
): readonly RawCard[] {
  const getLevel = (block: MarkdownBlock): number => (questionLines.has(block) ? QUESTION_LINE_LEVEL : block.level);
  const sections = splitBlocksAt(blocks, (block) => getLevel(block) > 0 && getLevel(block) <= questionLevel);
  const ancestors = mapAncestorHeadings(sections.map(([heading]) => heading));
  return sections.flatMap(([heading, ...body], index) => {
    if (questionLines.size > 0 && !questionLines.has(heading)) return [];
    const [question, restOfLine] = questionLines.has(heading) ? splitQuestionLine(heading) : [heading.words, ''];
    const answer = buildAnswer(heading, restOfLine, body);
    const hasSubsections = (sections[index + 1]?.[0].level ?? 0) > getLevel(heading);
    // A heading with subsections is only a card if it's a question and has an answer of its own.
    if (hasSubsections && (answer === '' || !isMarkdownQuestion(question))) return [];
    return { blocks: [heading, ...body], question, answer, topic: headingPathToTag(ancestors.get(heading)) };
  });
}

/** Matches a navigation link on its own line, such as `[Back to top](#top)`. */
const BACK_TO_TOP_PATTERN = /^[*_]{0,2}\[[^\]]{0,20}\b(?:top|contents)\]\(#[\w-]*\)[*_]{0,2}$/i;

/** `restOfLine` is the text that follows the question on the same line. */
function buildAnswer(heading: MarkdownBlock, restOfLine: string, blocks: readonly MarkdownBlock[]): string {
  const body = blocks.filter(({ words }) => !BACK_TO_TOP_PATTERN.test(words));
  // In an outline, the question is a list item and its answer consists of the items nested below it.
  const isOutline = heading.marker !== '' && body[0]?.marker !== '' && body.every(({ depth }) => depth > heading.depth);
  const bodyMarkdown = isOutline ? outlineToMarkdown(body) : blocksToMarkdown(unnestBlocks(heading, body));
  return stripAnswerLabel([restOfLine, bodyMarkdown].filter(Boolean).join('\n'));
}

/**
 * Returns the heading level with the most questions, counting only levels where at least half the headings are
 * questions. Ties go to the level with the most distinct titles, because subheadings inside answers tend to repeat
 * titles such as "Example".
 */
function guessQuestionLevel(blocks: readonly MarkdownBlock[]): number {
  const headings = blocks.filter(({ level }) => level > 0);
  const levels = [1, 2, 3, 4, 5, 6].map((level) => {
    const titles = headings.filter((heading) => heading.level === level).map(({ words }) => words);
    const questionCount = titles.filter(isMarkdownQuestion).length;
    return {
      level,
      distinctCount: new Set(titles).size,
      questionCount: questionCount >= titles.length / 2 ? questionCount : 0,
    };
  });
  const best = levels.toSorted((a, b) => b.questionCount - a.questionCount || b.distinctCount - a.distinctCount)[0];
  // If the best level has just one distinct title and no questions, that's probably the file's title, so use the
  // deepest level that has headings instead.
  const isProbablyFileTitle = best?.questionCount === 0 && best.distinctCount === 1;
  return (isProbablyFileTitle ? levels.findLast(({ distinctCount }) => distinctCount > 0) : best)?.level ?? 0;
}
