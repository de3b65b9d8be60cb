/** Strategies for answering a drill without reading its question. */
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import type { Item } from '#content/questions/item.ts';

/** A guesser ranks each option, and picks the options with the highest rank. */
type Guesser = (text: string, index: number, allTexts: readonly string[]) => number;

const NEGATIVE_WORD_PATTERN =
  /\b(no|not|none|nothing|nobody|neither|cannot|never|lost|loses?|fails?|stale|old|twice|reject\w*)\b/gi;
const countNegativeWords = (text: string) => text.match(NEGATIVE_WORD_PATTERN)?.length ?? 0;
/** Returns the first number in the text, ignoring thousands separators, or 0 if there isn't one. */
const parseFirstNumber = (text: string) => Number(/\d+(\.\d+)?/.exec(text.replaceAll(/,(?=\d{3})/g, ''))?.[0] ?? 0);

const guessers: Readonly<Record<string, Guesser>> = {
  longest: (text) => text.length,
  shortest: (text) => -text.length,
  first: (_, index) => -index,
  last: (_, index) => index,
  middle: (_, index, allTexts) => -Math.abs(index - (allTexts.length - 1) / 2),
  gloomiest: countNegativeWords,
  'most hopeful': (text) => -countNegativeWords(text),
  'largest number': parseFirstNumber,
  'smallest number': (text) => -parseFirstNumber(text),
};

/** Returns the text of each correct option or, for an ordering item, of all the steps in their correct order. */
export function getCorrectAnswerTexts(item: Item): readonly string[] {
  if (item.kind === 'ordering') return item.steps.map(({ text }) => text);
  const options = item.kind === 'hot-spot' ? item.spots : 'options' in item ? item.options : [];
  return options.filter(({ isRight }) => isRight).map(({ text }) => text);
}

/** Joins an answer's texts into a string for comparison. Their order only matters for an ordering item. */
export const normaliseDrillAnswer = (item: Item, texts: readonly string[]): string =>
  (item.kind === 'ordering' ? texts : texts.toSorted()).join(' | ');

/**
 * Returns how many percentage points each guesser scores above chance, averaged over the items. A negative number is
 * below chance.
 */
export function scoreGuessers(items: readonly Item[]): Readonly<Record<string, number>> {
  const points: Record<string, number> = {};
  for (const [seed, item] of items.entries()) {
    const optionTexts = arrangeItemChoices(item, seed).parts.map(({ text }) => text);
    const correctTexts = getCorrectAnswerTexts(item);
    // The probability of a correct random guess: one over the number of permutations (ordering) or combinations.
    const chance = correctTexts.reduce(
      (probability, _, index) =>
        (probability * (item.kind === 'ordering' ? 1 : index + 1)) / (optionTexts.length - index),
      1,
    );
    for (const [name, guesser] of Object.entries(guessers)) {
      const rankedOptions = optionTexts.map((text, index) => ({ text, rank: guesser(text, index, optionTexts) }));
      const pickedTexts = rankedOptions.toSorted((a, b) => b.rank - a.rank).map(({ text }) => text);
      const isRight =
        normaliseDrillAnswer(item, pickedTexts.slice(0, correctTexts.length)) ===
        normaliseDrillAnswer(item, correctTexts);
      // With one correct option, a tie for the highest rank counts as a random pick among the tied options. Taking the
      // first of them would be biased, because some options are always last.
      const topOptions = rankedOptions.filter(({ rank }) => rankedOptions.every((option) => option.rank <= rank));
      const expectedScore =
        correctTexts.length === 1
          ? topOptions.filter(({ text }) => correctTexts.includes(text)).length / topOptions.length
          : isRight;
      points[name] = (points[name] ?? 0) + (100 * (Number(expectedScore) - chance)) / items.length;
    }
  }
  return points;
}
