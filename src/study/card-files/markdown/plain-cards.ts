/** Makes the cards of a file whose questions are plain lines, including the questions without a question mark. */
import { fractionWhere, containsCloze } from '../source-rows.ts';
import type { MarkdownBlock, RawCard } from './block.ts';
import { findCardsBelowLines } from './heading-cards.ts';
import { stripAnswerLabel } from './labels.ts';
import { splitQuestionLine } from './question-lines.ts';
import { blocksToMarkdown } from './side-text.ts';
import { type UnmarkedQuestion, findUnmarkedQuestions } from './unmarked-questions.ts';

/** The learner's decision about all the lines that could be either a question or part of an answer. */
export type AmbiguousLinesChoice = 'questions' | 'answers';

/** `marked` has the cards of the style `lines`, which is all that releases up to 1.4.0 found. */
export function addUnmarkedCards(
  marked: readonly RawCard[],
  blocks: readonly MarkdownBlock[],
  doubtfulLines?: AmbiguousLinesChoice,
): readonly RawCard[] {
  const markedAt = new Map(marked.map((draft) => [draft.blocks[0] as MarkdownBlock, draft]));
  const lines = new Set(markedAt.keys());
  const hasOwnMark = (line: MarkdownBlock): boolean => line.marker !== '' || splitQuestionLine(line)[0] !== line.words;
  if (fractionWhere([...lines], hasOwnMark) > 0.5) return marked;
  const found = findUnmarkedQuestions(blocks, lines);
  if (found.length === 0) return marked;
  const isTaken = ({ confidence }: UnmarkedQuestion): boolean =>
    confidence === 'certain' || (doubtfulLines ? doubtfulLines === 'questions' : confidence === 'likely');
  const taken = new Map(found.filter(isTaken).map(({ blocks: own }) => [own[0], own]));
  for (const [first, ...more] of taken.values()) {
    for (const block of more) lines.delete(block);
    lines.add(first);
  }
  const doubtful = new Set(
    found.filter(({ confidence }) => confidence !== 'certain').map(({ blocks: [line] }) => line),
  );
  return findCardsBelowLines(blocks, lines).map((draft) => {
    const first = draft.blocks[0] as MarkdownBlock;
    const asked = taken.get(first) ?? [first];
    const former = markedAt.get(asked.at(-1) ?? first);
    const sides = asked.length > 1 ? sidesOf(draft, asked.length) : draft;
    return {
      ...draft,
      ...sides,
      ...(former && former.question !== sides.question && { keyQuestion: former.question }),
      ...(former && former.blocks.length !== draft.blocks.length && { formerAnswer: former.answer }),
      doubtfulLines: draft.blocks.filter((block) => doubtful.has(block)),
    };
  });
}

const sidesOf = ({ blocks }: RawCard, questionBlocks: number): Pick<RawCard, 'question' | 'answer'> => ({
  question: blocksToMarkdown(blocks.slice(0, questionBlocks)),
  answer: stripAnswerLabel(blocksToMarkdown(blocks.slice(questionBlocks))),
});

/** If most questions have one of these, they are more likely the rows of a table. */
const SEPARATOR = /[\t,;|:=~–—→⇒⟶↔•]|\s[-/>]\s|[-#*@/\\>%^&]{2}/;
const MOST_LINES_PER_CARD = 8;

/** Whether a file without any other sign of cards consists of plain questions, each with its answer below it. */
export function isPlainQuiz(marked: readonly RawCard[], blocks: readonly MarkdownBlock[]): boolean {
  if (blocks.filter(({ level }) => level > 0).length > 1) return false;
  const drafts = addUnmarkedCards(marked, blocks).filter(({ answer }) => answer !== '');
  const lines = drafts.reduce((sum, draft) => sum + draft.blocks.length, 0);
  return (
    drafts.length > Math.max(1, marked.length) &&
    lines >= 0.8 * blocks.length &&
    lines <= MOST_LINES_PER_CARD * drafts.length &&
    fractionWhere(drafts, ({ question }) => SEPARATOR.test(question) || containsCloze(question)) < 0.5
  );
}
