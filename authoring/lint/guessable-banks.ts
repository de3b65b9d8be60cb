/** Checks that a learner can't pass a module's check just by looking at the length or wording of the options. */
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

/** A bank is a module's pool of check questions. Only its single-choice questions are tested here. */
export function checkGuessableBank(module: CourseModule, lintIndex: LintIndex): readonly ContentIssue[] {
  const singleChoiceItems = module.items
    .map(({ value }) => value)
    .filter((item) => getSingleChoiceOptions(item).length > 0);
  // A guesser scores well by luck on a few questions, so a tiny bank is skipped and a small one has a higher limit.
  if (singleChoiceItems.length < SMALL_BANK_LIMITS.least) return [];
  const isSmallBank = singleChoiceItems.length <= SMALL_BANK_LIMITS.most;
  const folder = getCheckFolderLocation(module);
  const longestCorrectShare = computeLongestCorrectShare(singleChoiceItems) ?? 0;
  const rankByFamiliarWords = createFamiliarWordsStrategy(createTaughtWordsLookup(lintIndex));
  // `description` goes in the issue's message, and the strategy's score has to stay under `scoreLimit`.
  const guessers = [
    { description: 'the longest option', strategy: rankByLength, scoreLimit: LENGTH_GUESS_SCORE_LIMIT },
    {
      description: 'the shortest option',
      strategy: invertStrategy(rankByLength),
      scoreLimit: LENGTH_GUESS_SCORE_LIMIT,
    },
    {
      description: 'the option with the most words from its section',
      strategy: rankByFamiliarWords,
      scoreLimit: WORD_GUESS_SCORE_LIMIT,
    },
    {
      description: 'the option with the fewest words from its section',
      strategy: invertStrategy(rankByFamiliarWords),
      scoreLimit: WORD_GUESS_SCORE_LIMIT,
    },
  ];
  const longestCorrectReason = `the right option is the longest in ${formatPercent(longestCorrectShare)} of the items; at most ${formatPercent(MAX_LONGEST_CORRECT_SHARE)}`;
  return [
    ...withRemedy(
      suggestRewording(singleChoiceItems.filter((item) => computeLongestCorrectShare([item]) === 1)),
      issueIf(!isSmallBank && longestCorrectShare > MAX_LONGEST_CORRECT_SHARE, folder, '', longestCorrectReason),
    ),
    ...guessers.flatMap(({ description, strategy, scoreLimit }) => {
      const score = computeGuesserScore(singleChoiceItems, strategy) ?? 0;
      const limit = isSmallBank ? SMALL_BANK_LIMITS.guessScoreLimit : scoreLimit;
      if (score < limit) return [];
      const guessableItems = singleChoiceItems.filter((item) => (computeGuesserScore([item], strategy) ?? 0) >= limit);
      const reason = `picking ${description} scores ${formatPercent(score)}; it must score less than ${formatPercent(limit)}`;
      return withRemedy(suggestRewording(guessableItems), [issueAt(folder, '', reason)]);
    }),
  ];
}

const formatPercent = (share: number): string => `${(share * 100).toFixed(1)} %`;

const suggestRewording = (items: readonly Item[]): string =>
  `Reword the options so that a wrong one fits that description in some of these: ${items.map(({ id }) => id).join(', ')}.`;

/**
 * Returns a function that gives the words of the section or page that teaches an item. The words are cached for each
 * section or page.
 */
function createTaughtWordsLookup({ paragraphs }: LintIndex): (item: Item) => ReadonlySet<string> {
  const wordsByRefPrefix = new Map<string, ReadonlySet<string>>();
  return ({ teaches }) => {
    const refPrefix = `${teaches.split('#')[0]}#`;
    const words =
      wordsByRefPrefix.get(refPrefix) ??
      extractMeaningfulWords(
        [...paragraphs.values()].flatMap(({ ref, texts }) => (ref.startsWith(refPrefix) ? texts : [])),
      );
    wordsByRefPrefix.set(refPrefix, words);
    return words;
  };
}
