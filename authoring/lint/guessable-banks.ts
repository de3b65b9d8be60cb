/** Nobody should pass a check by looking only at the length or the wording of its options. */
import type { Item } from '#content/questions/item.ts';
import { checkFolderOf, type CourseModule } from '../course.ts';
import { issueAt, issueIf, withRemedy, type ContentIssue } from '../issue.ts';
import { meaningfulWords } from '../meaningful-words.ts';
import { lengthGuessBelow, longestIsRightAtMost, smallBank, wordsGuessBelow } from './amounts.ts';
import {
  guesserScore,
  likesFamiliarWords,
  likesLongOptions,
  longestIsRightShare,
  opposite,
  optionsWithOneRight,
} from './guesser.ts';
import type { Known } from './lint-index.ts';

export function guessIssues(module: CourseModule, known: Known): readonly ContentIssue[] {
  const bank = module.items.map(({ value }) => value).filter((item) => optionsWithOneRight(item).length > 0);
  if (bank.length < smallBank.least) return [];
  const isSmall = bank.length <= smallBank.most;
  const folder = checkFolderOf(module);
  const longest = longestIsRightShare(bank) ?? 0;
  const likesFamiliar = likesFamiliarWords(wordsTaughtWith(known));
  const guessers = [
    { picks: 'the longest option', strategy: likesLongOptions, below: lengthGuessBelow },
    { picks: 'the shortest option', strategy: opposite(likesLongOptions), below: lengthGuessBelow },
    { picks: 'the option with the most words from its section', strategy: likesFamiliar, below: wordsGuessBelow },
    {
      picks: 'the option with the fewest words from its section',
      strategy: opposite(likesFamiliar),
      below: wordsGuessBelow,
    },
  ];
  const tooLong = `the right option is the longest in ${inPercent(longest)} of the items; at most ${inPercent(longestIsRightAtMost)}`;
  return [
    ...withRemedy(
      rewording(bank.filter((item) => longestIsRightShare([item]) === 1)),
      issueIf(!isSmall && longest > longestIsRightAtMost, folder, '', tooLong),
    ),
    ...guessers.flatMap(({ picks, strategy, below }) => {
      const score = guesserScore(bank, strategy) ?? 0;
      const limit = isSmall ? smallBank.guessBelow : below;
      if (score < limit) return [];
      const guessed = bank.filter((item) => (guesserScore([item], strategy) ?? 0) >= limit);
      const reason = `picking ${picks} scores ${inPercent(score)}; it must score less than ${inPercent(limit)}`;
      return withRemedy(rewording(guessed), [issueAt(folder, '', reason)]);
    }),
  ];
}

const inPercent = (share: number): string => `${(share * 100).toFixed(1)} %`;

const rewording = (items: readonly Item[]): string =>
  `Reword the options so that a wrong one fits that description in some of these: ${items.map(({ id }) => id).join(', ')}.`;

/** The words of the section or page that teaches an item. They are gathered once for all the items that it teaches. */
function wordsTaughtWith({ paragraphs }: Known): (item: Item) => ReadonlySet<string> {
  const byPlace = new Map<string, ReadonlySet<string>>();
  return ({ teaches }) => {
    const place = `${teaches.split('#')[0]}#`;
    const words =
      byPlace.get(place) ??
      meaningfulWords([...paragraphs.values()].flatMap(({ ref, texts }) => (ref.startsWith(place) ? texts : [])));
    byPlace.set(place, words);
    return words;
  };
}
