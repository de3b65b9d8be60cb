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

/** The longest option can have at most this many times as many characters as the shortest. */
const MAX_LENGTH_RATIO = 1.6;
/** An explanation needs a few words, because "Wrong." explains nothing. */
const MIN_EXPLANATION_WORDS = 4;

/**
 * Checks multiple-choice options: the number marked correct, their lengths and explanations, and that their wording
 * survives shuffling.
 */
export const checkOptions: LintRule = (course) => [
  ...listShuffledOptionLists(course).flatMap(checkOptionCrossReferences),
  ...checkHookOptions(course),
  ...allSections(course).flatMap((section) =>
    section.value.guess
      ? checkOneCorrectOption({ ...section, value: section.value.guess.options }, 'guess.options')
      : [],
  ),
  ...allItems(course).flatMap((item) => [
    ...checkItemAnswers(item),
    ...markAsStyle(checkExplanations(item)),
    ...checkItemOptionLengths(item),
  ]),
];

/** The hook is the question that first-time visitors see. */
function checkHookOptions({ track }: Course): readonly ContentIssue[] {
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

type OptionList = readonly { readonly text?: string | undefined }[];

/**
 * Returns every list of options that's shuffled before learners see it, except those in steps, which each action checks
 * itself.
 */
const listShuffledOptionLists = (course: Course): readonly Located<OptionList>[] => [
  locateChild(course.track, 'hook.options', course.track.value.hook?.options ?? []),
  ...allSections(course).flatMap((section) => [
    locateChild(section, 'guess.options', section.value.guess?.options ?? []),
    ...getSectionBlocks(section.value).flatMap((block) => {
      const question = block.kind === 'figure' ? block.prediction : block.kind === 'record' ? block.ask : undefined;
      return question ? [locateChild(section, 'screens', question.options)] : [];
    }),
  ]),
  ...course.puzzles.flatMap((puzzle) =>
    puzzle.value.rounds.map(({ prediction }, index) =>
      locateChild(puzzle, `rounds[${index}].prediction.options`, prediction.options),
    ),
  ),
  ...allItems(course).flatMap((item) =>
    findItemPartLists(item.value).flatMap(({ path, parts, hasCorrectParts }) =>
      hasCorrectParts ? [locateChild(item, path, parts)] : [],
    ),
  ),
];

/** Matches wording that depends on the other options, such as "the first option", "option B" or "both of these". */
const OPTION_REFERENCE_PATTERN =
  /\b(?:(?:first|second|third|last|previous|next|other) options?|options? [A-D1-4]|(?:both|either|neither) of (?:these|the above))\b/i;

/**
 * Reports options that refer to the others and would be shuffled among them. An option only stays last if
 * `refersToOtherOptions` recognises its wording.
 */
export const checkOptionCrossReferences = (list: Located<OptionList>): readonly ContentIssue[] =>
  markAsFlaw(
    list.value
      .flatMap(({ text }) =>
        text && OPTION_REFERENCE_PATTERN.test(text) && !refersToOtherOptions({ text }) ? [text] : [],
      )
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
  const correctCount = options.value.filter((option) => option.isRight === true).length;
  return withRemedy(
    'Write "isRight": true on the correct one only.',
    issueIf(correctCount !== 1, options, path, `exactly one option must be right, not ${correctCount}`),
  );
}

/**
 * Checks that each list has one correct option where required and no repeated text, then runs the item kind's own
 * checks.
 */
function checkItemAnswers(located: Located<Item>): readonly ContentIssue[] {
  const { value: item } = located;
  const { hasMultipleCorrect, findErrors: findKindErrors } = itemAuthoring[item.kind] as ItemAuthoring<
    Item,
    AnswerForm
  >;
  const lists = findItemPartLists(item);
  return [
    ...lists
      .filter(({ hasCorrectParts }) => hasCorrectParts && !hasMultipleCorrect)
      .flatMap(({ path, parts }) => checkOneCorrectOption({ ...located, value: parts }, path)),
    ...markAsFlaw(lists.flatMap(({ path, parts }) => checkDistinctTexts(located, path, parts))),
    ...(findKindErrors?.(item) ?? []).map(({ path, reason }) => issueAt(located, path, reason)),
  ];
}

function checkDistinctTexts(
  located: Located<Item>,
  path: string,
  parts: ItemPartList['parts'],
): readonly ContentIssue[] {
  // Compare a matching question's pairs by their `right` side, and any other part by its `text`.
  const texts = parts.flatMap(({ text, right = text }) =>
    right === undefined ? [] : [markupToPlainText(right).toLowerCase()],
  );
  return new Set(texts).size === texts.length ? [] : [issueAt(located, path, 'two of them have the same text')];
}

function checkExplanations(located: Located<Item>): readonly ContentIssue[] {
  return listExplanations(located.value)
    .filter(({ why }) => countWords(why) < MIN_EXPLANATION_WORDS)
    .map(({ path }) =>
      issueAt(located, path, `say in at least ${MIN_EXPLANATION_WORDS} words why this is right or wrong`),
    );
}

function listExplanations(item: Item): readonly { readonly path: string; readonly why: string }[] {
  const partExplanations = findItemPartLists(item).flatMap(({ path, parts }) =>
    parts.flatMap(({ why }, index) => (why === undefined ? [] : [{ path: `${path}[${index}].why`, why }])),
  );
  return 'why' in item ? [{ path: 'why', why: item.why }, ...partExplanations] : partExplanations;
}

const checkItemOptionLengths = (item: Located<Item>): readonly ContentIssue[] =>
  checkOptionLengths(
    item,
    'options',
    getItemOptions(item.value).map(({ text }) => markupToPlainText(text)),
  );

/** Reports options whose lengths differ too much, because a much longer option looks like the correct one. */
export function checkOptionLengths(
  located: Located<unknown>,
  path: string,
  texts: readonly string[],
): readonly ContentIssue[] {
  if (texts.length === 0) return [];
  const lengths = texts.map((text) => text.length);
  const ratio = Math.max(...lengths) / Math.min(...lengths);
  if (ratio <= MAX_LENGTH_RATIO) return [];
  const reason = `the longest option is ${ratio.toFixed(2)} times as long as the shortest; at most ${MAX_LENGTH_RATIO}`;
  const [shortest, longest] = [Math.min(...lengths), Math.max(...lengths)].map(
    (length) => texts[lengths.indexOf(length)],
  );
  return markAsStyle(withRemedy(`Shorten “${longest}”, or lengthen “${shortest}”.`, [issueAt(located, path, reason)]));
}
