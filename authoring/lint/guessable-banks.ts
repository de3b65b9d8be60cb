/** Nobody should pass a check by looking only at the length or the wording of its options. */
import type { Item } from '#content/questions/item.ts';
import { getCheckFolderLocation, type CourseModule } from '../course.ts';
import { issueAt, issueIf, withRemedy, type ContentIssue } from '../issue.ts';
import { extractMeaningfulWords } from '../meaningful-words.ts';
import {
  LENGTH_GUESS_SCORE_LIMIT,
  MAX_LONGEST_CORRECT_SHARE,
  SMALL_BANK_LIMITS,
  WORD_GUESS_SCORE_LIMIT,
} from './amounts.ts';
import {
  computeGuesserScore,
  createFamiliarWordsStrategy,
  rankByLength,
  computeLongestCorrectShare,
  invertStrategy,
  getSingleChoiceOptions,
} from './guesser.ts';
import type { LintIndex } from './lint-index.ts';

export function checkGuessableBank(module: CourseModule, known: LintIndex): readonly ContentIssue[] {
  const bank = module.items.map(({ value }) => value).filter((item) => getSingleChoiceOptions(item).length > 0);
  if (bank.length < SMALL_BANK_LIMITS.least) return [];
  const isSmall = bank.length <= SMALL_BANK_LIMITS.most;
  const folder = getCheckFolderLocation(module);
  const longest = computeLongestCorrectShare(bank) ?? 0;
  const likesFamiliar = createFamiliarWordsStrategy(wordsTaughtWith(known));
  const guessers = [
    { picks: 'the longest option', strategy: rankByLength, below: LENGTH_GUESS_SCORE_LIMIT },
    { picks: 'the shortest option', strategy: invertStrategy(rankByLength), below: LENGTH_GUESS_SCORE_LIMIT },
    {
      picks: 'the option with the most words from its section',
      strategy: likesFamiliar,
      below: WORD_GUESS_SCORE_LIMIT,
    },
    {
      picks: 'the option with the fewest words from its section',
      strategy: invertStrategy(likesFamiliar),
      below: WORD_GUESS_SCORE_LIMIT,
    },
  ];
  const tooLong = `the right option is the longest in ${inPercent(longest)} of the items; at most ${inPercent(MAX_LONGEST_CORRECT_SHARE)}`;
  return [
    ...withRemedy(
      rewording(bank.filter((item) => computeLongestCorrectShare([item]) === 1)),
      issueIf(!isSmall && longest > MAX_LONGEST_CORRECT_SHARE, folder, '', tooLong),
    ),
    ...guessers.flatMap(({ picks, strategy, below }) => {
      const score = computeGuesserScore(bank, strategy) ?? 0;
      const limit = isSmall ? SMALL_BANK_LIMITS.guessBelow : below;
      if (score < limit) return [];
      const guessed = bank.filter((item) => (computeGuesserScore([item], strategy) ?? 0) >= limit);
      const reason = `picking ${picks} scores ${inPercent(score)}; it must score less than ${inPercent(limit)}`;
      return withRemedy(rewording(guessed), [issueAt(folder, '', reason)]);
    }),
  ];
}

const inPercent = (share: number): string => `${(share * 100).toFixed(1)} %`;

const rewording = (items: readonly Item[]): string =>
  `Reword the options so that a wrong one fits that description in some of these: ${items.map(({ id }) => id).join(', ')}.`;

/** The words of the section or page that teaches an item. They are gathered once for all the items that it teaches. */
function wordsTaughtWith({ paragraphs }: LintIndex): (item: Item) => ReadonlySet<string> {
  const byPlace = new Map<string, ReadonlySet<string>>();
  return ({ teaches }) => {
    const place = `${teaches.split('#')[0]}#`;
    const words =
      byPlace.get(place) ??
      extractMeaningfulWords(
        [...paragraphs.values()].flatMap(({ ref, texts }) => (ref.startsWith(place) ? texts : [])),
      );
    byPlace.set(place, words);
    return words;
  };
}
