import { dedupeTwins } from '#study/assessment/twins.ts';
import { listModuleSections, type CourseModule } from '../course.ts';
import { markAsFlaw, markAsStyle, type ContentIssue, type Located, issueAt, issueIf } from '../issue.ts';
import { getSectionBlocks, isInteractiveBlock, countProseWords } from '#content/lessons/blocks.ts';
import type { Item } from '#content/questions/item.ts';
import type { Section } from '#content/lessons/section.ts';
import { isInAmountRange, MIN_ITEMS_PER_DEEPER_SECTION, formatAmountRange, SCREEN_WORD_RANGE } from './amounts.ts';
import { listCompleteModules, type LintRule } from './lint-index.ts';

/**
 * Checks each complete module: its core sections must cover its topics and objectives, its articles must follow the
 * layout rules, and its deeper (optional) sections need enough questions.
 */
export const checkModules: LintRule = (course) =>
  listCompleteModules(course).flatMap((module) => [
    ...markAsStyle(checkCoverage(module)),
    ...listModuleSections(module).flatMap(checkArticleScreens),
    ...module.deeper.flatMap((section) => checkDeeperSection(section, module.deeperItems)),
  ]);

/** Checks for content that the app needs, but that no single file's schema can require. */
export const checkCourseEssentials: LintRule = ({ track, modules, questions, designs }) => {
  const needsQuestions = designs.length > 0 || track.value.closingSection !== undefined;
  return [
    ...issueIf(modules.length === 0, track, '', 'a course needs a module, so add modules/1.1/module.json'),
    ...issueIf(
      needsQuestions && questions.length === 0,
      track,
      '',
      'design models and a closing section use the questions to ask, so add questions.json',
    ),
    ...modules.flatMap(({ module }) =>
      module.value.status === 'outline'
        ? markAsFlaw(
            issueIf(module.value.minutes.most === 0, module, 'minutes', 'an outline needs its planned minutes'),
          )
        : issueIf(module.value.sections.length === 0, module, 'sections', 'list the id of at least one section'),
    ),
  ];
};

function checkCoverage({ module, sections }: CourseModule): readonly ContentIssue[] {
  const coveredTopics = new Set(sections.flatMap((section) => section.value.covers));
  const coveredObjectives = new Set(sections.flatMap((section) => section.value.objectives));
  return [
    ...module.value.covers.flatMap(({ id }, index) =>
      issueIf(
        !coveredTopics.has(id),
        module,
        `covers[${index}]`,
        `no section covers ${id}, so add it to a section’s "covers", or remove it here`,
      ),
    ),
    ...module.value.objectives.flatMap(({ id }, index) =>
      issueIf(
        !coveredObjectives.has(id),
        module,
        `objectives[${index}]`,
        `no section has the objective ${id}, so add it to a section’s "objectives", or remove it here`,
      ),
    ),
  ];
}

/** An article is a section that has `screens` of blocks instead of `steps`. */
function checkArticleScreens(section: Located<Section>): readonly ContentIssue[] {
  const { screens, steps } = section.value;
  if (steps) return [];
  const hasFigure = getSectionBlocks(section.value).some((block) => block.kind === 'figure');
  return [
    ...markAsStyle(issueIf(!hasFigure, section, 'screens', 'a section has at least one figure')),
    // The lesson screen hides everything after a figure until the learner has made a prediction, and even a wide screen
    // only has room for one figure.
    ...screens.flatMap(({ blocks }, index) => {
      const hasSeveralFigures = blocks.filter(isInteractiveBlock).length > 1;
      return issueIf(hasSeveralFigures, section, `screens[${index}]`, 'a screen has at most one figure or map');
    }),
    ...screens.flatMap(({ blocks }, index) => {
      const hasBlockAfterOwnWords = blocks.slice(0, -1).some(({ kind }) => kind === 'own-words');
      const reason =
        'a question to answer in one’s own words comes last, because what follows it could give the answer';
      return markAsStyle(issueIf(hasBlockAfterOwnWords, section, `screens[${index}]`, reason));
    }),
    ...screens.flatMap(({ blocks }, index) => {
      const wordCount = countProseWords(blocks);
      const reason = `${wordCount} words; a screen needs ${formatAmountRange(SCREEN_WORD_RANGE)}`;
      return markAsStyle(issueIf(!isInAmountRange(wordCount, SCREEN_WORD_RANGE), section, `screens[${index}]`, reason));
    }),
  ];
}

/** A deeper section needs a few questions of its own, because the module's check doesn't cover it. */
function checkDeeperSection(section: Located<Section>, items: readonly Located<Item>[]): readonly ContentIssue[] {
  const distinctItems = dedupeTwins(items.map(({ value }) => value));
  const itemCount = distinctItems.filter(({ teaches }) => teaches.startsWith(`${section.value.id}#`)).length;
  const reason = `${itemCount} questions teach from this section; a deeper section needs ${MIN_ITEMS_PER_DEEPER_SECTION}, so add some in check/ whose "teaches" starts with ${section.value.id}#`;
  return markAsStyle(issueIf(itemCount < MIN_ITEMS_PER_DEEPER_SECTION, section, '', reason));
}

/**
 * A section with `splitFrom` is the second half of the section that it names, and must come after it. Both halves store
 * their answers under the first half's ID, so they can't share a step ID.
 */
export const checkSplitSections: LintRule = (course) =>
  course.modules.map(listModuleSections).flatMap((sections) =>
    sections.flatMap((section, index) =>
      checkSplitSection(
        section,
        sections.slice(0, index).map(({ value }) => value),
      ),
    ),
  );

function checkSplitSection(section: Located<Section>, earlierSections: readonly Section[]): readonly ContentIssue[] {
  const { splitFrom, steps } = section.value;
  if (splitFrom === undefined) return [];
  const firstHalf = earlierSections.find(({ id }) => id === splitFrom);
  if (!firstHalf?.steps || !steps || firstHalf.splitFrom !== undefined) {
    return [issueAt(section, 'splitFrom', 'both halves have steps, and the first comes earlier in the same module')];
  }
  const usedStepIds = earlierSections
    .filter((earlierSection) => earlierSection === firstHalf || earlierSection.splitFrom === splitFrom)
    .flatMap(listStepIds);
  return listStepIds(section.value)
    .filter((id) => usedStepIds.includes(id))
    .map((id) => issueAt(section, 'steps', `the id ${id} is also used in another part of ${splitFrom}`));
}

/** Includes the IDs that the steps replace. */
const listStepIds = ({ steps = [] }: Section): readonly string[] =>
  steps.flatMap(({ id, replaces = [] }) => [id, ...replaces]);
