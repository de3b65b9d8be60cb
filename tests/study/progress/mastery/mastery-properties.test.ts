/** Two devices study apart and sync now and then, with clocks that sometimes go back. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { groupBy } from '#base/group-by.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { isCardLearned } from '#study/progress/mastery/cards-part.ts';
import { computeMastery } from '#study/progress/mastery/mastery.ts';
import { DAY_MS, dayStartMs, toStudyDay } from '#study/scheduling/study-day.ts';
import { createDailyLearner, type DailyLearner } from '#tests/support/daily-learner.ts';
import { buildGradeEvent, buildNextEvents, replayCardRow } from '#tests/support/histories.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const content = createPinnedContent();
const deck = await content.deck();
const concept = deck.masteryGoals.find(({ id }) => id === 'latency')!;
const cards = deck.cards.filter(({ keyConcept, isDeeper }) => keyConcept === concept.id && !isDeeper);

const gradeCards = (grade: 'again' | 'hard' | 'good') => async (learner: DailyLearner, seed: number) => {
  const chosenCards = cards.filter((_, index) => (grade === 'again' ? index % 3 === seed % 3 : index !== seed % 20));
  for (const { id } of chosenCards) await learner.grade(id, 'review', grade);
};
type Action = (learner: DailyLearner, seed: number) => Promise<unknown>;
const successes: Record<string, Action> = {
  recall: gradeCards('good'),
  'hard recall': gradeCards('hard'),
  'passed quiz': (learner) => learner.quiz(concept.id),
  'passed check': (learner) => learner.check(concept.module, 10),
  'perfect exam': (learner) => learner.quiz(undefined),
  'solved puzzle': (learner) => learner.solve(concept.puzzles[0]!),
};
const setbacks: Record<string, Action> = {
  miss: gradeCards('again'),
  'failed quiz': (learner, seed) => learner.quiz(concept.id, (index) => index < seed % 4),
  'failed check': (learner) => learner.check(concept.module, 0),
  'failed exam': (learner) => learner.quiz(undefined, () => false),
};
const anyVisit = fc.record({
  days: fc.constantFrom(0, 0, 1, 1, 1, 3, 35, 365, -1),
  device: fc.constantFrom(0, 1),
  action: fc.constantFrom(...Object.keys(successes), 'recall', 'passed quiz', ...Object.keys(setbacks), 'miss'),
  seed: fc.nat(99),
  isSynced: fc.boolean(),
});

/** Lists everything that's done, as in "latency cards" or "latency mastered". */
const listDone = async (learner: DailyLearner) =>
  computeMastery((await learner.day()).collection!).flatMap(({ concept: { id }, parts, status }) =>
    [...parts.filter(({ isDone }) => isDone).map(({ kind }) => kind), status]
      .filter((name) => name !== 'started' && name !== 'notStarted')
      .map((name) => `${id} ${name}`),
  );

test('no answer, exam, sync or passing of time undoes a part or mastery, and a miss or time never completes one', async () => {
  const afterMastery = new Set<string>();
  const property = fc.property(fc.noBias(fc.array(anyVisit, { minLength: 25, maxLength: 25 })), async (visits) => {
    const devices = [await createDailyLearner(content), await createDailyLearner(content)] as const;
    const doneByDevice = new Map<DailyLearner, readonly string[]>();
    let latestDay = 0;
    const expectProgressKept = async (learner: DailyLearner, cause: string) => {
      const [before, after] = [doneByDevice.get(learner) ?? [], await listDone(learner)];
      doneByDevice.set(learner, after);
      latestDay = Math.max(latestDay, learner.today());
      // While the clock is behind, even a miss can give a card an earlier first day.
      const canGain = cause !== 'time' && (!(cause in setbacks) || learner.today() < latestDay);
      expect(after, cause).toEqual(canGain ? expect.arrayContaining([...before]) : before);
      if (before.includes(`${concept.id} mastered`)) afterMastery.add(cause);
    };
    for (const { days, device, action, seed, isSynced } of visits) {
      const [learner, other] = device === 0 ? devices : [devices[1], devices[0]];
      for (const each of devices) each.wait(days);
      await expectProgressKept(learner, 'time');
      await (successes[action] ?? setbacks[action])!(learner, seed);
      await expectProgressKept(learner, action);
      if (!isSynced) continue;
      await unwrapValue(other.services.progress.merge(await unwrapValue(learner.services.progress.events())));
      await expectProgressKept(other, 'sync');
    }
  });
  await fc.assert(property, { seed: 1, numRuns: chooseSweepSize(12, 500), endOnFailure: true });
  expect([...afterMastery]).toEqual(expect.arrayContaining(['time', 'sync', ...Object.keys(setbacks)]));
});

const anyAnswer = fc.record({
  days: fc.constantFrom(0, 0, 0, 1),
  grade: fc.constantFrom('again', 'good'),
  major: fc.constantFrom(1, 1, 2),
});
const anyDevice = fc.record({
  firstHour: fc.nat(47),
  offset: fc.constantFrom(0, 0, -480, 780),
  answers: fc.array(anyAnswer, { minLength: 1, maxLength: 4 }),
});

test('however much of two devices’ answers has synced, a card is learned if either’s first of a later day was right', async () => {
  const property = fc.property(fc.tuple(anyDevice, anyDevice), (devices) => {
    const [phone = [], laptop = []] = devices.map(({ firstHour, offset, answers }, index) => {
      const log: LogEvent[] = [];
      let timeMs = dayStartMs(20_000, 0) + firstHour * 3_600_000;
      for (const { days, grade, major } of answers) {
        timeMs += days * DAY_MS + 60_000;
        const body = buildGradeEvent(log, 'lease', grade, timeMs, { offset, major });
        log.push(...buildNextEvents(log, `device${index}`, body, timeMs, offset));
      }
      return log;
    });
    for (const phoneLog of phone.map((_, index) => phone.slice(0, index + 1))) {
      for (const laptopLog of laptop.map((_, index) => laptop.slice(0, index + 1))) {
        const firstDay = Math.min(...[...phoneLog, ...laptopLog].map(toStudyDay));
        const hasRightFirstAnswer = (log: readonly LogEvent[]) =>
          [...groupBy(log, toStudyDay).values()].some(
            ([first]) => first && toStudyDay(first) > firstDay && 'grade' in first && first.grade === 'good',
          );
        const isLearned = [phoneLog, laptopLog].some(hasRightFirstAnswer);
        expect(isCardLearned(replayCardRow([...laptopLog, ...phoneLog], 'lease'))).toBe(isLearned);
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: chooseSweepSize(200, 5000) });
});
