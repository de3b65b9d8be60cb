/**
 * Finds cards written as Pandoc slides. A slide starts at a rule or a heading, and a `. . .` pause precedes the answer.
 */
import { type MarkdownBlock, type RawCard, isHorizontalRule, splitBlocksAt, takeBlocksUntil } from './block.ts';
import { isMarkdownQuestion } from './question-lines.ts';
import { blocksToMarkdown } from './side-text.ts';

export const findSlideCards = (blocks: readonly MarkdownBlock[]): readonly RawCard[] =>
  splitIntoSlides(blocks, isHorizontalRule).flatMap(splitAtHeadings);

const isPause = ({ maskedText }: MarkdownBlock): boolean => maskedText === '. . .';

/** Returns a card for each slide that has a pause. */
function splitIntoSlides(
  blocks: readonly MarkdownBlock[],
  startsSlide: (block: MarkdownBlock) => boolean,
): readonly RawCard[] {
  return splitBlocksAt(blocks, (block, index) => index === 0 || startsSlide(block)).flatMap((slideBlocks) => {
    const pauseIndex = slideBlocks.findIndex(isPause);
    if (pauseIndex < 0) return [];
    return {
      blocks: slideBlocks,
      question: blocksToMarkdown(slideBlocks.slice(0, pauseIndex)),
      answer: blocksToMarkdown(slideBlocks.slice(pauseIndex + 1)),
    };
  });
}

/**
 * Splits a slide further at its headings. An answer can have headings too, so only a heading that's no deeper than the
 * question's starts a new slide.
 */
function splitAtHeadings(slide: RawCard): readonly RawCard[] {
  const { blocks } = slide;
  // The question's heading: the last heading before the pause, or else the first heading that's a question.
  const title =
    takeBlocksUntil(blocks, isPause).findLast(({ level }) => level > 0) ??
    blocks.find(({ level, words }) => level > 0 && isMarkdownQuestion(words));
  if (!title) return [slide];
  const slides = splitIntoSlides(blocks, ({ level }) => level > 0 && level <= title.level);
  return slides.length > 1 && slides[0]?.answer ? slides : [slide];
}
