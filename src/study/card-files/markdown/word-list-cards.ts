/** Finds the cards of a word list, in which each line is `term=definition`. The heading above a line becomes its tag. */
import { looksLikeQuestion } from '../column-names.ts';
import type { MarkdownBlock, RawCard } from './block.ts';
import { headingToTag } from './topics.ts';

const FEWEST_PER_HEADING = 3;
const LEAST_SHARE_OF_LINES = 0.9;

const linesIn = (blocks: readonly MarkdownBlock[]): number =>
  blocks.reduce(
    (sum, { kind, source }) => sum + (kind === 'heading' || kind === 'rule' ? 0 : source.split('\n').length),
    0,
  );

/** An answer has an equals sign now and then, so there are no cards unless at least half of the lines have one. */
export function findWordListCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  let topic = '';
  const drafts = blocks.flatMap((block): RawCard | [] => {
    if (block.level > 0) topic = headingToTag(block);
    const sign = block.kind === 'text' ? /^[^=]*[^<>!=](?==[^=>])/.exec(block.maskedText)?.[0].length : undefined;
    if (sign === undefined) return [];
    const question = block.words.slice(0, sign).trim();
    const answer = block.words.slice(sign + 1).trim();
    return question === '' || answer === '' ? [] : { blocks: [block], question, answer, topic };
  });
  return drafts.length >= linesIn(blocks) / 2 ? drafts : [];
}

/** Answers under headings have settings and formulas too, so a file only counts as a list if it has hardly anything else. */
export function isWordList(blocks: readonly MarkdownBlock[], drafts: readonly RawCard[]): boolean {
  const headings = blocks.filter(({ level }) => level > 0);
  if (headings.some(({ words }) => looksLikeQuestion(words))) return false;
  const fewest = Math.max(FEWEST_PER_HEADING * Math.max(1, headings.length), linesIn(blocks) * LEAST_SHARE_OF_LINES);
  const inWords = drafts.filter(({ answer }) => /\p{L}{2} \p{L}{2}/u.test(answer));
  return drafts.length >= fewest && inWords.length >= drafts.length / 2;
}
