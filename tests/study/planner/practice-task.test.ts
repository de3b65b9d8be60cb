import { beforeEach, describe, expect, test } from 'vitest';
import { getWeekday } from '#study/planner/rhythm.ts';
import { weekdays } from '#study/progress/log/settings.ts';
import { buildTaskRow } from '#view/screens/today/task-row.ts';
import {
  changeSetting,
  deck,
  learner,
  passCourse,
  readOffers,
  readPlan,
  readTaskKinds,
  resetLearner,
} from '#tests/support/planned-day.ts';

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
const putOff = async () => learner.log({ kind: 'practicePostponed', topic: (await readTask())!.practice.topic });
const listTopics = (concepts = deck.masteryGoals) => concepts.flatMap(({ id }) => [`quiz-${id}`, `puzzle-${id}`]);

beforeEach(resetLearner);

describe('one concept', () => {
  test('its quiz and then its puzzle come last in the day, from the day after its lesson', async () => {
    await readLatencyLesson();
    const topicsByDay = [await readTopics()];
    for (let day = 0; day < 3; day++) {
      learner.wait(1);
      topicsByDay.push(await readTopics());
      const task = await readTask();
      if (!task) continue;
      expect((await readTaskKinds()).at(-1)).toBe('practice');
      await learner.practise(task.practice);
      expect((await readTaskKinds()).at(-1)).toBe('practiceDone');
    }
    expect(topicsByDay).toEqual([[], ['quiz-latency'], ['puzzle-latency'], []]);
  });

  test('a quiz that was failed before the lesson waits for the lesson', async () => {
    await failQuiz(latency.id);
    learner.wait(2);
    await readLatencyLesson();
    expect(await readTopics()).toEqual([]);
    learner.wait(1);
    expect(await readTopics()).toEqual(['quiz-latency']);
  });

  test('a failed quiz is due the next day, behind whatever has waited longer, and a passed one after 30 days', async () => {
    await readLatencyLesson();
    learner.wait(1);
    await failQuiz(latency.id);
    expect(await readTopics()).toEqual([]);
    learner.wait(1);
    expect(await readTopics()).toEqual(['puzzle-latency']);
    await learner.solve(latency.puzzles[0]!);
    learner.wait(1);
    expect(await readTopics()).toEqual(['quiz-latency']);
    await learner.quiz(latency.id);
    learner.wait(29);
    expect(await readTopics()).toEqual([]);
    learner.wait(1);
    expect(await readTopics()).toEqual(['quiz-latency']);
  });

  test('a puzzle that’s a task, or was just put off, isn’t offered as well', async () => {
    await readLatencyLesson();
    await learner.quiz(latency.id);
    expect(await readOffers()).toContain('puzzle');
    learner.wait(1);
    expect(await readOffers()).not.toContain('puzzle');
    await putOff();
    expect(await readOffers()).not.toContain('puzzle');
  });
});

describe('with every concept due', () => {
  beforeEach(passCourse);

  test('a day asks for one entry, and any that’s due completes it', async () => {
    expect(await readTopics()).toHaveLength(1);
    await learner.quiz(deck.masteryGoals.at(-1)!.id);
    expect(await readTopics()).toEqual([]);
  });

  test('putting an entry off ends the task, and it comes back after all the others', async () => {
    const [firstTopic, ...otherTopics] = listTopics();
    await putOff();
    expect(await readTopics()).toEqual([]);
    for (const topic of [...otherTopics, firstTopic]) {
      learner.wait(1);
      expect(await readTopics()).toEqual([topic]);
      await learner.practise((await readTask())!.practice);
    }
  });

  test.each([
    ['taken', () => learner.quiz(undefined)],
    ['put off', putOff],
  ])('the exam follows the last entry, and isn’t asked for again once it’s %s', async (_, dealWithExam) => {
    for (const topic of listTopics()) {
      expect(await readTopics()).toEqual([topic]);
      await learner.practise((await readTask())!.practice);
      expect(await readTopics()).toEqual([]);
      learner.wait(1);
    }
    expect(await readTopics()).toEqual(['exam']);
    await dealWithExam();
    expect((await readTaskKinds()).at(-1)).toBe('practiceDone');
    learner.wait(1);
    expect(await readTopics()).toEqual([]);
  });

  test('a weekly learner is asked for everything on their day, or on their next visit if they miss it', async () => {
    await learner.review();
    await changeSetting('reviewOn', weekdays[getWeekday(learner.today() + 2)]!);
    learner.wait(1);
    expect(await readTopics()).toEqual([]);
    learner.wait(1);
    expect(await readTopics()).toEqual(listTopics());
    learner.wait(1);
    expect(await readTopics()).toEqual(listTopics());
    await learner.review();
    await putOff();
    expect(await readTopics()).toEqual(listTopics().slice(1));
    learner.wait(1);
    expect(await readTopics()).toEqual([]);
  });

  test('a deadline’s last quarter asks for everything, and then once for the exam', async () => {
    await changeSetting('readyBy', learner.today() + 11);
    learner.wait(8);
    expect(await readTopics()).toHaveLength(1);
    learner.wait(1);
    expect(await readTopics()).toEqual(listTopics());
    await learner.finishDay();
    learner.wait(1);
    expect(await readTopics()).toEqual(['exam']);
    expect(await readOffers()).not.toContain('exam');
    await learner.finishDay();
    learner.wait(1);
    expect(await readTopics()).toEqual([]);
  });

  test('the exam doesn’t wait for the other practice on the last two days', async () => {
    await changeSetting('readyBy', learner.today() + 11);
    learner.wait(10);
    expect(await readTopics()).toEqual([...listTopics(), 'exam']);
  });

  test('practice that’s skipped on a deadline’s last day isn’t said to be put off', async () => {
    await changeSetting('readyBy', learner.today());
    while (await readTask()) await putOff();
    const day = await learner.day();
    expect(buildTaskRow(day.plan.tasks.at(-1)!, day).note).toBe('Skipped');
  });

  test('the rest of the last quarter offers revision and another exam, instead of new material', async () => {
    await changeSetting('readyBy', learner.today() + 11);
    expect(await readOffers()).not.toContain('cram');
    learner.wait(10);
    await learner.finishDay();
    const readRevisionOffers = async () => (await readOffers()).filter((offer) => offer !== 'newCards');
    expect(await readRevisionOffers()).toEqual(['cram', 'sheet']);
    learner.wait(1);
    expect(await readRevisionOffers()).toEqual(['exam', 'cram', 'sheet']);
  });

  test('a module’s deadline only asks for its own concepts, without the exam', async () => {
    await changeSetting('readyByModule', '5.2');
    await changeSetting('readyBy', learner.today() + 3);
    learner.wait(3);
    expect(await readTopics()).toEqual(listTopics(deck.masteryGoals.filter(({ module }) => module === '5.2')));
  });
});
