import { CHECK_ITEMS } from '#assessment/check-size.ts';
import { situationsOf } from '#assessment/twins.ts';
import { counted } from '#base/counted.ts';
import { itemsOf, sectionsOf, type CourseModule } from '../course.ts';
import { type ContentIssue, issueAt, issueIf } from '../issue.ts';
import type { Item } from '#content/questions/item.ts';
import { blocksOf, predictionOf } from '#content/lessons/minutes.ts';
import { wholeQuestion } from '#content/questions/question-words.ts';
import { meaningfulWords } from '../meaningful-words.ts';
import {
  appliedShare,
  itemsPerKeyConcept,
  itemsPerObjective,
  lengthGuessBelow,
  longestIsRightAtMost,
  wordsGuessBelow,
} from './amounts.ts';
import { guesserScore, likesFamiliarWords, likesLongOptions, longestIsRightShare, opposite } from './guesser.ts';
import { completeModules, type Known, type Rule } from './known.ts';

/** The pass mark is fixed, so a shorter check would be hard or impossible to pass. */
export const banksFillTheirChecks: Rule = (course) =>
  completeModules(course).flatMap(({ module, items }) => {
    const found = situationsOf(items.map(({ value }) => value)).length;
    const reason = `a check asks ${CHECK_ITEMS} questions on main steps, and this module has ${found}; add ${CHECK_ITEMS - found} in its folder check/`;
    return issueIf(found < CHECK_ITEMS, module, '', reason);
  });

/**
 * A bank must cover everything that its module teaches, and nobody should be able to answer its questions without
 * having understood the module.
 */
export const banksAreFair: Rule = (course, known) =>
  completeModules(course).flatMap((module) => {
    const keyConcepts = course.concepts
      .filter(({ value }) => value.isKey && value.module === module.module.value.id)
      .map(({ value }) => value.id);
    return [...spreadIssues(module, keyConcepts), ...guessIssues(module, known), ...repeatIssues(module, known)];
  });

function spreadIssues({ module, items }: CourseModule, keyConcepts: readonly string[]): readonly ContentIssue[] {
  const situations = situationsOf(items.map(({ value }) => value));
  const count = (isMeant: (item: Item) => boolean) => situations.filter(isMeant).length;
  const applied = count((item) => item.style !== 'recall');
  return [
    ...module.value.objectives.flatMap(({ id }, index) => {
      const found = count((item) => item.objective === id);
      const reason = `${found} check items are for the objective ${id}; it needs at least ${itemsPerObjective}`;
      return issueIf(found < itemsPerObjective, module, `objectives[${index}]`, reason);
    }),
    ...keyConcepts.flatMap((id) => {
      const found = count((item) => item.concept === id);
      const reason = `${counted(found, 'check item')} on the key concept ${id}; it needs at least ${itemsPerKeyConcept}`;
      return issueIf(found < itemsPerKeyConcept, module, '', reason);
    }),
    ...issueIf(
      applied < situations.length * appliedShare,
      module,
      '',
      `${applied} of ${situations.length} check items are a scenario or a prediction; at least half must be`,
    ),
  ];
}

function guessIssues({ module, items }: CourseModule, known: Known): readonly ContentIssue[] {
  const bank = items.map((item) => item.value);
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
  const inPercent = (share: number) => `${(share * 100).toFixed(1)} %`;
  const most = inPercent(longestIsRightAtMost);
  return [
    ...issueIf(
      longest > longestIsRightAtMost,
      module,
      '',
      `the right option is the longest in ${inPercent(longest)} of the items; at most ${most}`,
    ),
    ...guessers.flatMap(({ picks, strategy, below }) => {
      const score = guesserScore(bank, strategy) ?? 0;
      const reason = `picking ${picks} scores ${inPercent(score)}; it must score less than ${inPercent(below)}`;
      return issueIf(score >= below, module, '', reason);
    }),
  ];
}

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

/** If two questions share more than this part of their words, we treat them as the same question. */
const sameQuestion = 0.8;
/** Variants of an item may differ in a single word, so two items of a bank are only the same if all their words are. */
const sameItem = 1;

interface Asked {
  readonly where: string;
  readonly prompt: string;
}

/** An item must not ask what the reading, or another item, asks already. */
function repeatIssues(module: CourseModule, known: Known): readonly ContentIssue[] {
  const items = itemsOf(module);
  const inReading = sectionsOf(module).flatMap(({ value: section }): readonly Asked[] => [
    ...(section.guess ? [{ where: `the guess of ${section.id}`, prompt: section.guess.prompt }] : []),
    ...(section.steps ?? []).flatMap(({ id, text = '', ask }) =>
      ask ? [{ where: `the step ${section.id}#${id}`, prompt: `${text} ${ask.prompt}` }] : [],
    ),
    ...section.recall.map((id) => ({ where: `the recall card ${id}`, prompt: known.cards.get(id)?.prompt ?? '' })),
    ...blocksOf(section).flatMap((block) => {
      const prediction = predictionOf(block);
      return prediction ? [{ where: `the prediction of ${section.id}#${block.id}`, prompt: prediction.prompt }] : [];
    }),
  ]);
  const withWords = (asked: Asked) => ({ ...asked, words: meaningfulWords([asked.prompt]) });
  const read = inReading.map(withWords);
  const bank = items.map((item) => ({
    item,
    ...withWords({
      where: `the item ${item.value.id}`,
      prompt: `${item.value.picture?.meaning ?? ''} ${wholeQuestion(item.value)}`,
    }),
  }));
  return bank.flatMap(({ item, words }, index) => {
    const withoutPicture = meaningfulWords([wholeQuestion(item.value)]);
    const repeated =
      read.find((other) => isAlike(sameQuestion, other.words, withoutPicture)) ??
      bank
        .slice(0, index)
        .find((other) => isAlike(sameItem, other.words, words) && other.item.value.id !== item.value.twin?.id);
    return repeated === undefined ? [] : [issueAt(item, 'prompt', `it asks the same as ${repeated.where}`)];
  });
}

/** Whether the shared words are at least this part of the words in either text. */
function isAlike(least: number, ones: ReadonlySet<string>, others: ReadonlySet<string>): boolean {
  if (Math.min(ones.size, others.size) / Math.max(ones.size, others.size) < least) return false;
  let shared = 0;
  for (const word of ones) if (others.has(word)) shared++;
  return shared > 0 && shared / (ones.size + others.size - shared) >= least;
}
