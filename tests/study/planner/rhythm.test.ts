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

/** On a Sunday, the learner has chosen Sundays, and has answered ten of thirty cards. */
async function weeklyLearner() {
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

test.each(weekdays)('the reviews of somebody who has chosen %s fall on that weekday', (reviewOn) => {
  for (let day = 20_500; day < 20_507; day++) {
    const last = getLastReviewDay({ reviewOn, readyBy: 0 }, day);
    const next = getNextReviewDay({ reviewOn, readyBy: 0 }, day);
    expect([last, next].map((each) => formatWeekday(each).toLowerCase())).toEqual([reviewOn, reviewOn]);
    expect(last <= day && day <= next && next - last <= 7).toBe(true);
  }
});

test('nothing is asked or called overdue until the chosen day, which brings the cards of the week and new ones', async () => {
  const { services, collection, count } = await weeklyLearner();
  for (let day = 1; day < 7; day++) {
    services.advanceTime({ days: 1 });
    expect([await count(), countDueCards(await collection())]).toEqual([0, 0]);
  }
  services.advanceTime({ days: 1 });
  expect(await count()).toBe(20);
});

test('a weekly review that was missed waits until it is done', async () => {
  const { services, review, count } = await weeklyLearner();
  services.advanceTime({ days: 9 });
  expect(await count()).toBe(20);
  await review();
  services.advanceTime({ days: 3 });
  expect(await count()).toBe(0);
});

test('a weekly review has the minutes of the whole week', async () => {
  const { services, append, count } = await weeklyLearner();
  await append({ kind: 'settingChanged', name: 'reviewMinutesPerDay', value: 1 });
  services.advanceTime({ days: 7 });
  expect(await count()).toBe(20);
});

test('the waiting cards can be asked early, and a deadline or another choice brings back daily reviews', async () => {
  const { services, append, count } = await weeklyLearner();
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

test('a button names the review in which the card returns, while the card keeps its own due day', async () => {
  const { services } = await weeklyLearner();
  const preview = await unwrapValue(previewGrades(services, 'watch-25', 1));
  expect(describeNextReview(preview, 'good')).toBe('in 7 days');
  expect(preview.dueDays.good - preview.today).toBeLessThan(7);
});
