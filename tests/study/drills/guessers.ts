/** Ways to answer a drill without reading its question. */
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import type { Item } from '#content/questions/item.ts';

/** A guesser gives each option a rank, and picks those with the highest. */
type Guesser = (text: string, index: number, all: readonly string[]) => number;

const gloomyWords =
  /\b(no|not|none|nothing|nobody|neither|cannot|never|lost|loses?|fails?|stale|old|twice|reject\w*)\b/gi;
const gloom = (text: string) => text.match(gloomyWords)?.length ?? 0;
const numberIn = (text: string) => Number(/\d+(\.\d+)?/.exec(text.replaceAll(/,(?=\d{3})/g, ''))?.[0] ?? 0);

const guessers: Readonly<Record<string, Guesser>> = {
  longest: (text) => text.length,
  shortest: (text) => -text.length,
  first: (_, index) => -index,
  last: (_, index) => index,
  middle: (_, index, all) => -Math.abs(index - (all.length - 1) / 2),
  gloomiest: gloom,
  'most hopeful': (text) => -gloom(text),
  'largest number': numberIn,
  'smallest number': (text) => -numberIn(text),
};

/** The texts of the right options, or of all steps in their right order. */
export function getCorrectAnswerTexts(item: Item): readonly string[] {
  if (item.kind === 'ordering') return item.steps.map(({ text }) => text);
  const options = item.kind === 'hot-spot' ? item.spots : 'options' in item ? item.options : [];
  return options.filter(({ isRight }) => isRight).map(({ text }) => text);
}

/** Makes two answers equal if they only differ in an order that does not count. */
export const normaliseDrillAnswer = (item: Item, texts: readonly string[]): string =>
  (item.kind === 'ordering' ? texts : texts.toSorted()).join(' | ');

/** How many percentage points each guesser scores above chance, or below it. */
export function scoreGuessers(items: readonly Item[]): Readonly<Record<string, number>> {
  const points: Record<string, number> = {};
  for (const [seed, item] of items.entries()) {
    const shown = arrangeItemChoices(item, seed).parts.map(({ text }) => text);
    const right = getCorrectAnswerTexts(item);
    const chance = right.reduce(
      (odds, _, at) => (odds * (item.kind === 'ordering' ? 1 : at + 1)) / (shown.length - at),
      1,
    );
    for (const [name, guesser] of Object.entries(guessers)) {
      const ranked = shown.map((text, index) => ({ text, rank: guesser(text, index, shown) }));
      const picked = ranked.toSorted((one, other) => other.rank - one.rank).map(({ text }) => text);
      const isRight = normaliseDrillAnswer(item, picked.slice(0, right.length)) === normaliseDrillAnswer(item, right);
      // A guesser picks any of the options with the highest rank. Their order must not decide, as some always stand last.
      const best = ranked.filter(({ rank }) => ranked.every((other) => other.rank <= rank));
      const odds = right.length === 1 ? best.filter(({ text }) => right.includes(text)).length / best.length : isRight;
      points[name] = (points[name] ?? 0) + (100 * (Number(odds) - chance)) / items.length;
    }
  }
  return points;
}
