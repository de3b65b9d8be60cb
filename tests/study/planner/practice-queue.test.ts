import { beforeEach, describe, expect, test } from 'vitest';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { getOpenMisses } from '#study/planner/missed-questions.ts';
import { listPractice } from '#study/planner/practice-queue.ts';
import { buildTaskRow } from '#view/screens/today/task-row.ts';
import {
  changeSetting,
  deck,
  holdNewCards,
  learner,
  missCards,
  modules,
  passCourse,
  readOffers,
  readPlan,
  readReviewCards,
  resetLearner,
} from '#tests/support/planned-day.ts';
import { buildOpenQuiz } from '#tests/support/quiz-events.ts';

const latency = deck.masteryGoals.find(({ id }) => id === 'latency')!;
const readTask = async () => (await readPlan()).open.find((task) => task.kind === 'practice');
/** Returns the topics that today asks for. */
const readTopics = async () => {
  const task = await readTask();
  return task ? [task.practice, ...task.morePractice].map(({ topic }) => topic) : [];
};
const readLatencyLesson = async () => {
  for (const section of latency.lesson) await learner.read(latency.module, section);
};
const failQuiz = (conceptId: string) => learner.quiz(conceptId, (index) => index < 3);
const putOff = (...topics: string[]) =>
  learner.log(...topics.map((topic) => ({ kind: 'practicePostponed', topic }) as const));
const allTopics = deck.masteryGoals.flatMap(({ id }) => [`quiz-${id}`, `puzzle-${id}`]);
/** One design of each pair that Today asks for. */
const todaysCases = deck.cases.filter(({ id, twin, isExtra }) => !isExtra && id < twin.id);

beforeEach(async () => {
  await resetLearner();
  await changeSetting('minutesPerDay', 60);
  await holdNewCards();
});

describe('one concept', () => {
  test('its quiz and then its puzzle are due from the day after its lesson', async () => {
    await readLatencyLesson();
    expect(await readTopics()).toEqual([]);
    learner.wait(1);
    expect(await readTopics()).toEqual(['quiz-latency', 'puzzle-latency']);
  });

  test('a quiz that was failed before the lesson waits for the lesson', async () => {
    await failQuiz(latency.id);
    learner.wait(2);
    await readLatencyLesson();
    expect(await readTopics()).toEqual([]);
    learner.wait(1);
    expect(await readTopics()).toContain('quiz-latency');
  });

  test('a failed quiz is due the next day, in the place that it had', async () => {
    await readLatencyLesson();
    learner.wait(1);
    await failQuiz(latency.id);
    expect(await readTopics()).toEqual(['puzzle-latency']);
    learner.wait(1);
    expect(await readTopics()).toEqual(['quiz-latency', 'puzzle-latency']);
  });

  test('a puzzle that’s a task, or was just put off, isn’t offered as well', async () => {
    await readLatencyLesson();
    await learner.quiz(latency.id);
    expect(await readOffers()).toContain('puzzle');
    learner.wait(1);
    expect(await readOffers()).not.toContain('puzzle');
    await putOff('puzzle-latency');
    expect(await readOffers()).not.toContain('puzzle');
  });
});

describe('with every concept due', () => {
  beforeEach(passCourse);

  test('an entry that the learner picks themselves uses the day’s minutes too', async () => {
    const { length } = await readTopics();
    await learner.solve(deck.masteryGoals.at(-1)!.puzzles[0]!);
    expect(await readTopics()).toEqual(allTopics.slice(0, length - 1));
  });

  test('putting off the day’s entries doesn’t replace them, and they come back after the others', async () => {
    const topics = await readTopics();
    await putOff(...topics.toReversed());
    for (const card of await readReviewCards()) await learner.grade(card, 'review', 'good', { elapsedMs: 1000 });
    expect(await readTopics()).toEqual([]);
    learner.wait(1);
    expect(listPractice((await learner.day()).collection!).map(({ topic }) => topic)).toEqual([
      ...allTopics.slice(topics.length),
      ...todaysCases.map(() => expect.stringMatching(/^case-/)),
      'exam',
      ...topics.toReversed(),
    ]);
  });

  test('practice that’s skipped on a deadline’s last day isn’t said to be put off', async () => {
    await changeSetting('readyBy', learner.today());
    await putOff('quiz-latency', ...(await readTopics()));
    const day = await learner.day();
    expect(buildTaskRow(day.plan.tasks.at(-1)!, day).note).toBe('Skipped');
  });

  test('a half-finished quiz says how far it got', async () => {
    await learner.log(...buildOpenQuiz((await readTopics())[0]!, 2, 5));
    const day = await learner.day();
    expect(buildTaskRow((await readTask())!, day).note).toContain('2 of 5');
  });
});

describe('the exam', () => {
  const finishPractice = async () => {
    for (const { id, puzzles } of deck.masteryGoals) await learner.solve(puzzles[0]!).then(() => learner.quiz(id));
  };

  test('waits for a day that has room for it, or for a visit after one without work', async () => {
    await finishPractice();
    for (const { id } of modules) await learner.check(id, 10);
    for (const _ of todaysCases) await learner.answerCase();
    await changeSetting('minutesPerDay', 30);
    await missCards(60);
    learner.wait(1);
    expect([await readTopics(), sumMinutes((await readPlan()).open)]).toEqual([[], 22]);
    await learner.finishDay();
    learner.wait(1);
    expect(await readTopics()).toEqual(['exam']);
    expect(sumMinutes((await readPlan()).open)).toBeLessThanOrEqual(30);
  });

  test('is due from the day after the last lesson, even after an early try, until it’s finished', async () => {
    await learner.quiz(undefined);
    learner.wait(1);
    await finishPractice();
    for (const { id } of modules) await learner.check(id, 10);
    for (const _ of todaysCases) await learner.answerCase();
    learner.wait(1);
    expect(await readTopics()).toEqual(['exam']);
    await putOff('exam');
    learner.wait(1);
    expect(await readTopics()).toEqual(['exam']);
    await learner.quiz(undefined);
    learner.wait(1);
    expect(await readTopics()).toEqual([]);
  });

  test('isn’t asked for if it was taken on the day of the last section', async () => {
    for (const { id } of modules) await learner.check(id, 10);
    await learner.quiz(undefined);
    learner.wait(1);
    expect(listPractice((await learner.day()).collection!).map(({ topic }) => topic)).not.toContain('exam');
  });

  test('is offered if it was started early and left half finished', async () => {
    const readOffer = async () => (await learner.day()).offers.flat().find((offer) => offer.kind === 'practice');
    expect(await readOffer()).toBeUndefined();
    await learner.log(...buildOpenQuiz('exam', 3, 20));
    expect(await readOffer()).toMatchObject({ practice: { kind: 'exam', answered: 3 } });
  });

  test('has all of its misses come back the next day', async () => {
    await passCourse();
    await learner.quiz(undefined, () => false);
    const misses = getOpenMisses((await learner.day()).collection!);
    expect(misses.map(({ day }) => day)).toEqual(Array(20).fill(learner.today()));
  });
});
