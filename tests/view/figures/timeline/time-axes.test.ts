import { expect, test } from 'vitest';
import type { Run } from '#content/figures/figure.ts';
import { getPinnedCourse, filterPinnedJson } from '#tests/support/pinned-course.ts';
import { listFixedRuns } from './fixed-runs.ts';

const runs = listFixedRuns();

/**
 * This protocol's figures are exempt. Their steps are evenly spaced, and the ten seconds that they mention is a
 * protocol setting rather than a time in the run.
 */
const EXEMPT_PROTOCOL = 'kubernetes-lease';

test('a figure whose text mentions a time has a time axis, or shows its nodes’ clocks', () => {
  const timePattern = /\b(at|after|until|from) \d[\d.,]* (ms|seconds?|units)\b/i;
  const runsMentioningTime = runs.filter(
    ({ run }) => timePattern.test(JSON.stringify(run)) && run.simulation?.protocol !== EXEMPT_PROTOCOL,
  );
  expect(runsMentioningTime).not.toEqual([]);
  const runsWithoutAxis = runsMentioningTime.filter(
    ({ run }) => !run.timeAxis && !run.events.some(({ kind }) => kind === 'clock'),
  );
  expect(runsWithoutAxis.map(({ name }) => name)).toEqual([]);
});

/** Finds every question that has a diagram, at any depth. The whole question is returned, including its options. */
function findDiagramQuestions(json: unknown): readonly { id?: string; prompt: string; run: Partial<Run> }[] {
  if (typeof json !== 'object' || json === null) return [];
  return 'prompt' in json && 'run' in json ? [json as never] : Object.values(json).flatMap(findDiagramQuestions);
}

test('a question that mentions a time anywhere has a time axis, or shows its nodes’ clocks', () => {
  const timePattern = /\b(at|time) \d|\bfrom \d+ to \d|\d (ms|seconds?|units)\b/i;
  const questionsMentioningTime = [...getPinnedCourse().writtenFiles]
    .filter(([path]) => /\/(check|sections)\//.test(path))
    .flatMap(([, json]) => findDiagramQuestions(filterPinnedJson(json)))
    .filter(
      (question) => timePattern.test(JSON.stringify(question)) && question.run.simulation?.protocol !== EXEMPT_PROTOCOL,
    );
  expect(questionsMentioningTime.map(({ id }) => id)).toContain('where-one-order-ends');
  const questionsWithoutAxis = questionsMentioningTime.filter(
    ({ run }) => !run.timeAxis && !run.events?.some(({ kind }) => kind === 'clock'),
  );
  expect(questionsWithoutAxis.map(({ prompt }) => prompt)).toEqual([]);
});
