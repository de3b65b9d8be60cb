import { expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { buildLintIndex, type LintRule } from '#authoring/lint/lint-index.ts';
import { checkSplitSections } from '#authoring/lint/module-rules.ts';
import { checkSummaries } from '#authoring/lint/summary-rules.ts';
import { buildNextLedger } from '#authoring/release/releases.ts';
import { parseFixture, lintFixtureAfter, validFixture, type CourseFixture } from '../fixture.ts';
import { convertToSteps, convertToSplitSection, convertToStepsWithSummary } from '../steps-fixture.ts';

type Plant = (fixture: CourseFixture) => unknown;

function courseAfter(...plants: readonly Plant[]) {
  const fixture = validFixture();
  for (const plant of plants) plant(fixture);
  return parseFixture(fixture);
}

function issuesOf(rule: LintRule, ...plants: readonly Plant[]): string {
  const course = courseAfter(...plants);
  return rule(course, buildLintIndex(course)).map(formatIssue).join('\n');
}

const strict: Plant = ({ track }) => (track.isStrict = true);

test('a module whose sections all have a summary needs no takeaways', () => {
  const issues = lintFixtureAfter((fixture) => {
    convertToStepsWithSummary(fixture);
    delete fixture.module.takeaways;
  });
  expect(issues).toEqual([]);
});

test.each<[string, Plant]>([
  ['needs a takeaway', ({ section }) => delete section.takeaway],
  ['has no basedOn', ({ section }) => Object.assign(section.summary!.picture, { basedOn: 'how-many' })],
  ['is the address of the summary', ({ section }) => (section.steps![0]!.replaces = ['summary'])],
  ['summary.points[3]', ({ section }) => section.summary!.points.push('It takes about 10 minutes.')],
])('a summary is refused with “%s”', (words, plant) => {
  expect(issuesOf(checkSummaries, convertToStepsWithSummary, plant)).toContain(words);
});

test('only a strict course needs summaries, and it then has no takeaways beside them', () => {
  expect(issuesOf(checkSummaries, convertToSteps)).toBe('');
  expect(issuesOf(checkSummaries, strict)).toBe('');
  expect(issuesOf(checkSummaries, convertToSteps, strict)).toContain(
    'needs a "takeaway" of one sentence, and a "summary"',
  );
  expect(issuesOf(checkSummaries, convertToStepsWithSummary, strict)).toContain('takeaways: the revision sheet');
});

test('an edit of a summary changes the digest of its section', () => {
  const digestAfter = (...plants: readonly Plant[]) => buildNextLedger(courseAfter(...plants))['two-harbours']?.digest;
  expect(digestAfter(convertToStepsWithSummary, ({ section }) => section.summary!.points.reverse())).not.toBe(
    digestAfter(convertToStepsWithSummary),
  );
});

test('a second half follows its first half, and shares no step with it', () => {
  const issuesOfSplit = (plant: Plant) => issuesOf(checkSplitSections, convertToSplitSection, plant);
  expect(issuesOfSplit(() => {})).toBe('');
  expect(issuesOfSplit(({ module }) => module.sections.reverse())).toContain('the first comes earlier');
  expect(issuesOfSplit(({ section }) => (section.steps![0]!.replaces = ['how-deep']))).toContain(
    'how-deep is also used',
  );
});
