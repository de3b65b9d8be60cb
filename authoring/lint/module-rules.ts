import { dedupeTwins } from '#study/assessment/twins.ts';
import { listModuleSections, type CourseModule } from '../course.ts';
import { markAsFlaw, markAsStyle, type ContentIssue, type Located, issueAt, issueIf } from '../issue.ts';
import { getSectionBlocks, isInteractiveBlock, countProseWords } from '#content/lessons/blocks.ts';
import type { Item } from '#content/questions/item.ts';
import type { Section } from '#content/lessons/section.ts';
import { isInAmountRange, MIN_ITEMS_PER_DEEPER_SECTION, formatAmountRange, SCREEN_WORD_RANGE } from './amounts.ts';
import { listCompleteModules, type LintRule } from './lint-index.ts';

/** A module teaches what it promises, and its sections can be read. */
export const checkModules: LintRule = (course) =>
  listCompleteModules(course).flatMap((module) => [
    ...markAsStyle(coverIssues(module)),
    ...listModuleSections(module).flatMap(sectionIssues),
    ...module.deeper.flatMap((section) => deeperIssues(section, module.deeperItems)),
  ]);

/** What the app cannot do without, although no single file's schema can ask for it. */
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

function coverIssues({ module, sections }: CourseModule): readonly ContentIssue[] {
  const covered = new Set(sections.flatMap((section) => section.value.covers));
  const aimedAt = new Set(sections.flatMap((section) => section.value.objectives));
  return [
    ...module.value.covers.flatMap(({ id }, index) =>
      issueIf(
        !covered.has(id),
        module,
        `covers[${index}]`,
        `no section covers ${id}, so add it to a section’s "covers", or remove it here`,
      ),
    ),
    ...module.value.objectives.flatMap(({ id }, index) =>
      issueIf(
        !aimedAt.has(id),
        module,
        `objectives[${index}]`,
        `no section has the objective ${id}, so add it to a section’s "objectives", or remove it here`,
      ),
    ),
  ];
}

function sectionIssues(section: Located<Section>): readonly ContentIssue[] {
  const { screens, steps } = section.value;
  if (steps) return [];
  const hasFigure = getSectionBlocks(section.value).some((block) => block.kind === 'figure');
  return [
    ...markAsStyle(issueIf(!hasFigure, section, 'screens', 'a section has at least one figure')),
    // The reader hides what follows a figure until the learner has made a prediction, and a wide screen only has room
    // for one figure.
    ...screens.flatMap(({ blocks }, index) => {
      const isCrowded = blocks.filter(isInteractiveBlock).length > 1;
      return issueIf(isCrowded, section, `screens[${index}]`, 'a screen has at most one figure or map');
    }),
    ...screens.flatMap(({ blocks }, index) => {
      const isAnswered = blocks.slice(0, -1).some(({ kind }) => kind === 'own-words');
      const reason =
        'a question to answer in one’s own words comes last, because what follows it could give the answer';
      return markAsStyle(issueIf(isAnswered, section, `screens[${index}]`, reason));
    }),
    ...screens.flatMap(({ blocks }, index) => {
      const words = countProseWords(blocks);
      const reason = `${words} words; a screen needs ${formatAmountRange(SCREEN_WORD_RANGE)}`;
      return markAsStyle(issueIf(!isInAmountRange(words, SCREEN_WORD_RANGE), section, `screens[${index}]`, reason));
    }),
  ];
}

/** A deeper section asks a few questions of its own, because the check of the module does not ask about it. */
function deeperIssues(section: Located<Section>, items: readonly Located<Item>[]): readonly ContentIssue[] {
  const situations = dedupeTwins(items.map(({ value }) => value));
  const own = situations.filter(({ teaches }) => teaches.startsWith(`${section.value.id}#`)).length;
  const reason = `${own} questions teach from this section; a deeper section needs ${MIN_ITEMS_PER_DEEPER_SECTION}, so add some in check/ whose "teaches" starts with ${section.value.id}#`;
  return markAsStyle(issueIf(own < MIN_ITEMS_PER_DEEPER_SECTION, section, '', reason));
}

/** The second half of a section follows the first. Both store their answers under the first half's id, so no step is in both. */
export const checkSplitSections: LintRule = (course) =>
  course.modules.map(listModuleSections).flatMap((sections) =>
    sections.flatMap((section, index) =>
      splitIssues(
        section,
        sections.slice(0, index).map(({ value }) => value),
      ),
    ),
  );

function splitIssues(section: Located<Section>, earlier: readonly Section[]): readonly ContentIssue[] {
  const { splitFrom, steps } = section.value;
  if (splitFrom === undefined) return [];
  const first = earlier.find(({ id }) => id === splitFrom);
  if (!first?.steps || !steps || first.splitFrom !== undefined) {
    return [issueAt(section, 'splitFrom', 'both halves have steps, and the first comes earlier in the same module')];
  }
  const taken = earlier.filter((each) => each === first || each.splitFrom === splitFrom).flatMap(stepIds);
  return stepIds(section.value)
    .filter((id) => taken.includes(id))
    .map((id) => issueAt(section, 'steps', `the id ${id} is also used in another part of ${splitFrom}`));
}

const stepIds = ({ steps = [] }: Section): readonly string[] =>
  steps.flatMap(({ id, replaces = [] }) => [id, ...replaces]);
