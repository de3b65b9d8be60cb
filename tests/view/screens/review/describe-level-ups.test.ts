import { expect, test } from 'vitest';
import { computeConceptLevels } from '#study/progress/memory/concept-level.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { describeLevelUps } from '#view/screens/review/describe-level-ups.ts';

test('each level that a concept reaches is announced once, on the day that Progress starts to show it', async () => {
  const learner = await createDailyLearner(createPinnedContent(), () => 'good');
  const announcedLevels = [];
  for (let day = 0; day < 45; day++) {
    const { rows } = (await learner.day()).collection!;
    await learner.finishDay();
    const collection = (await learner.day()).collection!;
    const sentence = describeLevelUps(collection, rows).find((text) => text.includes('Latency'));
    if (sentence) {
      announcedLevels.push([
        /now (.+)\.$/.exec(sentence)?.[1],
        computeConceptLevels(collection).get('latency')?.strength,
      ]);
    }
    expect(describeLevelUps(collection, collection.rows)).toEqual([]);
    learner.wait(1);
  }
  expect(announcedLevels.slice(0, 2)).toEqual([
    ['Familiar', 'familiar'],
    ['Strong', 'strong'],
  ]);
  expect(new Set(announcedLevels.map(String)).size).toBe(announcedLevels.length);
});
