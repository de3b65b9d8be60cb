import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import { dedupeTwins } from '#study/assessment/twins.ts';
import { formatCount } from '#base/plural.ts';
import { getCheckFolderLocation, listModuleItems, listModuleSections, type CourseModule } from '../course.ts';
import { type ContentIssue, issueAt, issueIf, withRemedy } from '../issue.ts';
import { getSectionBlocks, getBlockPrediction } from '#content/lessons/blocks.ts';
import { getFullQuestionText } from '#content/questions/question-text.ts';
import { extractMeaningfulWords } from '../meaningful-words.ts';
import { MIN_APPLIED_ITEM_SHARE, MIN_ITEMS_PER_KEY_CONCEPT, MIN_ITEMS_PER_OBJECTIVE } from './amounts.ts';
import { checkGuessableBank } from './guessable-banks.ts';
import { listCompleteModules, type LintIndex, type LintRule } from './lint-index.ts';

/** The pass mark is fixed, so a shorter check would be hard or impossible to pass. */
export const checkBankSizes: LintRule = (course) =>
  listCompleteModules(course).flatMap((module) => {
    const found = dedupeTwins(module.items.map(({ value }) => value)).length;
    const reason = `a check asks ${ITEMS_PER_CHECK} questions on main steps, and this module has ${found}; add ${ITEMS_PER_CHECK - found} to a file in this folder (a twin doesn’t count)`;
    return issueIf(found < ITEMS_PER_CHECK, getCheckFolderLocation(module), '', reason);
  });

/**
 * A bank must cover everything that its module teaches, and nobody should be able to answer its questions without
 * having understood the module.
 */
export const checkBankFairness: LintRule = (course, known) =>
  listCompleteModules(course).flatMap((module) => {
    const keyConcepts = course.concepts
      .filter(({ value }) => value.isKey && value.module === module.module.value.id)
      .map(({ value }) => value.id);
    return [...spreadIssues(module, keyConcepts), ...checkGuessableBank(module, known), ...repeatIssues(module, known)];
  });

function spreadIssues(module: CourseModule, keyConcepts: readonly string[]): readonly ContentIssue[] {
  const situations = dedupeTwins(module.items.map(({ value }) => value));
  const folder = getCheckFolderLocation(module);
  const shortage = (key: 'objective' | 'concept', id: string, least: number): readonly ContentIssue[] => {
    const found = situations.filter((item) => item[key] === id).length;
    const reason = `the ${key} ${id} has ${formatCount(found, 'question')} on main steps and needs ${least}, so add ${least - found} with "${key}": "${id}"`;
    return issueIf(found < least, folder, '', reason);
  };
  const applied = situations.filter(({ style }) => style !== 'recall').length;
  return [
    ...module.module.value.objectives.flatMap(({ id }) => shortage('objective', id, MIN_ITEMS_PER_OBJECTIVE)),
    ...keyConcepts.flatMap((id) => shortage('concept', id, MIN_ITEMS_PER_KEY_CONCEPT)),
    ...issueIf(
      applied < situations.length * MIN_APPLIED_ITEM_SHARE,
      folder,
      '',
      `${applied} of ${situations.length} questions describe a situation and at least half must, so write more whose "style" is "scenario", "prediction" or "decision"`,
    ),
  ];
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
function repeatIssues(module: CourseModule, known: LintIndex): readonly ContentIssue[] {
  const items = listModuleItems(module);
  const inReading = listModuleSections(module).flatMap(({ value: section }): readonly Asked[] => [
    ...(section.guess ? [{ where: `the guess of ${section.id}`, prompt: section.guess.prompt }] : []),
    ...(section.steps ?? []).flatMap(({ id, text = '', ask }) =>
      ask ? [{ where: `the step ${section.id}#${id}`, prompt: `${text} ${ask.prompt}` }] : [],
    ),
    ...section.recall.map((id) => ({ where: `the recall card ${id}`, prompt: known.cards.get(id)?.prompt ?? '' })),
    ...getSectionBlocks(section).flatMap((block) => {
      const prediction = getBlockPrediction(block);
      return prediction ? [{ where: `the prediction of ${section.id}#${block.id}`, prompt: prediction.prompt }] : [];
    }),
  ]);
  const withWords = (asked: Asked) => ({ ...asked, words: extractMeaningfulWords([asked.prompt]) });
  const read = inReading.map(withWords);
  const bank = items.map((item) => ({
    item,
    ...withWords({
      where: `the item ${item.value.id}`,
      prompt: `${item.value.picture?.meaning ?? ''} ${getFullQuestionText(item.value)}`,
    }),
  }));
  return bank.flatMap(({ item, words }, index) => {
    const withoutPicture = extractMeaningfulWords([getFullQuestionText(item.value)]);
    const repeated =
      read.find((other) => isAlike(sameQuestion, other.words, withoutPicture)) ??
      bank
        .slice(0, index)
        .find((other) => isAlike(sameItem, other.words, words) && other.item.value.id !== item.value.twin?.id);
    return repeated === undefined
      ? []
      : withRemedy('Describe a different situation.', [
          issueAt(item, 'prompt', `it asks the same as ${repeated.where}`),
        ]);
  });
}

/** Whether the shared words are at least this part of the words in either text. */
function isAlike(least: number, ones: ReadonlySet<string>, others: ReadonlySet<string>): boolean {
  if (Math.min(ones.size, others.size) / Math.max(ones.size, others.size) < least) return false;
  let shared = 0;
  for (const word of ones) if (others.has(word)) shared++;
  return shared > 0 && shared / (ones.size + others.size - shared) >= least;
}
