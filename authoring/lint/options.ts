import type { ItemAuthoring } from '#study/assessment/item-rules.ts';
import { itemAuthoring } from '#study/assessment/item-kinds.ts';
import { refersToOtherOptions } from '#study/assessment/last-options.ts';
import type { AnswerForm } from '#study/assessment/response.ts';
import { allItems, allSections, type Course } from '../course.ts';
import {
  markAsFlaw,
  markAsStyle,
  type ContentIssue,
  type Located,
  issueAt,
  issueIf,
  withRemedy,
  locateChild,
} from '../issue.ts';
import type { Item, ItemOption } from '#content/questions/item.ts';
import { countWords, markupToPlainText } from '#content/text/markup.ts';
import { getSectionBlocks } from '#content/lessons/blocks.ts';
import { getItemOptions, findItemPartLists, type ItemPartList } from './item-parts.ts';
import type { LintRule } from './lint-index.ts';

/** How many times as long as the shortest option the longest may be, in characters. */
const mostLengthRatio = 1.6;
/** A reason needs a few words, because "Wrong." explains nothing. */
const leastWordsOfReason = 4;

export const checkOptions: LintRule = (course) => [
  ...shuffledLists(course).flatMap(checkOptionCrossReferences),
  ...hookIssues(course),
  ...allSections(course).flatMap((section) =>
    section.value.guess
      ? checkOneCorrectOption({ ...section, value: section.value.guess.options }, 'guess.options')
      : [],
  ),
  ...allItems(course).flatMap((item) => [
    ...answerIssues(item),
    ...markAsStyle(explanationIssues(item)),
    ...optionLengthIssues(item),
  ]),
];

function hookIssues({ track }: Course): readonly ContentIssue[] {
  const { hook } = track.value;
  if (!hook) return [];
  const reason = 'only a wrong answer has a drawing, because the right one plays the run';
  return [
    ...checkOneCorrectOption({ ...track, value: hook.options }, 'hook.options'),
    ...hook.options.flatMap(({ isRight, drawing }, index) =>
      markAsFlaw(issueIf(isRight === true && drawing !== undefined, track, `hook.options[${index}].drawing`, reason)),
    ),
  ];
}

type Worded = readonly { readonly text?: string | undefined }[];

/** Every list of options that learners see in another order than the written one. The action of a step checks its own. */
const shuffledLists = (course: Course): readonly Located<Worded>[] => [
  locateChild(course.track, 'hook.options', course.track.value.hook?.options ?? []),
  ...allSections(course).flatMap((section) => [
    locateChild(section, 'guess.options', section.value.guess?.options ?? []),
    ...getSectionBlocks(section.value).flatMap((block) => {
      const asked = block.kind === 'figure' ? block.prediction : block.kind === 'record' ? block.ask : undefined;
      return asked ? [locateChild(section, 'screens', asked.options)] : [];
    }),
  ]),
  ...course.puzzles.flatMap((puzzle) =>
    puzzle.value.rounds.map(({ prediction }, index) =>
      locateChild(puzzle, `rounds[${index}].prediction.options`, prediction.options),
    ),
  ),
  ...allItems(course).flatMap((item) =>
    findItemPartLists(item.value).flatMap(({ path, parts, hasRightParts }) =>
      hasRightParts ? [locateChild(item, path, parts)] : [],
    ),
  ),
];

const mentionsOptions =
  /\b(?:(?:first|second|third|last|previous|next|other) options?|options? [A-D1-4]|(?:both|either|neither) of (?:these|the above))\b/i;

/** An option that refers to the others must be worded so that it is kept last. */
export const checkOptionCrossReferences = (list: Located<Worded>): readonly ContentIssue[] =>
  markAsFlaw(
    list.value
      .flatMap(({ text }) => (text && mentionsOptions.test(text) && !refersToOtherOptions({ text }) ? [text] : []))
      .map((text) =>
        issueAt(
          list,
          '',
          `“${text}” refers to other options, which are shuffled; write it like “Both of these”, which stays last`,
        ),
      ),
  );

export function checkOneCorrectOption(
  options: Located<readonly Pick<ItemOption, 'isRight'>[]>,
  path: string,
): readonly ContentIssue[] {
  const right = options.value.filter((option) => option.isRight === true).length;
  return withRemedy(
    'Write "isRight": true on the correct one only.',
    issueIf(right !== 1, options, path, `exactly one option must be right, not ${right}`),
  );
}

function answerIssues(located: Located<Item>): readonly ContentIssue[] {
  const { value: item } = located;
  const { hasMultipleCorrect, errors } = itemAuthoring[item.kind] as ItemAuthoring<Item, AnswerForm>;
  const lists = findItemPartLists(item);
  return [
    ...lists
      .filter(({ hasRightParts }) => hasRightParts && !hasMultipleCorrect)
      .flatMap(({ path, parts }) => checkOneCorrectOption({ ...located, value: parts }, path)),
    ...markAsFlaw(lists.flatMap(({ path, parts }) => distinct(located, path, parts))),
    ...(errors?.(item) ?? []).map(({ path, reason }) => issueAt(located, path, reason)),
  ];
}

function distinct(located: Located<Item>, path: string, parts: ItemPartList['parts']): readonly ContentIssue[] {
  const texts = parts.flatMap(({ text, right = text }) =>
    right === undefined ? [] : [markupToPlainText(right).toLowerCase()],
  );
  return new Set(texts).size === texts.length ? [] : [issueAt(located, path, 'two of them have the same text')];
}

function explanationIssues(located: Located<Item>): readonly ContentIssue[] {
  return reasonsIn(located.value)
    .filter(({ why }) => countWords(why) < leastWordsOfReason)
    .map(({ path }) =>
      issueAt(located, path, `say in at least ${leastWordsOfReason} words why this is right or wrong`),
    );
}

function reasonsIn(item: Item): readonly { readonly path: string; readonly why: string }[] {
  const ofParts = findItemPartLists(item).flatMap(({ path, parts }) =>
    parts.flatMap(({ why }, index) => (why === undefined ? [] : [{ path: `${path}[${index}].why`, why }])),
  );
  return 'why' in item ? [{ path: 'why', why: item.why }, ...ofParts] : ofParts;
}

const optionLengthIssues = (item: Located<Item>): readonly ContentIssue[] =>
  checkOptionLengths(
    item,
    'options',
    getItemOptions(item.value).map(({ text }) => markupToPlainText(text)),
  );

/** An option that is much longer than the others looks like the right one. */
export function checkOptionLengths(
  located: Located<unknown>,
  path: string,
  texts: readonly string[],
): readonly ContentIssue[] {
  if (texts.length === 0) return [];
  const lengths = texts.map((text) => text.length);
  const ratio = Math.max(...lengths) / Math.min(...lengths);
  if (ratio <= mostLengthRatio) return [];
  const reason = `the longest option is ${ratio.toFixed(2)} times as long as the shortest; at most ${mostLengthRatio}`;
  const [shortest, longest] = [Math.min(...lengths), Math.max(...lengths)].map(
    (length) => texts[lengths.indexOf(length)],
  );
  return markAsStyle(withRemedy(`Shorten “${longest}”, or lengthen “${shortest}”.`, [issueAt(located, path, reason)]));
}
