import { dedupeTwins } from '#study/assessment/twins.ts';
import type { Figure } from '#content/figures/figure.ts';
import { countWords } from '#content/text/markup.ts';
import { getSectionBlocks, getBlockProse } from '#content/lessons/blocks.ts';
import { openingCaseToBlocks } from '#content/lessons/opening-case.ts';
import type { Block } from '#content/lessons/section.ts';
import { listModuleSections, type Course, type CourseModule } from '../course.ts';
import { type ContentIssue, type Located, issueIf } from '../issue.ts';
import { estimateStudyTimes, measureWorkload } from '../reading-time.ts';
import { isInAmountRange, formatAmountRange, FIGURE_WORD_RANGE, type AmountRange } from './amounts.ts';
import { listCompleteModules } from './lint-index.ts';

/**
 * Checks the complete modules that plan their `amounts`. These are only warnings, so that authors don't cut a reason or
 * a caveat just to meet a target.
 */
export const findAmountWarnings = (course: Course): readonly ContentIssue[] =>
  listCompleteModules(course).flatMap((courseModule) =>
    courseModule.module.value.amounts ? checkModuleAmounts(courseModule) : [],
  );

/**
 * Reports where a module has too little or too much, compared with the ranges that it plans in `amounts`, and reports
 * wordy figures. `npm run content:check -- --amounts` runs this for every complete module.
 */
export function checkModuleAmounts(courseModule: CourseModule): readonly ContentIssue[] {
  const { module, deeper, cards, items } = courseModule;
  const coreSections = courseModule.sections.map((section) => section.value);
  const checkRange = (count: number, range: AmountRange | undefined, path: string, noun: string) =>
    range === undefined
      ? []
      : issueIf(
          !isInAmountRange(count, range),
          module,
          path,
          `${count} ${noun}; the module plans ${formatAmountRange(range)}`,
        );
  const { amounts = {} } = module.value;
  const ownWordsCount = coreSections.flatMap(getSectionBlocks).filter(({ kind }) => kind === 'own-words').length;
  const { minutes, readingMinutes } = estimateStudyTimes(coreSections, module.value);
  // Only check the upper limit on reading time, and only if the module plans `minutesWithExercises`. Other modules
  // planned their `minutes` with an older formula, and have to stay valid.
  const readingRange = amounts.minutesWithExercises && { ...module.value.minutes, least: 0 };
  return [
    ...checkRange(readingMinutes, readingRange, 'minutes', 'minutes of reading'),
    ...checkRange(minutes, amounts.minutesWithExercises, '', 'minutes with exercises'),
    ...checkRange(coreSections.length, amounts.sections, 'sections', 'core sections'),
    ...checkRange(
      measureWorkload(coreSections, module.value).bodyWordCount,
      amounts.words,
      '',
      'words of running text in the core',
    ),
    ...checkRange(deeper.length, amounts.deeper, 'deeper', 'deeper sections'),
    ...checkRange(cards.length, amounts.cards, '', 'cards'),
    ...checkRange(dedupeTwins(items.map(({ value }) => value)).length, amounts.items, '', 'check items'),
    ...checkRange(ownWordsCount, amounts.ownWords, '', 'questions in the core to answer in one’s own words'),
    ...(amounts.wordsOfParagraph ? checkParagraphLengths(courseModule, amounts.wordsOfParagraph) : []),
    ...listModuleSections(courseModule).flatMap((section) =>
      getSectionBlocks(section.value).flatMap((block) => {
        const wordCount = block.kind === 'figure' ? countFigureWords(block) : 0;
        const reason = `${wordCount} words in its question, options and outcome; a figure should have ${formatAmountRange(FIGURE_WORD_RANGE)}`;
        return issueIf(!isInAmountRange(wordCount, FIGURE_WORD_RANGE), section, block.id, reason);
      }),
    ),
  ];
}

/**
 * Checks the word count of each paragraph in the opening case and the core sections. List items, frame captions and
 * collapsed text also count as paragraphs.
 */
function checkParagraphLengths({ module, sections }: CourseModule, range: AmountRange): readonly ContentIssue[] {
  const checkBlock = (location: Located<unknown>, path: string, block: Block) =>
    getBlockProse(block)
      .map(countWords)
      .flatMap((wordCount) =>
        issueIf(
          !isInAmountRange(wordCount, range),
          location,
          path,
          `${wordCount} words; a paragraph of the core should have ${formatAmountRange(range)}`,
        ),
      );
  const { openingCase } = module.value;
  return [
    ...(openingCase ? openingCaseToBlocks(openingCase) : []).flatMap((block) =>
      checkBlock(module, 'openingCase', block),
    ),
    ...sections.flatMap((section) =>
      getSectionBlocks(section.value).flatMap((block) => checkBlock(section, block.id, block)),
    ),
  ];
}

const countFigureWords = ({ prediction: { prompt, options }, outcome }: Figure): number =>
  [prompt, ...options.flatMap(({ text, why }) => [text, why]), outcome].reduce(
    (sum, text) => sum + countWords(text),
    0,
  );
