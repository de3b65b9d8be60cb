/** Tests that a learner on the real course rarely meets a question twice. */
import { expect, test } from 'vitest';
import { createRandom, shuffle } from '#base/random.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import { listQuestionIds } from '#study/assessment/attempt.ts';
import { createAttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { answerOpenItem, takeAttempt } from '#tests/support/attempt-taker.ts';
import { loadAssessments } from '#tests/support/load-assessments.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const content = createPinnedContent();
const { checks, quizzes, exam } = await loadAssessments(content);
/** Each module's quizzes and then its check, followed by every quiz again and the exam. */
const courseOrder = [
  ...[...checks].flatMap(([moduleId, check]) => [
    ...[...quizzes.values()].filter(({ concepts }) => concepts[0]?.module === moduleId),
    check,
  ]),
  ...quizzes.values(),
  exam,
];
const twinIds = new Map(exam.banks.flatMap(({ items }) => items.map(({ id, twin }) => [id, twin?.id])));

/** Takes one attempt a day, missing 15 % of the questions, and returns the IDs of the questions asked. */
async function takeAll(assessments: readonly Assessment[], random: () => number): Promise<readonly string[]> {
  const services = { ...fakeServices(content), newSeed: () => Math.floor(random() * 2 ** 32) };
  const askedIds: string[] = [];
  for (const assessment of assessments) {
    askedIds.push(...listQuestionIds(await takeAttempt(services, assessment, () => random() >= 0.15)));
    services.advanceTime({ days: 1 });
  }
  return askedIds;
}

test.each(['course', 'random'])(
  'over two quizzes for each concept, the checks and the exam in %s order, under 5 percent of the questions repeat',
  async (order) => {
    for (let seed = 0; seed < chooseSweepSize(3, 300); seed++) {
      const random = createRandom(seed);
      const askedIds = await takeAll(order === 'course' ? courseOrder : shuffle(courseOrder, random), random);
      expect(askedIds).toHaveLength(150);
      // The twin of an earlier question counts as a repeat too.
      const pairs = new Set(askedIds.map((id) => [id, twinIds.get(id) ?? ''].sort().join()));
      expect(1 - pairs.size / askedIds.length, `seed ${seed}`).toBeLessThan(0.05);
    }
  },
);

test('a quiz doesn’t give away the questions of an unfinished exam, even if every question has been seen', async () => {
  const services = fakeServices(content);
  await appendTestEvents(services, ...exam.items.map(({ id }) => ({ kind: 'questionSeen', item: id }) as const));
  const model = createAttemptModel(services, exam);
  await model.load('');
  model.begin();
  await answerOpenItem(model, true);
  const { items } = await takeAttempt(services, quizzes.get('raft')!, () => true);
  expect(items.filter((id) => model.state.value.attempt!.items.includes(id))).toEqual([]);
});
