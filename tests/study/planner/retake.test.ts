/** Tests the day's plan after a failed check, using the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { describeCourseStep } from '#view/features/day/task-labels.ts';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import { findRetakeTime } from '#study/planner/retake-time.ts';
import {
  coreSections,
  learner,
  modules,
  readNextStepPath,
  readOffers,
  sectionPath,
  readPlan,
  resetLearner,
  changeSetting,
  studyFor,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

describe('a failed check', () => {
  beforeEach(async () => {
    // The learner has skipped the sections of module 5.1, and failed its check yesterday with 6 out of 10.
    await learner.skip('5.1');
    await learner.check('5.1', 6);
    learner.wait(1);
  });

  /** Finishes the day's tasks, failing every check. Returns each step's path, and "review" for each review. */
  const finishDayFailingChecks = async () =>
    (await learner.finishDay(undefined, 6)).map((task) =>
      task.kind === 'course' ? getCourseStepPath(task.step) : 'review',
    );

  test.each([1, 7])(
    'comes back once, after the review of the third course day, with visits %d days apart',
    async (gapDays) => {
      const retakes = [];
      for (let visit = 1; visit <= 9; visit++) {
        const tasks = await finishDayFailingChecks();
        if (tasks.includes('/check/5.1/')) retakes.push([visit, tasks]);
        learner.wait(gapDays);
      }
      expect(retakes).toEqual([[3, ['review', '/check/5.1/']]]);
    },
  );

  test('stays pending through review-only days, and is dismissed by finishing any other step', async () => {
    await studyFor(2);
    await learner.review();
    learner.wait(1);
    expect(await readNextStepPath()).toBe('/check/5.1/');
    await learner.read(coreSections[9]!.module, coreSections[9]!.section);
    learner.wait(1);
    expect(await readNextStepPath()).toBe(sectionPath(coreSections[10]!));
  });

  test.each([
    ['another check that is open', () => learner.check('5.2', 3, 3)],
    ['a deadline’s last day', () => changeSetting('readyBy', learner.today())],
    [
      'another module’s deadline',
      () => changeSetting('readyByModule', '5.2').then(() => changeSetting('readyBy', learner.today() + 30)),
    ],
  ])('has lower priority than %s', async (_description, prepare) => {
    await studyFor(2);
    await prepare();
    expect((await readPlan()).step?.module.id).toBe('5.2');
  });

  test('is retaken after the review on the day of its deadline, and the day ends even if it’s failed or started again', async () => {
    await changeSetting('readyByModule', '5.1');
    await changeSetting('readyBy', learner.today());
    expect(await finishDayFailingChecks()).toEqual(['review', '/check/5.1/']);
    await learner.check('5.1', 3, 3);
    expect((await learner.day()).isDone).toBe(true);
  });

  test('is required once on the last day of the course’s deadline, like the other checks', async () => {
    await changeSetting('readyBy', learner.today());
    const checks = (await finishDayFailingChecks()).filter((path) => path.startsWith('/check/'));
    expect(checks.toSorted()).toEqual(modules.map(({ id }) => `/check/${id}/`));
  });
});

describe('on the day a check is failed, the predicted retake time', () => {
  const passOtherModules = async () => {
    for (const id of ['5.2', '5.3']) await learner.check(id, 10);
  };
  const failOnPreviousDay = async () => {
    await learner.check('5.1', 6);
    learner.wait(1);
  };

  test.each([
    ['afterTwoDays', 3, async () => {}],
    ['tomorrow', 1, passOtherModules],
    [
      'tomorrow',
      1,
      () => changeSetting('readyByModule', '5.1').then(() => changeSetting('readyBy', learner.today() + 9)),
    ],
    ['afterReading', 2, () => learner.log({ kind: 'sectionMarked', ...coreSections[2]!, isKnown: false })],
    ['afterOtherSteps', coreSections.length - modules[0]!.sections.length + 3, failOnPreviousDay],
  ])('is “%s” if Today requires the check again %d days later', async (retakeTime, daysLater, prepare) => {
    await learner.skip('5.1');
    await prepare();
    await learner.check('5.1', 6);
    expect(findRetakeTime(modules[0]!, await learner.day())).toBe(retakeTime);
    expect(await readOffers()).not.toContain('/check/5.1/');
    learner.wait(1);
    await studyFor(daysLater - 1);
    expect([await readNextStepPath(), (await learner.day()).rows.passed.has('5.1')]).toEqual(['/check/5.1/', false]);
  });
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
