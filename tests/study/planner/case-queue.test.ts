/** How Today asks for cases. */
import { beforeEach, describe, expect, test } from 'vitest';
import { countMinutesSpent } from '#study/planner/day-budget.ts';
import { listPractice } from '#study/planner/practice-queue.ts';
import { getDayWork } from '#study/planner/work.ts';
import { changeSetting, deck, learner, passCourse, readPlan, resetLearner } from '#tests/support/planned-day.ts';

const firstPair = deck.cases.find(({ id }) => id === 'room-service-one-book')!;
const readCollection = async () => (await learner.day()).collection!;
const readEntries = async () => listPractice(await readCollection()).filter((entry) => entry.kind === 'case');
const readReturns = async () => (await readEntries()).filter(({ isReturn }) => isReturn);
/** Returns all the practice that Today could ask for, if it had the time. */
const readDue = async () => getDayWork(await readCollection()).practice;
const readDueKinds = async () => (await readDue()).map(({ kind }) => kind);
const readMinutesSpent = async () => countMinutesSpent(await readCollection());
const readFirstLesson = async () => {
  for (const section of firstPair.lesson) await learner.read('5.1', section);
};
const miss = () => learner.answerCase(() => false);

beforeEach(resetLearner);

test('twelve pairs have an entry of four minutes, which is due from the day after its sections', async () => {
  expect(await readEntries()).toMatchObject(Array.from({ length: 12 }, () => ({ minutes: 4, dueDay: Infinity })));
  await readFirstLesson();
  expect(await readDueKinds()).toEqual([]);
  learner.wait(1);
  expect(await readDue()).toMatchObject([{ topic: `case-${firstPair.id}`, isReturn: false }]);
  expect([firstPair.id, firstPair.twin.id]).toContain(await learner.answerCase());
  learner.wait(2);
  expect(await readDueKinds()).toEqual([]);
  expect(await readEntries()).toHaveLength(11);
});

test('any case that’s answered counts as four minutes of that day, even if Today didn’t ask for it', async () => {
  await learner.answerCase();
  await miss();
  expect(await readMinutesSpent()).toBe(8);
  learner.wait(1);
  expect(await readMinutesSpent()).toBe(0);
});

test('on the day after a case, the lessons get the next case’s turn', async () => {
  await learner.skip('5.1');
  await changeSetting('minutesPerDay', 60);
  learner.wait(1);
  await learner.answerCase();
  learner.wait(1);
  const nextDayKinds = await readDueKinds();
  learner.wait(1);
  const kinds = await readDueKinds();
  expect(kinds).toContain('case');
  expect(nextDayKinds).toEqual(kinds.slice(0, kinds.indexOf('case')));
});

test('a case that was missed while the clock was a year ahead comes back at once, and only once', async () => {
  learner.wait(365);
  await readFirstLesson();
  const id = await miss();
  learner.wait(-365);
  expect(await readDue()).toMatchObject([{ isReturn: true }]);
  expect(await miss()).toBe(id);
  learner.wait(2);
  expect(await readDueKinds()).toEqual([]);
});

test('a case is due if its sections were read while the clock was a year ahead', async () => {
  learner.wait(365);
  await readFirstLesson();
  learner.wait(-365);
  expect(await readDueKinds()).toEqual(['case']);
});

describe('once the course is finished', () => {
  beforeEach(passCourse);

  test('a first miss is due the next day, is the case that’s drawn, and doesn’t return again', async () => {
    const id = await miss();
    expect(await readReturns()).toEqual([]);
    learner.wait(1);
    expect(await readReturns()).toMatchObject([{ topic: `case-${id}`, dueDay: learner.today() }]);
    expect(await miss()).toBe(id);
    learner.wait(1);
    expect(await readReturns()).toEqual([]);
  });

  test('a day asks for two cases at most, however many are waiting and however much time is left', async () => {
    await changeSetting('minutesPerDay', 60);
    const counts = [];
    for (let day = 0; day < 6; day++) {
      learner.wait(1);
      const tasks = await learner.finishDay();
      counts.push(tasks.filter((task) => task.kind === 'practice' && task.practice.kind === 'case').length);
    }
    expect([Math.max(...counts), counts.at(-1)]).toEqual([2, 2]);
  });

  test('the exam’s cases are part of its minutes, and its misses are due the next day', async () => {
    await learner.quiz(undefined, (_, { kind }) => kind !== 'case');
    expect(await readMinutesSpent()).toBe(20);
    expect((await readReturns()).map(({ dueDay }) => dueDay - learner.today())).toEqual([1, 1]);
  });

  test('“Not today” counts a case’s minutes, and sends it behind the other practice', async () => {
    const { topic } = (await readEntries())[0]!;
    await learner.log({ kind: 'practicePostponed', topic });
    expect([await readDueKinds(), await readMinutesSpent()]).toEqual([[], 4]);
    learner.wait(1);
    expect(listPractice(await readCollection()).at(-1)?.topic).toBe(topic);
  });

  test('a case that was put off and then answered only counts once', async () => {
    await learner.log({ kind: 'practicePostponed', topic: (await readEntries())[0]!.topic });
    await learner.answerCase();
    expect(await readMinutesSpent()).toBe(4);
    expect((await readPlan()).tasks.at(-1)).toMatchObject({ handled: [{ isFinishedToday: true }] });
  });
});

test.each(['', '5.2'])(
  'a deadline (module: “%s”) puts its own practice ahead of cases that have waited longer',
  async (module) => {
    await readFirstLesson();
    learner.wait(1);
    await passCourse();
    expect((await readDueKinds())[0]).toBe('case');
    await changeSetting('readyByModule', module);
    await changeSetting('readyBy', learner.today() + 7);
    const due = await readDue();
    const isNeeded = (entry: (typeof due)[number]) =>
      module === '' ? entry.kind !== 'case' : entry.concept?.module === module;
    expect(due.findLastIndex(isNeeded)).toBe(due.findIndex(({ kind }) => kind === 'case') - 1);
  },
);
