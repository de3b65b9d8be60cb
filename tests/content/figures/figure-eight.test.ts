/**
 * The lesson's version of Figure 8 in the Raft paper is written by hand, because its steps are coarser than the
 * simulator's moves. These tests replay the same run in the `raftSteps` model, so the figure can't show a log that Raft
 * wouldn't produce.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { PictureOf } from '#content/figures/picture.ts';
import type { Section } from '#content/lessons/section.ts';
import { findStepById } from '#content/lessons/step-answers.ts';
import { buildAnsweredPicture, buildOpeningPicture } from '#content/lessons/step-pictures.ts';
import { getCellLabel } from '#view/figures/pictures/table-layout.ts';
import { figure8State, raftSteps, type RaftStep } from '#simulation/puzzles/games/raft-steps.ts';

const sectionPath = 'content/distributed-systems/modules/5.2/sections/what-counts-as-committed.json';
const section = JSON.parse(readFileSync(sectionPath, 'utf8')) as Section;
const getStepAsk = (id: string) => findStepById(section.steps, id)?.ask;

// The indexes of the paper's servers, S1 to S5.
const s1 = 0;
const s2 = 1;
const s3 = 2;
const s4 = 3;
const s5 = 4;
const system = raftSteps({ servers: 5, terms: 5, entries: 3, start: figure8State });

/** Returns the five logs in a step's picture. Each log is a string of its entries' terms, such as `124`. */
function getPictureLogs(id: string, isAnswered: boolean): readonly string[] {
  const step = findStepById(section.steps, id)!;
  const openingPicture = buildOpeningPicture(section.steps!, step)!;
  const { rows } = (isAnswered ? buildAnsweredPicture(openingPicture, step) : openingPicture) as PictureOf<'logs'>;
  return rows.map(({ cells }) => cells.map(getCellLabel).join(''));
}

/** Applies the steps from the initial state, checking that each one is legal, and returns the final state. */
function replaySteps(steps: readonly RaftStep[]): { readonly logs: readonly string[]; readonly committed: string } {
  let state = system.init();
  for (const step of steps) {
    expect(system.moves(state)).toContainEqual(step);
    state = system.apply(state, step);
  }
  return state;
}

const stepsToTermFour: readonly RaftStep[] = [
  { action: 'elect', leader: s5, voters: [s3, s4, s5] },
  { action: 'append', leader: s5 },
  { action: 'elect', leader: s1, voters: [s1, s2, s3] },
  { action: 'append', leader: s1 },
];

test('the pictures of Figure 8 show an entry being overwritten even though a majority has it', () => {
  const stepsToThirdReplica: readonly RaftStep[] = [
    ...stepsToTermFour,
    { action: 'replicate', leader: s1, follower: s3 },
  ];
  const { logs, committed } = replaySteps([
    ...stepsToThirdReplica,
    { action: 'elect', leader: s5, voters: [s3, s4, s5] },
    { action: 'replicate', leader: s5, follower: s2 },
    { action: 'replicate', leader: s5, follower: s3 },
    { action: 'replicate', leader: s5, follower: s4 },
  ]);
  expect(getPictureLogs('every-later-leader-has-it', false)).toEqual(replaySteps([]).logs);
  expect(getPictureLogs('figure-eight', false)).toEqual(replaySteps(stepsToThirdReplica).logs);
  expect(getPictureLogs('figure-eight', true)).toEqual(logs);
  // `committed` lists the terms of the committed entries, so only the entry from term 1 is committed.
  expect(committed).toBe('1');
});

/** Four runs, which replicate S1's entry from term 4 to zero, one, two and three followers. */
const stepsByFollowerCount = [[], [s2], [s2, s3], [s2, s3, s4]].map((followers): readonly RaftStep[] => [
  ...stepsToTermFour,
  { action: 'replicate', leader: s1, follower: s3 },
  // The model replicates one entry at a time. S4 is also missing the entry from term 2, so it needs two steps.
  ...followers
    .flatMap((follower) => (follower === s4 ? [s4, s4] : [follower]))
    .map((follower) => ({ action: 'replicate', leader: s1, follower }) as const),
]);

/** Returns the indexes of the servers that could win the next election after these steps. An index can repeat. */
function listPossibleWinners(steps: readonly RaftStep[]): readonly number[] {
  const finalState = steps.reduce((state, step) => system.apply(state, step), system.init());
  return system.moves(finalState).flatMap((step) => (step.action === 'elect' ? [step.leader] : []));
}

test('the dial’s answer is the fewest replicas of the term 4 entry that stop S5 winning, and they commit both entries', () => {
  const minFollowers = stepsByFollowerCount.findIndex((steps) => !listPossibleWinners(steps).includes(s5));
  const ask = getStepAsk('why-a-current-entry-helps');
  const correctPositions = ask?.kind === 'dial' ? ask.positions.filter(({ isRight }) => isRight) : [];
  // The leader's own copy counts as a replica too.
  expect(minFollowers + 1).toBe(3);
  expect(correctPositions.map(({ label }) => parseInt(label))).toEqual([minFollowers + 1]);
  expect(getPictureLogs('why-a-current-entry-helps', true)).toEqual(
    replaySteps(stepsByFollowerCount[minFollowers]!).logs,
  );
  expect(listPossibleWinners(stepsByFollowerCount[minFollowers]!)).toContain(s2);
  expect(replaySteps([...stepsByFollowerCount[minFollowers]!, { action: 'commit', leader: s1 }]).committed).toBe('124');
});
