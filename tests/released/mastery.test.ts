import { expect, test } from 'vitest';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { getDayWork } from '#study/planner/work.ts';
import { findExam } from '#study/planner/practice-queue.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { computeMastery, countConcepts, findPart } from '#study/progress/mastery/mastery.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { linesOf, releases, sample } from './samples.ts';

const content = createPinnedContent();

const readLog = (release: string) =>
  linesOf(sample(`backup-${release}.jsonl`))
    .slice(1)
    .map((line) => JSON.parse(line) as LogEvent);

/** Returns the day after the last event in a release's backup, for a learner without a deadline. */
async function openNextDay(release: string) {
  const log = readLog(release);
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

/**
 * How many concepts eb527198 showed as mastered at the end of each day, on the days when that rose or the log ends.
 * It never showed any for the other backups.
 */
const masteredInLastRelease = {
  20_832: 1,
  20_835: 3,
  20_838: 4,
  20_839: 5,
  20_841: 6,
  20_843: 7,
  20_845: 10,
  20_869: 9,
};

test('on every day of the backup from 09e7db29, as many concepts are mastered as eb527198 had ever shown', async () => {
  const log = readLog('09e7db29');
  const learner = await createDailyLearner(content);
  for (const day of new Set(log.map(toStudyDay))) {
    await unwrapValue(learner.services.progress.merge(log.filter((event) => toStudyDay(event) === day)));
    learner.wait(day - learner.today());
    const counts = Object.entries(masteredInLastRelease).map(([shownDay, count]) =>
      Number(shownDay) <= day ? count : 0,
    );
    const masteries = computeMastery((await learner.day()).collection!);
    expect(countConcepts(masteries, 'mastered'), `day ${day}`).toBeGreaterThanOrEqual(Math.max(...counts));
  }
});

const neededInLastRelease: Readonly<Record<string, number>> = {
  latency: 7,
  'partial-failure': 28,
  'cap-theorem': 8,
  consensus: 21,
  raft: 15,
  'leader-election': 6,
  'distributed-lock': 8,
  'eventual-consistency': 33,
  'version-vectors': 11,
  crdts: 7,
};

test('no concept needs more cards than in eb527198, because a new main card must have isOutsideMastery', async () => {
  for (const mastery of computeMastery((await (await createDailyLearner(content)).day()).collection!)) {
    const { id } = mastery.concept;
    expect(findPart(mastery, 'cards')?.neededCount, id).toBeLessThanOrEqual(neededInLastRelease[id] ?? Infinity);
  }
});
