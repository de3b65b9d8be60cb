/** Takes the headings of one level for questions, and what stands below each for its answer. */
import { type MarkdownBlock, type RawCard, splitBlocksAt } from './block.ts';
import { stripAnswerLabel } from './labels.ts';
import { isMarkdownQuestion, findQuestionLines, splitQuestionLine } from './question-lines.ts';
import { outlineToMarkdown, unnestBlocks, blocksToMarkdown } from './side-text.ts';
import { mapAncestorHeadings, headingPathToTag } from './topics.ts';

export const findHeadingCards = (blocks: readonly MarkdownBlock[]): readonly RawCard[] =>
  cardsBelow(blocks, levelOfQuestions(blocks), new Set());

/** A line that asks is a heading of one more level, below all the others. */
const LEVEL_OF_LINES = 7;

export const findLineCards = (blocks: readonly MarkdownBlock[]): readonly RawCard[] =>
  findCardsBelowLines(blocks, findQuestionLines(blocks));

export const findCardsBelowLines = (
  blocks: readonly MarkdownBlock[],
  lines: ReadonlySet<MarkdownBlock>,
): readonly RawCard[] => (lines.size === 0 ? [] : cardsBelow(blocks, LEVEL_OF_LINES, lines));

function cardsBelow(
  blocks: readonly MarkdownBlock[],
  level: number,
  lines: ReadonlySet<MarkdownBlock>,
): readonly RawCard[] {
  const levelOf = (block: MarkdownBlock): number => (lines.has(block) ? LEVEL_OF_LINES : block.level);
  const parts = splitBlocksAt(blocks, (block) => levelOf(block) > 0 && levelOf(block) <= level);
  const above = mapAncestorHeadings(parts.map(([heading]) => heading));
  return parts.flatMap(([heading, ...body], index) => {
    if (lines.size > 0 && !lines.has(heading)) return [];
    const [question, rest] = lines.has(heading) ? splitQuestionLine(heading) : [heading.words, ''];
    const answer = answerBelow(heading, rest, body);
    const hasParts = (parts[index + 1]?.[0].level ?? 0) > levelOf(heading);
    if (hasParts && (answer === '' || !isMarkdownQuestion(question))) return [];
    return { blocks: [heading, ...body], question, answer, topic: headingPathToTag(above.get(heading)) };
  });
}

const LINK_TO_TOP = /^[*_]{0,2}\[[^\]]{0,20}\b(?:top|contents)\]\(#[\w-]*\)[*_]{0,2}$/i;

/** `rest` is what follows the question in its own line. */
function answerBelow(heading: MarkdownBlock, rest: string, blocks: readonly MarkdownBlock[]): string {
  const body = blocks.filter(({ words }) => !LINK_TO_TOP.test(words));
  const isOutline = heading.marker !== '' && body[0]?.marker !== '' && body.every(({ depth }) => depth > heading.depth);
  const below = isOutline ? outlineToMarkdown(body) : blocksToMarkdown(unnestBlocks(heading, body));
  return stripAnswerLabel([rest, below].filter(Boolean).join('\n'));
}

/**
 * The level with the most question marks or, if few headings have one, with the most different titles, because the parts
 * of answers tend to have the same ones, such as "Example".
 */
function levelOfQuestions(blocks: readonly MarkdownBlock[]): number {
  const headings = blocks.filter(({ level }) => level > 0);
  const levels = [1, 2, 3, 4, 5, 6].map((level) => {
    const titles = headings.filter((heading) => heading.level === level).map(({ words }) => words);
    const asking = titles.filter(isMarkdownQuestion).length;
    return { level, different: new Set(titles).size, asking: asking >= titles.length / 2 ? asking : 0 };
  });
  const best = levels.toSorted((one, other) => other.asking - one.asking || other.different - one.different)[0];
  // A title with one heading below it is no card.
  const isTitle = best?.asking === 0 && best.different === 1;
  return (isTitle ? levels.findLast(({ different }) => different > 0) : best)?.level ?? 0;
}
