import { expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { buildLintIndex, type LintRule } from '#authoring/lint/lint-index.ts';
import { checkSplitSections } from '#authoring/lint/module-rules.ts';
import { checkSummaries } from '#authoring/lint/summary-rules.ts';
import { buildNextLedger } from '#authoring/release/releases.ts';
import { parseFixture, lintFixtureAfter, validFixture, type CourseFixture } from '../fixture.ts';
import { convertToSteps, convertToSplitSection, convertToStepsWithSummary } from '../steps-fixture.ts';

type FixtureEdit = (fixture: CourseFixture) => unknown;

function buildCourse(...edits: readonly FixtureEdit[]) {
  const fixture = validFixture();
  for (const edit of edits) edit(fixture);
  return parseFixture(fixture);
}

function lintWithRule(rule: LintRule, ...edits: readonly FixtureEdit[]): string {
  const course = buildCourse(...edits);
  return rule(course, buildLintIndex(course)).map(formatIssue).join('\n');
}

const makeStrict: FixtureEdit = ({ track }) => (track.isStrict = true);

test('a module whose sections all have a summary needs no takeaways', () => {
  const issues = lintFixtureAfter((fixture) => {
    convertToStepsWithSummary(fixture);
    delete fixture.module.takeaways;
  });
  expect(issues).toEqual([]);
});

test.each<[string, FixtureEdit]>([
  ['needs a takeaway', ({ section }) => delete section.takeaway],
  ['has no basedOn', ({ section }) => Object.assign(section.summary!.picture, { basedOn: 'how-many' })],
  ['is the address of the summary', ({ section }) => (section.steps![0]!.replaces = ['summary'])],
  ['summary.points[3]', ({ section }) => section.summary!.points.push('It takes about 10 minutes.')],
])('an invalid summary is rejected with “%s”', (message, edit) => {
  expect(lintWithRule(checkSummaries, convertToStepsWithSummary, edit)).toContain(message);
});

test('only a strict course needs summaries, and it can’t have module takeaways as well', () => {
  expect(lintWithRule(checkSummaries, convertToSteps)).toBe('');
  expect(lintWithRule(checkSummaries, makeStrict)).toBe('');
  expect(lintWithRule(checkSummaries, convertToSteps, makeStrict)).toMatch(/needs a "takeaway".*"summary"/);
  expect(lintWithRule(checkSummaries, convertToStepsWithSummary, makeStrict)).toContain(
    'takeaways: the revision sheet',
  );
});

test('editing a summary changes its section’s digest', () => {
  const computeSectionDigest = (...edits: readonly FixtureEdit[]) =>
    buildNextLedger(buildCourse(...edits))['two-harbours']?.digest;
  expect(computeSectionDigest(convertToStepsWithSummary, ({ section }) => section.summary!.points.reverse())).not.toBe(
    computeSectionDigest(convertToStepsWithSummary),
  );
});

test('the second half of a split section must follow the first, and share no step ID with it', () => {
  const lintSplitSection = (edit: FixtureEdit) => lintWithRule(checkSplitSections, convertToSplitSection, edit);
  expect(lintSplitSection(() => {})).toBe('');
  expect(lintSplitSection(({ module }) => module.sections.reverse())).toContain('the first comes earlier');
  expect(lintSplitSection(({ section }) => (section.steps![0]!.replaces = ['how-deep']))).toContain(
    'how-deep is also used',
  );
});
