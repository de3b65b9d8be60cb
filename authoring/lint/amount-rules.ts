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

/** These are only warnings, so that nobody cuts a reason or a caveat to reach a figure. */
export const findAmountWarnings = (course: Course): readonly ContentIssue[] =>
  listCompleteModules(course).flatMap((each) => (each.module.value.amounts ? checkModuleAmounts(each) : []));

/** What a module lacks, or has too much of. `npm run content:check -- --amounts` lists it for every module. */
export function checkModuleAmounts(each: CourseModule): readonly ContentIssue[] {
  const { module, deeper, cards, items } = each;
  const core = each.sections.map((section) => section.value);
  const outside = (count: number, range: AmountRange | undefined, path: string, noun: string) =>
    range === undefined
      ? []
      : issueIf(
          !isInAmountRange(count, range),
          module,
          path,
          `${count} ${noun}; the module plans ${formatAmountRange(range)}`,
        );
  const { amounts = {} } = module.value;
  const ownWords = core.flatMap(getSectionBlocks).filter(({ kind }) => kind === 'own-words').length;
  const { minutes, readingMinutes } = estimateStudyTimes(core, module.value);
  // A module without the second time planned its minutes by an older formula, and has to stay valid.
  const readingRange = amounts.minutesWithExercises && { ...module.value.minutes, least: 0 };
  return [
    ...outside(readingMinutes, readingRange, 'minutes', 'minutes of reading'),
    ...outside(minutes, amounts.minutesWithExercises, '', 'minutes with exercises'),
    ...outside(core.length, amounts.sections, 'sections', 'core sections'),
    ...outside(
      measureWorkload(core, module.value).runningWords,
      amounts.words,
      '',
      'words of running text in the core',
    ),
    ...outside(deeper.length, amounts.deeper, 'deeper', 'deeper sections'),
    ...outside(cards.length, amounts.cards, '', 'cards'),
    ...outside(dedupeTwins(items.map(({ value }) => value)).length, amounts.items, '', 'check items'),
    ...outside(ownWords, amounts.ownWords, '', 'questions in the core to answer in one’s own words'),
    ...(amounts.wordsOfParagraph ? paragraphIssues(each, amounts.wordsOfParagraph) : []),
    ...listModuleSections(each).flatMap((section) =>
      getSectionBlocks(section.value).flatMap((block) => {
        const words = block.kind === 'figure' ? wordsIn(block) : 0;
        const reason = `${words} words in its question, options and outcome; a figure should have ${formatAmountRange(FIGURE_WORD_RANGE)}`;
        return issueIf(!isInAmountRange(words, FIGURE_WORD_RANGE), section, block.id, reason);
      }),
    ),
  ];
}

/** An entry of a list and the caption of a frame count as paragraphs too, and so does what is folded. */
function paragraphIssues({ module, sections }: CourseModule, range: AmountRange): readonly ContentIssue[] {
  const outside = (file: Located<unknown>, path: string, block: Block) =>
    getBlockProse(block)
      .map(countWords)
      .flatMap((words) =>
        issueIf(
          !isInAmountRange(words, range),
          file,
          path,
          `${words} words; a paragraph of the core should have ${formatAmountRange(range)}`,
        ),
      );
  const { openingCase } = module.value;
  return [
    ...(openingCase ? openingCaseToBlocks(openingCase) : []).flatMap((block) => outside(module, 'openingCase', block)),
    ...sections.flatMap((section) =>
      getSectionBlocks(section.value).flatMap((block) => outside(section, block.id, block)),
    ),
  ];
}

const wordsIn = ({ prediction: { prompt, options }, outcome }: Figure): number =>
  [prompt, ...options.flatMap(({ text, why }) => [text, why]), outcome].reduce(
    (sum, text) => sum + countWords(text),
    0,
  );
