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
 * Creates a learner who has chosen to review on Sundays. It's a Sunday, and they've just answered seven (a week of one
 * new card a day) of the course's thirty cards.
 */
async function createWeeklyLearner() {
  const services = fakeServices(fixtureContent(withManyCards(30)));
  const append = (...bodies: EventBody[]) => unwrapValue(services.progress.append(bodies, services.clock.now()));
  const loadCollection = () => unwrapValue(readCollection(services));
  const completeReview = async () => {
    for (const { card } of buildReview(await loadCollection()).entries) {
      // The 1 is the card's major revision, and 3000 is the time taken to answer, in milliseconds.
      await append(createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), 'good', 'review', 3000));
    }
  };
  await append(
    { kind: 'sectionRead', section: 'two-harbours', module: '9.1' },
    { kind: 'settingChanged', name: 'reviewOn', value: 'sunday' },
    { kind: 'settingChanged', name: 'newCardsPerDay', value: 1 },
  );
  await completeReview();
  return {
    services,
    append,
    collection: loadCollection,
    review: completeReview,
    count: async () => buildReview(await loadCollection()).entries.length,
  };
}

test.each(weekdays)('the reviews of a learner who has chosen %s fall on that weekday', (reviewOn) => {
  // Any seven consecutive days would do. A `readyBy` of 0 means that there's no deadline.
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

test('nothing is asked or counted as due until the review day, which has the waiting cards and the week’s new ones', async () => {
  const { services, collection: loadCollection, count: countReviewCards } = await createWeeklyLearner();
  for (let day = 1; day < 7; day++) {
    services.advanceTime({ days: 1 });
    expect([await countReviewCards(), countDueCards(await loadCollection())]).toEqual([0, 0]);
  }
  services.advanceTime({ days: 1 });
  expect(await countReviewCards()).toBe(7 + 7);
});

test('a missed weekly review stays open until it’s done', async () => {
  const { services, review: completeReview, count: countReviewCards } = await createWeeklyLearner();
  services.advanceTime({ days: 9 });
  expect(await countReviewCards()).toBe(7 + 7);
  await completeReview();
  services.advanceTime({ days: 3 });
  expect(await countReviewCards()).toBe(0);
});

test('waiting cards can be reviewed early, and setting a deadline or changing the setting restores daily reviews', async () => {
  const { services, append, count: countReviewCards } = await createWeeklyLearner();
  services.advanceTime({ days: 6 });
  expect(buildStudyMoreReview(await unwrapValue(readCollection(services))).entries).toHaveLength(7);
  await append({ kind: 'settingChanged', name: 'readyBy', value: toStudyDay(services.clock.now()) + 9 });
  // A deadline ignores the limit on new cards.
  expect(await countReviewCards()).toBe(30);
  await append(
    { kind: 'settingChanged', name: 'readyBy', value: 0 },
    { kind: 'settingChanged', name: 'reviewOn', value: 'everyDay' },
  );
  expect(await countReviewCards()).toBe(7 + 1);
});

test('a grade button shows the next weekly review, although the card is due earlier', async () => {
  const { services } = await createWeeklyLearner();
  // The learner hasn't seen this card yet.
  const preview = await unwrapValue(previewGrades(services, 'watch-25', 1));
  expect(describeNextReview(preview, 'good')).toBe('in 7 days');
  expect(preview.dueDays.good - preview.today).toBeLessThan(7);
});
