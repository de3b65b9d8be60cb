/** Tests the day's plan after a failed check, using the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { describeCourseStep } from '#view/features/day/task-labels.ts';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import {
  closingSection,
  coreSections,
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

  test('stays on offer on the day that another check is failed', async () => {
    learner.wait(1);
    await learner.check('5.2', 6);
    expect((await readOffers()).filter((offer) => offer.startsWith('/check/'))).toEqual(['/check/5.1/']);
  });

  test('is required once only checks are left, at most once a day, taking turns with the other failed checks', async () => {
    const expectedSteps = [...laterSteps, '/check/5.1/', '/check/5.2/', '/check/5.3/', '/check/5.1/'];
    const paths = [];
    while (paths.length < expectedSteps.length) {
      learner.wait(1);
      const pathsToday = await finishDayFailingChecks();
      expect(new Set(pathsToday).size).toBe(pathsToday.length);
      paths.push(...pathsToday);
    }
    expect(paths.slice(0, expectedSteps.length)).toEqual(expectedSteps);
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
    await learner.skip('5.1');
    await learner.check('5.1', 6);
    learner.wait(1);
    await learner.check('5.1', 0, 3);
    const day = await learner.day();
    const offeredSteps = day.offers.flatMap((offer) =>
      offer.kind === 'step' ? describeCourseStep(offer.step, day.rows) : [],
    );
    expect([day.plan.step?.module.id, offeredSteps]).toMatchObject(['5.2', [restartDescription]]);
  });
});
