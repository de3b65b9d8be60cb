import { expect, test } from 'vitest';
import type { Run } from '#content/figures/figure.ts';
import { getPinnedCourse, filterPinnedJson } from '#tests/support/pinned-course.ts';
import { listFixedRuns } from './fixed-runs.ts';

const runs = listFixedRuns();

/** Its steps are drawn at equal distances, and its ten seconds are a setting of the protocol and no moment of the run. */
const NOT_TO_SCALE = 'kubernetes-lease';

test('a figure whose text names a time has a time axis, or shows the clocks of its nodes', () => {
  const namesTime = /\b(at|after|until|from) \d[\d.,]* (ms|seconds?|units)\b/i;
  const timed = runs.filter(
    ({ run }) => namesTime.test(JSON.stringify(run)) && run.simulation?.protocol !== NOT_TO_SCALE,
  );
  expect(timed).not.toEqual([]);
  const bare = timed.filter(({ run }) => !run.timeAxis && !run.events.some(({ kind }) => kind === 'clock'));
  expect(bare.map(({ name }) => name)).toEqual([]);
});

/** Each question with a diagram, together with its prompt and its options. */
function questionsIn(json: unknown): readonly { id?: string; prompt: string; run: Partial<Run> }[] {
  if (typeof json !== 'object' || json === null) return [];
  return 'prompt' in json && 'run' in json ? [json as never] : Object.values(json).flatMap(questionsIn);
}

test('a question that names a time anywhere has a time axis, or shows the clocks of its nodes', () => {
  const namesTime = /\b(at|time) \d|\bfrom \d+ to \d|\d (ms|seconds?|units)\b/i;
  const timed = [...getPinnedCourse().writtenFiles]
    .filter(([path]) => /\/(check|sections)\//.test(path))
    .flatMap(([, json]) => questionsIn(filterPinnedJson(json)))
    .filter(
      (question) => namesTime.test(JSON.stringify(question)) && question.run.simulation?.protocol !== NOT_TO_SCALE,
    );
  expect(timed.map(({ id }) => id)).toContain('where-one-order-ends');
  const bare = timed.filter(({ run }) => !run.timeAxis && !run.events?.some(({ kind }) => kind === 'clock'));
  expect(bare.map(({ prompt }) => prompt)).toEqual([]);
});
