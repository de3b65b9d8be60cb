/** A day's tasks and offers, on the real course. */
import { beforeEach, expect, test } from 'vitest';
import {
  content,
  core,
  learner,
  offers,
  pathOf,
  plan,
  resetLearner,
  studyFor,
  tasks,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

test('a day is the review and one step, after which the next section and the new cards are only offered', async () => {
  await studyFor(3);
  expect(await tasks()).toEqual(['review', 'course']);
  expect(await learner.finishDay()).toHaveLength(2);
  expect(await tasks()).toEqual(['reviewDone', 'courseDone']);
  expect(await offers()).toEqual([pathOf(core[4]!), 'newCards', 'puzzle']);
});

test('somebody who follows the course is offered every core puzzle on the day of its section, and never an extra', async () => {
  const offered = new Map<string, string>();
  for (let step = (await plan()).step; step; step = (await plan()).step) {
    await learner.finishDay();
    const puzzle = (await learner.day()).offers.find((offer) => offer.kind === 'puzzle')?.puzzle;
    if (puzzle && !offered.has(puzzle.id)) offered.set(puzzle.id, step.kind === 'section' ? step.section.id : '');
    learner.wait(1);
  }
  const corePuzzles = (await content.puzzles()).puzzles.filter(({ isExtra }) => !isExtra);
  expect([...offered]).toEqual(corePuzzles.map(({ id, section }) => [id, section]));
});
