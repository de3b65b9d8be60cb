import { expect, test } from 'vitest';
import { countDueCards } from '#study/planner/due-cards.ts';
import { buildStudyMoreReview, buildReview } from '#study/planner/review.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { weekdays } from '#study/progress/log/settings.ts';
import { getLastReviewDay, getNextReviewDay } from '#study/planner/rhythm.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { createCardGradedEvent, previewGrades, describeNextReview } from '#device/services/study/grading.ts';
import { formatWeekday } from '#view/features/formatting/format-date.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

/**
 * Creates a learner who has chosen to review on Sundays. It's a Sunday, and they've just answered ten of thirty cards.
 */
async function createWeeklyLearner() {
  const services = fakeServices(fixtureContent(withManyCards(30)));
  const append = (...bodies: EventBody[]) => unwrapValue(services.progress.append(bodies, services.clock.now()));
  const collection = () => unwrapValue(readCollection(services));
  const review = async () => {
    for (const { card } of buildReview(await collection()).entries) {
      await append(createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), 'good', 'review', 3000));
    }
  };
  await append(
    { kind: 'sectionRead', section: 'two-harbours', module: '9.1' },
    { kind: 'settingChanged', name: 'reviewOn', value: 'sunday' },
  );
  await review();
  return { services, append, collection, review, count: async () => buildReview(await collection()).entries.length };
}

test.each(weekdays)('the reviews of a learner who has chosen %s fall on that weekday', (reviewOn) => {
  for (let day = 20_500; day < 20_507; day++) {
    const lastReviewDay = getLastReviewDay({ reviewOn, readyBy: 0 }, day);
    const nextReviewDay = getNextReviewDay({ reviewOn, readyBy: 0 }, day);
    expect([lastReviewDay, nextReviewDay].map((reviewDay) => formatWeekday(reviewDay).toLowerCase())).toEqual([
      reviewOn,
      reviewOn,
    ]);
    expect(lastReviewDay <= day && day <= nextReviewDay && nextReviewDay - lastReviewDay <= 7).toBe(true);
  }
});

test('nothing is asked or counted as due until the chosen day, which has the week’s cards plus new ones', async () => {
  const { services, collection, count } = await createWeeklyLearner();
  for (let day = 1; day < 7; day++) {
    services.advanceTime({ days: 1 });
    expect([await count(), countDueCards(await collection())]).toEqual([0, 0]);
  }
  services.advanceTime({ days: 1 });
  expect(await count()).toBe(20);
});

test('a missed weekly review stays open until it’s done', async () => {
  const { services, review, count } = await createWeeklyLearner();
  services.advanceTime({ days: 9 });
  expect(await count()).toBe(20);
  await review();
  services.advanceTime({ days: 3 });
  expect(await count()).toBe(0);
});

test('a weekly review gets the whole week’s minutes', async () => {
  const { services, append, count } = await createWeeklyLearner();
  await append({ kind: 'settingChanged', name: 'reviewMinutesPerDay', value: 1 });
  services.advanceTime({ days: 7 });
  expect(await count()).toBe(20);
});

test('waiting cards can be reviewed early, and setting a deadline or changing the setting restores daily reviews', async () => {
  const { services, append, count } = await createWeeklyLearner();
  services.advanceTime({ days: 4 });
  expect(buildStudyMoreReview(await unwrapValue(readCollection(services))).entries).toHaveLength(10);
  await append({ kind: 'settingChanged', name: 'readyBy', value: toStudyDay(services.clock.now()) + 9 });
  expect(await count()).toBe(12);
  await append(
    { kind: 'settingChanged', name: 'readyBy', value: 0 },
    { kind: 'settingChanged', name: 'reviewOn', value: 'everyDay' },
  );
  expect(await count()).toBe(20);
});

test('a grade button shows the review in which the card will return, while the card keeps its own due day', async () => {
  const { services } = await createWeeklyLearner();
  const preview = await unwrapValue(previewGrades(services, 'watch-25', 1));
  expect(describeNextReview(preview, 'good')).toBe('in 7 days');
  expect(preview.dueDays.good - preview.today).toBeLessThan(7);
});
