import { beforeEach, expect, test } from 'vitest';
import { findExam } from '#study/planner/practice-queue.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { takeAttempt } from '#tests/support/attempt-taker.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { loadAssessments } from '#tests/support/load-assessments.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { buildFinishedQuiz } from '#tests/support/quiz-events.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const content = createPinnedContent();
const { checks, exam } = await loadAssessments(content);
let services: FakeServices;

beforeEach(() => {
  services = fakeServices(content);
});

const readExam = async () => findExam(await unwrapValue(readCollection(services)));
const takeExam = () => takeAttempt(services, exam, () => true);

async function passChecks(): Promise<void> {
  for (const check of checks.values()) await takeAttempt(services, check, () => true);
}

test('an exam that came before the last section on the same day is asked for again, but not until tomorrow', async () => {
  await takeExam();
  await passChecks();
  const { today } = await unwrapValue(readCollection(services));
  expect(await readExam()).toMatchObject({ isFinishedToday: true, dueDay: today + 1 });
  services.advanceTime({ days: 1 });
  expect(await readExam()).toMatchObject({ isFinishedToday: false, dueDay: today + 1 });
});

test('an exam that came after the last section on the same day is the final one', async () => {
  await passChecks();
  await takeExam();
  services.advanceTime({ days: 1 });
  expect(await readExam()).toBeUndefined();
});

test('an exam from a release that didn’t record the order stays the final one', async () => {
  await appendTestEvents(services, ...buildFinishedQuiz('exam', 14, 20));
  await passChecks();
  services.advanceTime({ days: 1 });
  expect(await readExam()).toBeUndefined();
});
