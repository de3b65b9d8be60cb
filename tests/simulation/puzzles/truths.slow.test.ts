import { describe, expect, test } from 'vitest';
import { proveChoice } from '#authoring/prove/prove-repair.ts';
import { proveRound } from '#authoring/prove/prove-round.ts';
import { repairedSystem, repairsOf } from '#content/puzzles/repair.ts';
import { MOST_STATES, reaches } from '#simulation/puzzles/prove.ts';
import { pathToGoalInSlices } from '#simulation/puzzles/path-to-goal.ts';
import { startOf } from '#simulation/puzzles/round-paths.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { gameOf, concepts, isSearchedQuickly, puzzles, rounds } from './course-rounds.ts';

describe('a search confirms the stored proof of each puzzle:', () => {
  test.each(sampleUntilRelease(rounds, 24, ([, , round]) => isSearchedQuickly(round)))('%s / %s', (_, _id, round) => {
    expect(round.truth, 'Run `npm run prove`, which writes what a search finds into the file of the puzzle').toEqual(
      proveRound(gameOf(round), round, { limit: MOST_STATES }).truth,
    );
  });

  test.each(rounds.filter(([, , { truth }]) => truth?.kind === 'possible'))(
    '%s / %s: the stored solution reaches the goal',
    (_, _round, round) => {
      const path = round.truth?.kind === 'possible' ? round.truth.path : [];
      expect(reaches(gameOf(round), round.goal, path)).toBe(true);
    },
  );
});

const choices = puzzles.flatMap(({ id, repair }) =>
  repair ? repairsOf(repair).map((choice) => [id, choice.id, repair, choice] as const) : [],
);

test.each(sampleUntilRelease(choices, 12, ([, , , choice]) => isSearchedQuickly(choice)))(
  'a search confirms the verdict on the repair %s / %s',
  (_, _id, repair, choice) => {
    const game = gameOf({ system: repairedSystem(repair, choice) });
    const { truth, goodTruth } = choice;
    expect(proveChoice(game, repair, { limit: MOST_STATES })).toEqual({ truth, goodTruth });
  },
);

test('each key concept has a puzzle with a repair round', () => {
  const repaired = puzzles
    .filter(({ repair }) => repair)
    .map(({ concept }) => concepts.find(({ id }) => id === concept));
  const keys = concepts.filter(({ below }) => below === undefined).map(({ id }) => id);
  expect(new Set(repaired.map((concept) => concept?.below ?? concept?.id))).toEqual(new Set(keys));
});

test('at least six repairs are built from switches', () => {
  expect(puzzles.filter(({ repair }) => repair?.kit).length).toBeGreaterThanOrEqual(6);
});

const begun = rounds.filter(([, , { start, truth }]) => start && truth?.kind === 'possible');

test.each(sampleUntilRelease(begun, 6, ([, , round]) => isSearchedQuickly(round)))(
  '%s / %s: the moves that are made in advance lie on a shortest way',
  (_, _id, round) => {
    const game = gameOf(round);
    const start = startOf(game, round);
    const search = pathToGoalInSlices(game, round.goal, start, { limit: MOST_STATES });
    let step = search.next();
    while (!step.done) step = search.next();
    const par = round.truth?.kind === 'possible' ? round.truth.par : 0;
    expect(step.value).toMatchObject({ kind: 'open', path: { length: par - start.length } });
    expect(par - start.length).toBeGreaterThan(1);
  },
);

test('the second hint is advice and never a question, whether its round can be solved or not', () => {
  const asking = (kind: string) =>
    rounds.filter(([, , { truth, hints }]) => truth?.kind === kind && hints[1]?.endsWith('?'));
  expect([...asking('possible'), ...asking('impossible')].map(([, id]) => id)).toEqual([]);
});
