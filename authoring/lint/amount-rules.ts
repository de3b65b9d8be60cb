import { situationsOf } from '#study/assessment/twins.ts';
import type { Figure } from '#content/figures/figure.ts';
import { countWords } from '#content/text/markup.ts';
import { blocksOf, proseOf } from '#content/lessons/blocks.ts';
import { blocksOfCase } from '#content/lessons/opening-case.ts';
import type { Block } from '#content/lessons/section.ts';
import { sectionsOf, type Course, type CourseModule } from '../course.ts';
import { type ContentIssue, type Located, issueIf } from '../issue.ts';
import { timesOf, workloadOf } from '../reading-time.ts';
import { isWithin, rangeText, wordsOfFigure, type Range } from './amounts.ts';
import { completeModules } from './lint-index.ts';

/** These are only warnings, so that nobody cuts a reason or a caveat to reach a figure. */
export const amountWarnings = (course: Course): readonly ContentIssue[] =>
  completeModules(course).flatMap((each) => (each.module.value.amounts ? amountIssues(each) : []));

/** What a module lacks, or has too much of. `npm run content:check -- --amounts` lists it for every module. */
export function amountIssues(each: CourseModule): readonly ContentIssue[] {
  const { module, deeper, cards, items } = each;
  const core = each.sections.map((section) => section.value);
  const outside = (count: number, range: Range | undefined, path: string, noun: string) =>
    range === undefined
      ? []
      : issueIf(!isWithin(count, range), module, path, `${count} ${noun}; the module plans ${rangeText(range)}`);
  const { amounts = {} } = module.value;
  const ownWords = core.flatMap(blocksOf).filter(({ kind }) => kind === 'own-words').length;
  const { minutes, readingMinutes } = timesOf(core, module.value);
  // A module without the second time planned its minutes by an older formula, and has to stay valid.
  const readingRange = amounts.minutesWithExercises && { ...module.value.minutes, least: 0 };
  return [
    ...outside(readingMinutes, readingRange, 'minutes', 'minutes of reading'),
    ...outside(minutes, amounts.minutesWithExercises, '', 'minutes with exercises'),
    ...outside(core.length, amounts.sections, 'sections', 'core sections'),
    ...outside(workloadOf(core, module.value).runningWords, amounts.words, '', 'words of running text in the core'),
    ...outside(deeper.length, amounts.deeper, 'deeper', 'deeper sections'),
    ...outside(cards.length, amounts.cards, '', 'cards'),
    ...outside(situationsOf(items.map(({ value }) => value)).length, amounts.items, '', 'check items'),
    ...outside(ownWords, amounts.ownWords, '', 'questions in the core to answer in one’s own words'),
    ...(amounts.wordsOfParagraph ? paragraphIssues(each, amounts.wordsOfParagraph) : []),
    ...sectionsOf(each).flatMap((section) =>
      blocksOf(section.value).flatMap((block) => {
        const words = block.kind === 'figure' ? wordsIn(block) : 0;
        const reason = `${words} words in its question, options and outcome; a figure should have ${rangeText(wordsOfFigure)}`;
        return issueIf(!isWithin(words, wordsOfFigure), section, block.id, reason);
      }),
    ),
  ];
}

/** An entry of a list and the caption of a frame count as paragraphs too, and so does what is folded. */
function paragraphIssues({ module, sections }: CourseModule, range: Range): readonly ContentIssue[] {
  const outside = (file: Located<unknown>, path: string, block: Block) =>
    proseOf(block)
      .map(countWords)
      .flatMap((words) =>
        issueIf(
          !isWithin(words, range),
          file,
          path,
          `${words} words; a paragraph of the core should have ${rangeText(range)}`,
        ),
      );
  const { openingCase } = module.value;
  return [
    ...(openingCase ? blocksOfCase(openingCase) : []).flatMap((block) => outside(module, 'openingCase', block)),
    ...sections.flatMap((section) => blocksOf(section.value).flatMap((block) => outside(section, block.id, block))),
  ];
}

const wordsIn = ({ prediction: { prompt, options }, outcome }: Figure): number =>
  [prompt, ...options.flatMap(({ text, why }) => [text, why]), outcome].reduce(
    (sum, text) => sum + countWords(text),
    0,
  );
