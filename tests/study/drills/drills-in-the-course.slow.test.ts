import { expect, test } from 'vitest';
import { parseDrillId } from '#study/assessment/drill-metadata.ts';
import { findItemMetadata } from '#study/assessment/assessment.ts';
import { startCheckAttempt } from '#tests/support/attempts.ts';
import { loadNewQuestion } from '#view/screens/review/load-questions.ts';
import { readReview } from '#tests/support/read-review.ts';
import { sceneTime, readSceneCourse } from '#tools/screenshots/studied-weeks.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { createScriptedLearner } from '#tests/support/scripted-learner.ts';

const { content, module } = await readSceneCourse(repositoryRoot);

test.each(['5.1', '5.2', '5.3'])(
  'check %s has drills of two families, and two questions for each objective',
  async (id) => {
    const bank = await content.check(id);
    if (!bank) throw new Error(`There is no check ${id}.`);
    for (let seed = 0; seed < 200; seed++) {
      const { items } = startCheckAttempt(bank, seed);
      expect(new Set(items.flatMap((item) => parseDrillId(item, bank.drills)?.family ?? [])).size).toBe(2);
      for (const objective of bank.objectives) {
        expect(
          items.filter((item) => findItemMetadata(item, { banks: [bank] })?.objective === objective.id),
        ).toHaveLength(2);
      }
    }
  },
);

test.each([1, 2])(
  'a learner who takes %i days per section gets a drill in a review within ten days',
  async (daysPerSection) => {
    const learner = createScriptedLearner(content, sceneTime);
    const services = { ...learner.services, newSeed: () => 1 };
    const drillsPerDay: number[] = [];
    for (let day = 0; day < 10; day++) {
      learner.goTo(10 - day);
      const questions = await loadNewQuestion(services, await readReview(services));
      drillsPerDay.push(questions.length);
      await learner.review();
      const section = module.sections[day / daysPerSection];
      if (section) await learner.read(module, section.id);
    }
    expect(Math.max(...drillsPerDay)).toBeGreaterThan(0);
  },
);

test('a learner who never misses still gets drills in the two months after the course', async () => {
  const learner = await createDailyLearner(createPinnedContent());
  const services = { ...learner.services, newSeed: () => 1 };
  const drillDays: number[] = [];
  for (let day = 0; day < 90; day++) {
    const drills = await loadNewQuestion(services, await readReview(services));
    if (drills.length > 0) drillDays.push(day);
    await learner.finishDay(undefined, 10);
    learner.wait(1);
  }
  expect(drillDays.at(-1)).toBeGreaterThanOrEqual(30);
});
