/** Tests what a quiz or the exam does to the learner's cards, reviews and standing. */
import { beforeEach, expect, test } from 'vitest';
import type { Assessment } from '#study/assessment/assessment.ts';
import { getItemSectionId } from '#study/assessment/item-section.ts';
import { hasStudyActivity } from '#study/planner/recent-days.ts';
import { buildReview } from '#study/planner/review.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { readAttempts } from '#device/services/study/read-attempts.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { createAttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { answerOpenItem, takeAttempt } from '#tests/support/attempt-taker.ts';
import { loadAssessments } from '#tests/support/load-assessments.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { content, learner, modules, readPlan, resetLearner } from '#tests/support/planned-day.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const { quizzes, exam } = await loadAssessments(content);
const quiz = quizzes.get('raft')!;

beforeEach(resetLearner);

const take = (assessment: Assessment, isRight: Parameters<typeof takeAttempt>[2]) =>
  takeAttempt({ ...fakeServices(content), ...learner.services }, assessment, isRight);
const readCardRows = () => unwrapValue(learner.services.progress.rows('card'));
const readDueMisses = async () => buildReview((await learner.day()).collection!).missed;
const readDueItemIds = async () => (await readDueMisses()).map(({ item }) => item);

/** Takes the quiz, and misses only its first question. */
async function missOneQuestion() {
  const { items } = await take(quiz, (_, index) => index > 0);
  const item = quiz.items.find(({ id }) => id === items[0])!;
  return { ...item, section: getItemSectionId(item) };
}

test('a miss in a section that’s done grades its card Again, and returns tomorrow without reopening today', async () => {
  await learner.check('5.2', 10);
  await learner.finishDay();
  const { id, card } = await missOneQuestion();
  const answers = (await unwrapValue(learner.services.progress.events())).filter(({ kind }) => kind === 'quizAnswered');
  expect(answers[0]).toMatchObject({ card, outcome: { grade: 'again' } });
  expect((await readPlan()).open).toEqual([]);
  learner.wait(1);
  expect(await readDueItemIds()).toEqual([id]);
});

test.each<[string, (section: string) => Promise<void>]>([
  ['read', (section) => learner.read('5.2', section)],
  ['skipped', () => learner.skip('5.2')],
  [
    'covered by a passed check',
    () => learner.log({ kind: 'checkFinished', attempt: 'a', module: '5.2', right: 10, of: 10, passed: true }),
  ],
])('a miss in an unread section grades no card, and returns the day after the section is %s', async (_, finish) => {
  const { id, section } = await missOneQuestion();
  expect(await readCardRows()).toEqual([]);
  learner.wait(3);
  expect(await readDueItemIds()).toEqual([]);
  await finish(section);
  expect(await readDueItemIds()).toEqual([]);
  learner.wait(1);
  expect(await readDueItemIds()).toEqual([id]);
});

test('a correct answer doesn’t grade its card, even if the card is due', async () => {
  await learner.skip('5.2');
  for (const card of new Set(quiz.items.map((item) => item.card))) await learner.grade(card, 'recall');
  learner.wait(30);
  const rowsBefore = await readCardRows();
  await take(quiz, () => true);
  expect(await readCardRows()).toEqual(rowsBefore);
});

/** Skips every section, and gets all of the exam wrong. */
async function failExam(): Promise<readonly string[]> {
  for (const { id } of modules) await learner.skip(id);
  return (await take(exam, () => false)).items;
}

test('the exam’s misses grade no card, and none returns on the same day', async () => {
  await failExam();
  expect(await readCardRows()).toEqual([]);
  expect(await readDueMisses()).toEqual([]);
});

test('an unfinished exam’s misses stay out of the reviews until the day after it’s finished', async () => {
  for (const { id } of modules) await learner.skip(id);
  const model = createAttemptModel({ ...fakeServices(content), ...learner.services }, exam);
  await model.load('start');
  const missedId = model.state.value.open!.item.id;
  await answerOpenItem(model, false);
  learner.wait(2);
  expect(await readDueItemIds()).toEqual([]);
  while (model.state.value.open) await answerOpenItem(model, true);
  expect(await readDueItemIds()).toEqual([]);
  learner.wait(1);
  expect(await readDueItemIds()).toEqual([missedId]);
});

test('missing a question again in a quiz doesn’t make it wait for its section', async () => {
  const { id, card } = quiz.items[0]!;
  await learner.log({ kind: 'questionAnswered', item: id, module: '5.2', card, isRight: false });
  await take({ ...quiz, items: [quiz.items[0]!] }, () => false);
  learner.wait(1);
  expect(await readDueItemIds()).toEqual([id]);
});

test.each([true, false])('a quiz and the exam leave the standing alone (all correct: %s)', async (isRight) => {
  await learner.skip('5.2');
  await learner.check('5.1', 10);
  const standing = await unwrapValue(readStanding(learner.services));
  for (const assessment of [quiz, exam]) await take(assessment, () => isRight);
  expect(await unwrapValue(readStanding(learner.services))).toEqual(standing);
});

test('a quiz and the exam survive a backup and a restore', async () => {
  await learner.skip('5.2');
  for (const assessment of [quiz, exam]) await take(assessment, (_, index) => index % 3 > 0);
  const { text } = await unwrapValue(createBackupService(learner.services).exportBackup());
  let tokenCount = 0;
  const restored = { ...learner.services, progress: createMemoryStore(() => `restored${++tokenCount}`) };
  await unwrapValue(createBackupService(restored).restore(text));
  for (const assessment of [quiz, exam]) {
    const original = await unwrapValue(readAttempts(learner.services, assessment));
    expect(original.attempts).toHaveLength(1);
    expect(await unwrapValue(readAttempts(restored, assessment))).toEqual(original);
  }
});

test('a day with nothing but a perfect quiz counts as a day of study', async () => {
  await take(quiz, () => true);
  const days = await unwrapValue(learner.services.progress.rows('day'));
  expect(days.map(hasStudyActivity)).toEqual([true]);
});
