/** The style that is left for a file without any marks: a paragraph's first line asks, and its other lines answer. */
import { type MarkdownBlock, type RawCard, hasBlankLineAbove, isHorizontalRule, splitBlocksAt } from './block.ts';
import { buildSideText } from './side-text.ts';

export function findParagraphCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  const text = blocks.filter((block) => block.level === 0 && !isHorizontalRule(block));
  // Without empty lines, questions and answers take turns. A line by itself takes the next paragraph for its answer.
  const takesTurns = !text.slice(1).some(hasBlankLineAbove);
  let lastStart = -2;
  const starts = (block: MarkdownBlock, index: number): boolean => {
    const isStart =
      index > lastStart + 1 && (index === 0 || takesTurns || hasBlankLineAbove(block)) && block.kind === 'text';
    if (isStart) lastStart = index;
    return isStart;
  };
  return splitBlocksAt(text, starts).map(([first, ...below]) => ({
    blocks: [first, ...below],
    question: first.words,
    answer: buildSideText(first, '', below),
  }));
}
