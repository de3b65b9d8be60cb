/** Finds Pandoc's slides, which begin at a rule or a heading, and where `. . .` pauses before the answer. */
import { type MarkdownBlock, type RawCard, isHorizontalRule, splitBlocksAt, takeBlocksUntil } from './block.ts';
import { isMarkdownQuestion } from './question-lines.ts';
import { blocksToMarkdown } from './side-text.ts';

export const findSlideCards = (blocks: readonly MarkdownBlock[]): readonly RawCard[] =>
  slidesOf(blocks, isHorizontalRule).flatMap(splitAtHeadings);

const isPause = ({ maskedText }: MarkdownBlock): boolean => maskedText === '. . .';

function slidesOf(blocks: readonly MarkdownBlock[], starts: (block: MarkdownBlock) => boolean): readonly RawCard[] {
  return splitBlocksAt(blocks, (block, index) => index === 0 || starts(block)).flatMap((part) => {
    const pause = part.findIndex(isPause);
    if (pause < 0) return [];
    return {
      blocks: part,
      question: blocksToMarkdown(part.slice(0, pause)),
      answer: blocksToMarkdown(part.slice(pause + 1)),
    };
  });
}

/** An answer can have headings too, so only those that are no deeper than the question's begin a slide. */
function splitAtHeadings(joined: RawCard): readonly RawCard[] {
  const { blocks, question, answer } = joined;
  const title =
    takeBlocksUntil(blocks, isPause).findLast(({ level }) => level > 0) ??
    blocks.find(({ level, words }) => level > 0 && isMarkdownQuestion(words));
  if (!title) return [joined];
  const [first, ...others] = slidesOf(blocks, ({ level }) => level > 0 && level <= title.level);
  if (!first?.answer || others.length === 0) return [joined];
  // Releases up to 1.3.0 made one card of all these slides.
  return [{ ...first, formerQuestion: question, formerAnswer: answer }, ...others];
}
