import { expect, test } from 'vitest';
import { issueLine } from '#authoring/issue.ts';
import { knownOf, type Rule } from '#authoring/lint/lint-index.ts';
import { splitsKeepProgress } from '#authoring/lint/module-rules.ts';
import { summariesStandAlone } from '#authoring/lint/summary-rules.ts';
import { nextLedger } from '#authoring/release/releases.ts';
import { courseOf, issuesAfter, soundFixture, type Fixture } from '../fixture.ts';
import { inSteps, inTwoHalves, withSummary } from '../steps-fixture.ts';

type Plant = (fixture: Fixture) => unknown;

function courseAfter(...plants: readonly Plant[]) {
  const fixture = soundFixture();
  for (const plant of plants) plant(fixture);
  return courseOf(fixture);
}

function issuesOf(rule: Rule, ...plants: readonly Plant[]): string {
  const course = courseAfter(...plants);
  return rule(course, knownOf(course)).map(issueLine).join('\n');
}

const strict: Plant = ({ track }) => (track.isStrict = true);

test('a module whose sections all have a summary needs no takeaways', () => {
  const issues = issuesAfter((fixture) => {
    withSummary(fixture);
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
  expect(issuesOf(summariesStandAlone, withSummary, plant)).toContain(words);
});

test('only a strict course needs summaries, and it then has no takeaways beside them', () => {
  expect(issuesOf(summariesStandAlone, inSteps)).toBe('');
  expect(issuesOf(summariesStandAlone, strict)).toBe('');
  expect(issuesOf(summariesStandAlone, inSteps, strict)).toContain(
    'needs a "takeaway" of one sentence, and a "summary"',
  );
  expect(issuesOf(summariesStandAlone, withSummary, strict)).toContain('takeaways: the revision sheet');
});

test('an edit of a summary changes the digest of its section', () => {
  const digestAfter = (...plants: readonly Plant[]) => nextLedger(courseAfter(...plants))['two-harbours']?.digest;
  expect(digestAfter(withSummary, ({ section }) => section.summary!.points.reverse())).not.toBe(
    digestAfter(withSummary),
  );
});

test('a second half follows its first half, and shares no step with it', () => {
  const issuesOfSplit = (plant: Plant) => issuesOf(splitsKeepProgress, inTwoHalves, plant);
  expect(issuesOfSplit(() => {})).toBe('');
  expect(issuesOfSplit(({ module }) => module.sections.reverse())).toContain('the first comes earlier');
  expect(issuesOfSplit(({ section }) => (section.steps![0]!.replaces = ['how-deep']))).toContain(
    'how-deep is also used',
  );
});
