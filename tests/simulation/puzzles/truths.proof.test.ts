import { describe, expect, test } from 'vitest';
import { proveRepairChoice } from '#authoring/prove/prove-repair.ts';
import { proveRound } from '#authoring/prove/prove-round.ts';
import { applyRepairChoice, listRepairChoices } from '#content/puzzles/repair.ts';
import { MAX_PROOF_STATES, pathReachesGoal } from '#simulation/puzzles/prove.ts';
import { pathToGoalInSlices } from '#simulation/puzzles/path-to-goal.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { buildRoundGame, courseConcepts, isQuickToSearch, coursePuzzles, courseRounds } from './course-rounds.ts';

describe('a search confirms the stored proof of each puzzle:', () => {
  test.each(sampleUntilRelease(courseRounds, 24, ([, , round]) => isQuickToSearch(round)))(
    '%s / %s',
    (_, _roundId, round) => {
      expect(round.truth, 'Run `npm run prove`, which writes what a search finds into the file of the puzzle').toEqual(
        proveRound(buildRoundGame(round), round, { limit: MAX_PROOF_STATES }).truth,
      );
    },
  );

  test.each(courseRounds.filter(([, , { truth }]) => truth?.kind === 'possible'))(
    '%s / %s: the stored solution reaches the goal',
    (_, _roundId, round) => {
      const path = round.truth?.kind === 'possible' ? round.truth.path : [];
      expect(pathReachesGoal(buildRoundGame(round), round.goal, path)).toBe(true);
    },
  );
});

const repairChoices = coursePuzzles.flatMap(({ id, repair }) =>
  repair ? listRepairChoices(repair).map((choice) => [id, choice.id, repair, choice] as const) : [],
);

test.each(sampleUntilRelease(repairChoices, 12, ([, , , choice]) => isQuickToSearch(choice)))(
  'a search confirms the verdict on the repair %s / %s',
  (_, _choiceId, repair, choice) => {
    const game = buildRoundGame({ system: applyRepairChoice(repair, choice) });
    const { truth, goodTruth } = choice;
    expect(proveRepairChoice(game, repair, { limit: MAX_PROOF_STATES })).toEqual({ truth, goodTruth });
  },
);

test('each key concept has a puzzle with a repair round', () => {
  const conceptsWithRepair = coursePuzzles
    .filter(({ repair }) => repair)
    .map(({ concept }) => courseConcepts.find(({ id }) => id === concept));
  // A key concept is one that isn't `below` another.
  const keyConceptIds = courseConcepts.filter(({ below }) => below === undefined).map(({ id }) => id);
  expect(new Set(conceptsWithRepair.map((concept) => concept?.below ?? concept?.id))).toEqual(new Set(keyConceptIds));
});

test('at least six repairs are built from switches', () => {
  expect(coursePuzzles.filter(({ repair }) => repair?.kit).length).toBeGreaterThanOrEqual(6);
});

const roundsWithOpening = courseRounds.filter(([, , { start, truth }]) => start && truth?.kind === 'possible');

test.each(sampleUntilRelease(roundsWithOpening, 6, ([, , round]) => isQuickToSearch(round)))(
  '%s / %s: the opening moves are on a shortest solution',
  (_, _roundId, round) => {
    const game = buildRoundGame(round);
    const start = resolveOpeningPath(game, round);
    const search = pathToGoalInSlices(game, round.goal, start, { limit: MAX_PROOF_STATES });
    let step = search.next();
    while (!step.done) step = search.next();
    const par = round.truth?.kind === 'possible' ? round.truth.par : 0;
    expect(step.value).toMatchObject({ kind: 'open', path: { length: par - start.length } });
    expect(par - start.length).toBeGreaterThan(1);
  },
);

test('the second hint is never a question, whether or not its round can be solved', () => {
  const listRoundsWithQuestionHint = (kind: string) =>
    courseRounds.filter(([, , { truth, hints }]) => truth?.kind === kind && hints[1]?.endsWith('?'));
  expect(
    [...listRoundsWithQuestionHint('possible'), ...listRoundsWithQuestionHint('impossible')].map(([, id]) => id),
  ).toEqual([]);
});
