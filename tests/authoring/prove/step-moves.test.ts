import { expect, test } from 'vitest';
import { solveMoveStep } from '#authoring/prove/step-moves.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { getFixtureAsk, convertToSteps, stepsFixture } from '../steps-fixture.ts';

const ask = getFixtureAsk(stepsFixture(), 'move');

test('the build gives a step its shortest solution, however many moves the learner is allowed', async () => {
  const [section] = (await fixtureContent(convertToSteps).module('9.1'))?.sections ?? [];
  const { solution } = getFixtureAsk({ section: section! }, 'move');
  expect(solution?.map(({ sentence }) => sentence)).toEqual([
    expect.stringMatching(/reaches Shop$/),
    expect.stringMatching(/lost/),
  ]);
  expect(solveMoveStep({ ...ask, moves: 4 })).toEqual({ ok: true, value: solution });
});

test.each<[RegExp, Partial<StepActionOf<'move'>>]>([
  [/^system\.protocol: there is no protocol ferries/, { system: { protocol: 'ferries' } }],
  [/^“Customer sings” cannot be done here; what can: .*Customer pays 20/, { start: ['Customer sings'] }],
  [/tides/, { goal: { atLeast: 1, of: 'tides' } }],
  [/^the goal is reached before the reader has moved$/, { goal: { atMost: 0, of: 'charges' } }],
  [/^no way reaches the goal in time; the first moves: ./, { moves: 1 }],
  [/^shows: there is no fact “tides”; there are role, .*charges/, { shows: ['charges', 'tides'] }],
  [/^a step names either the facts that it shows or/, { shows: ['charges'], hides: ['role'] }],
  [/^every way reaches the goal/, { goal: { atMost: 0, of: 'packets' } }],
  [
    /^there are more than 3000 ways/,
    { system: { protocol: 'raft', size: 5 }, start: [], goal: { atLeast: 2, of: 'leaders' }, moves: 4 },
  ],
])('a step is rejected with %s', (reason, overrides) => {
  expect(solveMoveStep({ ...ask, ...overrides })).toEqual({ ok: false, error: expect.stringMatching(reason) });
});
