/**
 * The fallback style for a file with no markup: a paragraph's first line is the question, and the rest is the answer.
 */
import { type MarkdownBlock, type RawCard, hasBlankLineAbove, isHorizontalRule, splitBlocksAt } from './block.ts';
import { buildSideText } from './side-text.ts';

export function findParagraphCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  const textBlocks = blocks.filter((block) => block.level === 0 && !isHorizontalRule(block));
  // If there are no blank lines, questions and answers alternate. Otherwise, a one-line paragraph takes the next
  // paragraph as its answer.
  const isAlternating = !textBlocks.slice(1).some(hasBlankLineAbove);
  let lastStartIndex = -2;
  const startsCard = (block: MarkdownBlock, index: number): boolean => {
    // The block after a question is always its answer. `lastStartIndex` starts at -2 so that block 0 passes this test.
    const isStart =
      index > lastStartIndex + 1 && (index === 0 || isAlternating || hasBlankLineAbove(block)) && block.kind === 'text';
    if (isStart) lastStartIndex = index;
    return isStart;
  };
  return splitBlocksAt(textBlocks, startsCard).map(([firstBlock, ...below]) => ({
    blocks: [firstBlock, ...below],
    question: firstBlock.words,
    answer: buildSideText(firstBlock, '', below),
  }));
}
