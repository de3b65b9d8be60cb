/** Finds the cards in a word list, where each line is `term=definition`. The heading above a line becomes its tag. */
import { looksLikeQuestion } from '#optional/card-files/rules/table/column-names.ts';
import type { MarkdownBlock, RawCard } from './block.ts';
import { headingToTag } from './topics.ts';

const MIN_CARDS_PER_HEADING = 3;
const MIN_CARD_LINE_FRACTION = 0.9;

const countContentLines = (blocks: readonly MarkdownBlock[]): number =>
  blocks.reduce(
    (sum, { kind, source }) => sum + (kind === 'heading' || kind === 'rule' ? 0 : source.split('\n').length),
    0,
  );

/**
 * Returns a card for each `term=definition` line. Ordinary answers sometimes contain an equals sign too, so this
 * returns no cards unless at least half the lines make one.
 */
export function findWordListCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  let topic = '';
  const rawCards = blocks.flatMap((block): RawCard | [] => {
    if (block.level > 0) topic = headingToTag(block);
    // Split at the first `=`. If that's part of an operator such as `==`, `<=` or `=>`, the line isn't a card.
    const equalsIndex =
      block.kind === 'text' ? /^[^=]*[^<>!=](?==[^=>])/.exec(block.maskedText)?.[0].length : undefined;
    if (equalsIndex === undefined) return [];
    const question = block.words.slice(0, equalsIndex).trim();
    const answer = block.words.slice(equalsIndex + 1).trim();
    return question === '' || answer === '' ? [] : { blocks: [block], question, answer, topic };
  });
  return rawCards.length >= countContentLines(blocks) / 2 ? rawCards : [];
}

/**
 * Whether the file is a word list, given the result of `findWordListCards`. Answers under headings can contain settings
 * and formulas too, so a file only counts if nearly every line is a card.
 */
export function isWordList(blocks: readonly MarkdownBlock[], rawCards: readonly RawCard[]): boolean {
  const headings = blocks.filter(({ level }) => level > 0);
  if (headings.some(({ words }) => looksLikeQuestion(words))) return false;
  const minCards = Math.max(
    MIN_CARDS_PER_HEADING * Math.max(1, headings.length),
    countContentLines(blocks) * MIN_CARD_LINE_FRACTION,
  );
  // A definition usually has several words, unlike the value of a setting.
  const proseCards = rawCards.filter(({ answer }) => /\p{L}{2} \p{L}{2}/u.test(answer));
  return rawCards.length >= minCards && proseCards.length >= rawCards.length / 2;
}
