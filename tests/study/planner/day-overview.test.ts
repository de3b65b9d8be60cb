/** A day's tasks and offers, on the real course. */
import { beforeEach, expect, test } from 'vitest';
import {
  content,
  coreSections,
  learner,
  readOffers,
  sectionPath,
  readPlan,
  resetLearner,
  studyFor,
  readTaskKinds,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

test('a day is the review and one step, after which the next section and the new cards are only offered', async () => {
  await studyFor(3);
  expect(await readTaskKinds()).toEqual(['review', 'course']);
  expect(await learner.finishDay()).toHaveLength(2);
  expect(await readTaskKinds()).toEqual(['reviewDone', 'courseDone']);
  expect(await readOffers()).toEqual([sectionPath(coreSections[4]!), 'newCards', 'puzzle']);
});

test('somebody who follows the course is offered every core puzzle on the day of its section, and never an extra', async () => {
  const offered = new Map<string, string>();
  for (let step = (await readPlan()).step; step; step = (await readPlan()).step) {
    await learner.finishDay();
    const puzzle = (await learner.day()).offers.find((offer) => offer.kind === 'puzzle')?.puzzle;
    if (puzzle && !offered.has(puzzle.id)) offered.set(puzzle.id, step.kind === 'section' ? step.section.id : '');
    learner.wait(1);
  }
  const corePuzzles = (await content.puzzles()).puzzles.filter(({ isExtra }) => !isExtra);
  expect([...offered]).toEqual(corePuzzles.map(({ id, section }) => [id, section]));
});
