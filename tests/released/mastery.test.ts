import { expect, test } from 'vitest';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { getDayWork } from '#study/planner/work.ts';
import { findExam } from '#study/planner/practice-queue.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { computeMastery } from '#study/progress/mastery/mastery.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { linesOf, releases, sample } from './samples.ts';

const content = createPinnedContent();

/** Returns the day after the last event in a release's backup, for a learner without a deadline. */
async function openNextDay(release: string) {
  const log = linesOf(sample(`backup-${release}.jsonl`))
    .slice(1)
    .map((line) => JSON.parse(line) as LogEvent);
  const learner = await createDailyLearner(content);
  await unwrapValue(learner.services.progress.merge(log));
  learner.wait(toStudyDay(log.at(-1)!) + 1 - learner.today());
  await learner.log(
    { kind: 'settingChanged', name: 'readyBy', value: 0 },
    { kind: 'settingChanged', name: 'reviewOn', value: 'everyDay' },
  );
  return learner.day();
}

test.each(releases.filter((release) => release !== '09e7db29'))(
  'the study in the backup from %s counts towards mastery, and its day fits in its minutes',
  async (release) => {
    const { collection, plan, rows } = await openNextDay(release);
    const concepts = computeMastery(collection!);
    // None of these learners has taken a concept's quiz, so nothing can be mastered yet.
    const studied = concepts.filter(({ parts }) => parts.some(({ isStarted }) => isStarted));
    expect(studied).not.toEqual([]);
    expect(studied.map(({ status }) => status)).toEqual(
      studied.map(({ concept }) => (concept.lesson.some((id) => rows.known.has(id)) ? 'started' : 'notStarted')),
    );
    const hasFinishedLesson = concepts.some(({ concept }) => concept.lesson.every((id) => rows.known.has(id)));
    expect(getDayWork(collection!).practice.length > 0).toBe(hasFinishedLesson);
    expect(sumMinutes(plan.open)).toBeLessThanOrEqual(1.2 * collection!.settings.minutesPerDay);
  },
);

test('the learner who finished the course and its exam in 09e7db29 isn’t asked for either again', async () => {
  const { collection, plan } = await openNextDay('09e7db29');
  expect(plan.step).toBeNull();
  expect(findExam(collection!)).toBeUndefined();
});

test('the concepts that were mastered in the backup from 09e7db29 still are', async () => {
  const concepts = computeMastery((await openNextDay('09e7db29')).collection!);
  const masteredIds = concepts.filter(({ status }) => status === 'mastered').map(({ concept }) => concept.id);
  expect(masteredIds).toEqual(
    expect.arrayContaining(['partial-failure', 'consensus', 'eventual-consistency', 'version-vectors', 'crdts']),
  );
});
