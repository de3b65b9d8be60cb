/** Tests a day's tasks and offers, using the real course. */
import { beforeEach, expect, test } from 'vitest';
import {
  content,
  learner,
  readOffers,
  readNextStepPath,
  readPlan,
  resetLearner,
  studyFor,
  readTaskKinds,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

test('a day has a review, lessons and practice, after which the next section is only an offer', async () => {
  await studyFor(1);
  expect(await readTaskKinds()).toEqual(['review', 'practice', 'course']);
  await learner.finishDay();
  expect(await readTaskKinds()).toEqual(['reviewDone', 'courseDone', 'practiceDone']);
  expect((await readOffers())[0]).toBe(await readNextStepPath());
});

test('a learner who follows the course is offered every core puzzle straight after its section, and never an extra puzzle', async () => {
  const sectionIdByPuzzleId = new Map<string, string>();
  for (let step = (await readPlan()).step; step; step = (await readPlan()).step) {
    await learner.take(step);
    const puzzle = (await learner.day()).offers.flat().find((offer) => offer.kind === 'puzzle')?.puzzle;
    if (puzzle && !sectionIdByPuzzleId.has(puzzle.id)) {
      sectionIdByPuzzleId.set(puzzle.id, step.kind === 'section' ? step.section.id : '');
    }
    learner.wait(1);
  }
  const corePuzzles = (await content.puzzles()).puzzles.filter(({ isExtra }) => !isExtra);
  expect([...sectionIdByPuzzleId]).toEqual(corePuzzles.map(({ id, section }) => [id, section]));
});
