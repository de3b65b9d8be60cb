import { getSectionBlocks } from '#content/lessons/blocks.ts';
import type { Section } from '#content/lessons/section.ts';
import { findStepById } from '#content/lessons/step-answers.ts';
import { canMakeRevisionSheet, SUMMARY_ID } from '#content/lessons/summary.ts';
import { allSections, type CourseModule } from '../course.ts';
import { markAsStyle, issueIf, type ContentIssue, type Located } from '../issue.ts';
import { checkUncitedNumber } from './citation-rules.ts';
import type { LintRule } from './lint-index.ts';

/**
 * Checks that each summary can be shown without its steps. In a strict course, every section of steps needs a summary,
 * and a module whose summaries make a revision sheet mustn't also have `takeaways`.
 */
export const checkSummaries: LintRule = (course) => [
  ...allSections(course).flatMap(checkSummary),
  ...(course.track.value.isStrict
    ? markAsStyle([...allSections(course).flatMap(checkHasSummary), ...course.modules.flatMap(checkUnusedTakeaways)])
    : []),
];

function checkSummary(section: Located<Section>): readonly ContentIssue[] {
  const { summary, steps, takeaway } = section.value;
  if (!summary) return [];
  const isIdTaken =
    findStepById(steps, SUMMARY_ID) !== undefined ||
    getSectionBlocks(section.value).some(({ id }) => id === SUMMARY_ID);
  const reason = 'a summary is also shown without the steps, so its picture has no basedOn';
  return [
    ...issueIf(!steps, section, 'summary', 'only a section of steps has a summary'),
    ...issueIf(takeaway === undefined, section, 'takeaway', 'a summary needs a takeaway as its heading'),
    ...issueIf(isIdTaken, section, 'steps', `the id ${SUMMARY_ID} is the address of the summary`),
    ...issueIf('basedOn' in summary.picture, section, 'summary.picture', reason),
    ...summary.points.flatMap((text, index) => checkUncitedNumber(section, `summary.points[${index}]`, text)),
  ];
}

function checkHasSummary(section: Located<Section>): readonly ContentIssue[] {
  const { steps, summary } = section.value;
  return issueIf(
    steps !== undefined && !summary,
    section,
    'summary',
    'a section of steps needs a "takeaway" of one sentence, and a "summary" as { "picture", "points" }',
  );
}

function checkUnusedTakeaways({ module, sections }: CourseModule): readonly ContentIssue[] {
  const isUnused = module.value.takeaways !== undefined && canMakeRevisionSheet(sections.map(({ value }) => value));
  return issueIf(isUnused, module, 'takeaways', 'the revision sheet has taken their place, so remove them');
}
