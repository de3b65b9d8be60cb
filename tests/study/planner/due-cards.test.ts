import { expect, test } from 'vitest';
import { countDueCards } from '#study/planner/due-cards.ts';
import { cardGraded, previewGrades } from '#device/services/study/grading.ts';
import { reviewForMore, reviewOf } from '#study/planner/review.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { valueOf } from '#tests/support/stores.ts';

test('of 100 due cards the day takes 45, and going on asks exactly the 55 that were counted, but no new card', async () => {
  const services = fakeServices(fixtureContent(withManyCards(110)));
  const { progress, clock } = services;
  const grade = async (cards: readonly string[]) => {
    const previews = await Promise.all(cards.map((card) => valueOf(previewGrades(services, card, 1))));
    await valueOf(
      progress.append(
        previews.map((preview) => cardGraded(preview, 'good', 'review', 3000)),
        clock.now(),
      ),
    );
  };
  const review = async (choose = reviewOf) => {
    const { entries } = choose(await valueOf(readCollection(services)));
    await grade(entries.map(({ card }) => card));
    return { asked: entries.length, due: countDueCards(await valueOf(readCollection(services))) };
  };
  await progress.append([{ kind: 'sectionRead', section: 'two-harbours', module: '9.1' }], clock.now());
  await grade((await services.content.deck()).cards.slice(0, 100).map(({ id }) => id));
  services.pass({ days: 60 });

  expect(await review()).toEqual({ asked: 45, due: 55 });
  expect(await review()).toEqual({ asked: 0, due: 55 });
  expect(await review(reviewForMore)).toEqual({ asked: 45, due: 10 });
  expect(await review(reviewForMore)).toEqual({ asked: 10, due: 0 });
});
