/** Tests the day's plan after a failed check, using the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { describeCourseStep } from '#view/features/day/task-labels.ts';
import { CHECK_MINUTES } from '#study/assessment/check-size.ts';
import { countMinutesSpent } from '#study/planner/day-budget.ts';
import { getDayWork } from '#study/planner/work.ts';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import {
  closingSection,
  coreSections,
  holdNewCards,
  learner,
  modules,
  readNextStepPath,
  readOffers,
  sectionPath,
  readPlan,
  resetLearner,
  changeSetting,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

describe('a failed check', () => {
  beforeEach(async () => {
    await holdNewCards();
    await learner.skip('5.1');
    // The second argument is the number of correct answers, and 8 out of 10 is a pass.
    await learner.check('5.1', 6);
  });

  /** Finishes the day's tasks, failing every check. Returns the path of each course step. */
  const finishDayFailingChecks = async () =>
    (await learner.finishDay(undefined, 6)).flatMap((task) =>
      task.kind === 'course' ? getCourseStepPath(task.step) : [],
    );
  const laterSteps = modules
    .slice(1)
    .flatMap(({ id, sections }) => [
      ...sections.map((section) => sectionPath({ module: id, section: section.id })),
      ...(id === closingSection.module ? [sectionPath(closingSection)] : []),
      `/check/${id}/`,
    ]);

  test('isn’t asked for again that day, and is offered from the next day while the course goes on', async () => {
    const paths = await finishDayFailingChecks();
    expect([...paths, ...(await readOffers())]).not.toContain('/check/5.1/');
    learner.wait(1);
    expect(await readOffers()).toContain('/check/5.1/');
    expect(await readNextStepPath()).toBe(laterSteps[paths.length]);
  });

  /** Finishes the next visit with time for everything, and returns the topics of its practice. */
  const finishNextVisit = async (daysLater: number, correctCount = 6) => {
    learner.wait(daysLater);
    await changeSetting('minutesPerDay', 60);
    const tasks = await learner.finishDay(undefined, correctCount);
    return tasks.flatMap((task) => (task.kind === 'practice' ? task.practice.topic : []));
  };

  test('is the first practice on every second visit, however far apart those are, until it’s passed', async () => {
    expect(await finishNextVisit(3)).not.toContain('check-5.1');
    expect((await finishNextVisit(1))[0]).toBe('check-5.1');
    expect(await finishNextVisit(1)).not.toContain('check-5.1');
    expect((await finishNextVisit(9, 8))[0]).toBe('check-5.1');
    expect([...(await finishNextVisit(1)), ...(await finishNextVisit(1))]).not.toContain('check-5.1');
  });

  test('waits for its module’s sections', async () => {
    await learner.check('5.3', 6);
    await finishNextVisit(1);
    expect(await finishNextVisit(1)).not.toContain('check-5.3');
    await learner.skip('5.3');
    expect(await finishNextVisit(1)).toContain('check-5.3');
  });

  test('can be put off, and then isn’t offered either, while the course goes on', async () => {
    await finishNextVisit(1);
    learner.wait(1);
    expect(await readOffers()).not.toContain('/check/5.1/');
    await learner.log({ kind: 'practicePostponed', topic: 'check-5.1' });
    expect(await readOffers()).not.toContain('/check/5.1/');
    expect((await readPlan()).open.map(({ kind }) => kind)).toEqual(['review', 'course']);
    learner.wait(1);
    expect(getDayWork((await learner.day()).collection!).practice.map(({ topic }) => topic)).toContain('check-5.1');
  });

  test('counts its minutes once, as practice', async () => {
    learner.wait(1);
    await learner.check('5.1', 9);
    const { collection } = await learner.day();
    expect([getDayWork(collection!).finishedLessons, countMinutesSpent(collection!)]).toEqual([[], CHECK_MINUTES]);
  });

  test('doesn’t wait for a second visit on the last day of a deadline', async () => {
    await changeSetting('readyBy', learner.today() + 1);
    expect(await finishNextVisit(1)).toContain('check-5.1');
  });

  test('isn’t required by rereading its module or starting a retake', async () => {
    learner.wait(1);
    await learner.read('5.1', coreSections[0]!.section);
    await learner.check('5.1', 3, 3);
    expect(await readNextStepPath()).toBe(laterSteps[0]);
    expect(await readOffers()).toContain('/check/5.1/');
  });

  test.each([
    ['5.1', true],
    ['5.2', false],
  ])(
    'on the last day of module %s’s deadline is offered at once (%s), and the day stays done',
    async (id, isOffered) => {
      await changeSetting('readyByModule', id);
      await changeSetting('readyBy', learner.today());
      expect(await finishDayFailingChecks()).not.toContain('/check/5.1/');
      expect((await readOffers()).includes('/check/5.1/')).toBe(isOffered);
      await learner.check('5.1', 3, 3);
      expect((await learner.day()).isDone).toBe(true);
    },
  );
});

describe('an attempt that can no longer be passed', () => {
  const restartDescription = { title: 'Restart check 5.1', label: 'New attempt', path: '/check/5.1/' };

  test('is replaced by a new one if the check is the next step', async () => {
    await learner.skip('5.1');
    // Three answers, all wrong, make 8 out of 10 impossible.
    await learner.check('5.1', 0, 3);
    expect(describeCourseStep((await readPlan()).step!, (await learner.day()).rows)).toMatchObject(restartDescription);
  });

  test('doesn’t hold up the course if it’s a retake, and a new one is offered', async () => {
    await holdNewCards();
    await learner.skip('5.1');
    await learner.check('5.1', 6);
    learner.wait(1);
    await learner.check('5.1', 0, 3);
    const day = await learner.day();
    const offeredSteps = day.offers
      .flat()
      .flatMap((offer) => (offer.kind === 'step' ? describeCourseStep(offer.step, day.rows) : []));
    expect([day.plan.step?.module.id, offeredSteps]).toMatchObject(['5.2', [restartDescription]]);
  });
});
