import { expect, test } from 'vitest';
import { countDueCards } from '#study/planner/due-cards.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { buildStudyMoreReview, buildReview } from '#study/planner/review.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

test('of 100 due cards the day takes 45, and going on asks exactly the 55 that were counted, but no new card', async () => {
  const services = fakeServices(fixtureContent(withManyCards(110)));
  const { progress, clock } = services;
  const grade = async (cards: readonly string[]) => {
    const previews = await Promise.all(cards.map((card) => unwrapValue(previewGrades(services, card, 1))));
    await unwrapValue(
      progress.append(
        previews.map((preview) => createCardGradedEvent(preview, 'good', 'review', 3000)),
        clock.now(),
      ),
    );
  };
  const review = async (choose = buildReview) => {
    const { entries } = choose(await unwrapValue(readCollection(services)));
    await grade(entries.map(({ card }) => card));
    return { asked: entries.length, due: countDueCards(await unwrapValue(readCollection(services))) };
  };
  await progress.append([{ kind: 'sectionRead', section: 'two-harbours', module: '9.1' }], clock.now());
  await grade((await services.content.deck()).cards.slice(0, 100).map(({ id }) => id));
  services.advanceTime({ days: 60 });

  expect(await review()).toEqual({ asked: 45, due: 55 });
  expect(await review()).toEqual({ asked: 0, due: 55 });
  expect(await review(buildStudyMoreReview)).toEqual({ asked: 45, due: 10 });
  expect(await review(buildStudyMoreReview)).toEqual({ asked: 10, due: 0 });
});
