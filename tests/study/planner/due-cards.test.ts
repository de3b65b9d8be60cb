import { expect, test } from 'vitest';
import { countDueCards } from '#study/planner/due-cards.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { buildStudyMoreReview, buildReview } from '#study/planner/review.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

test('the day’s review takes what fits of 130 due cards, and studying more asks exactly those still counted as due, with no new cards', async () => {
  const services = fakeServices(fixtureContent(withManyCards(150)));
  const { progress, clock } = services;
  const gradeAllGood = async (cards: readonly string[]) => {
    const previews = await Promise.all(cards.map((card) => unwrapValue(previewGrades(services, card, 1))));
    await unwrapValue(
      progress.append(
        previews.map((preview) => createCardGradedEvent(preview, 'good', 'review', 3000)),
        clock.now(),
      ),
    );
  };
  /** Grades every card in the queue Good. Returns how many were asked, and how many are still due. */
  const runReview = async (buildQueue = buildReview) => {
    const { entries } = buildQueue(await unwrapValue(readCollection(services)));
    await gradeAllGood(entries.map(({ card }) => card));
    return { asked: entries.length, due: countDueCards(await unwrapValue(readCollection(services))) };
  };
  await progress.append([{ kind: 'sectionRead', section: 'two-harbours', module: '9.1' }], clock.now());
  await progress.append([{ kind: 'settingChanged', name: 'newCardsPerDay', value: 0 }], clock.now());
  await gradeAllGood((await services.content.deck()).cards.slice(0, 130).map(({ id }) => id));
  services.advanceTime({ days: 60 });

  // A card takes 20 seconds. The review has the day's 20 minutes, and studying more gets another 20.
  expect(await runReview()).toEqual({ asked: 60, due: 70 });
  expect(await runReview()).toEqual({ asked: 0, due: 70 });
  await progress.append([{ kind: 'settingChanged', name: 'newCardsPerDay', value: 10 }], clock.now());
  expect(await runReview(buildStudyMoreReview)).toEqual({ asked: 60, due: 10 });
  expect(await runReview(buildStudyMoreReview)).toEqual({ asked: 10, due: 0 });
});
