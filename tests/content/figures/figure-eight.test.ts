/**
 * Figure 8 of the Raft paper is written by hand in the reading, because its steps are larger than the simulator's. Here,
 * the model of those steps makes the same run, so that the figure cannot show a log that Raft would not produce.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { PictureOf } from '#content/figures/picture.ts';
import type { Section } from '#content/lessons/section.ts';
import { findStepById } from '#content/lessons/step-answers.ts';
import { buildAnsweredPicture, buildOpeningPicture } from '#content/lessons/step-pictures.ts';
import { getCellLabel } from '#view/figures/pictures/table-layout.ts';
import { figure8State, raftSteps, type RaftStep } from '#simulation/puzzles/games/raft-steps.ts';

const path = 'content/distributed-systems/modules/5.2/sections/what-counts-as-committed.json';
const section = JSON.parse(readFileSync(path, 'utf8')) as Section;
const askOf = (id: string) => findStepById(section.steps, id)?.ask;

const s1 = 0;
const s2 = 1;
const s3 = 2;
const s4 = 3;
const s5 = 4;
const system = raftSteps({ servers: 5, terms: 5, entries: 3, start: figure8State });

/** The five logs that a step's picture shows, such as `124`. */
function logsShown(id: string, isAnswered: boolean): readonly string[] {
  const step = findStepById(section.steps, id)!;
  const opening = buildOpeningPicture(section.steps!, step)!;
  const { rows } = (isAnswered ? buildAnsweredPicture(opening, step) : opening) as PictureOf<'logs'>;
  return rows.map(({ cells }) => cells.map(getCellLabel).join(''));
}

/** Each step must be possible. */
function logsAfter(steps: readonly RaftStep[]): { readonly logs: readonly string[]; readonly committed: string } {
  let state = system.init();
  for (const step of steps) {
    expect(system.moves(state)).toContainEqual(step);
    state = system.apply(state, step);
  }
  return state;
}

const untilTermFour: readonly RaftStep[] = [
  { action: 'elect', leader: s5, voters: [s3, s4, s5] },
  { action: 'append', leader: s5 },
  { action: 'elect', leader: s1, voters: [s1, s2, s3] },
  { action: 'append', leader: s1 },
];

test('the pictures of figure 8 show how an entry that a majority has is replaced', () => {
  const thirdCopy: readonly RaftStep[] = [...untilTermFour, { action: 'replicate', leader: s1, follower: s3 }];
  const { logs, committed } = logsAfter([
    ...thirdCopy,
    { action: 'elect', leader: s5, voters: [s3, s4, s5] },
    { action: 'replicate', leader: s5, follower: s2 },
    { action: 'replicate', leader: s5, follower: s3 },
    { action: 'replicate', leader: s5, follower: s4 },
  ]);
  expect(logsShown('every-later-leader-has-it', false)).toEqual(logsAfter([]).logs);
  expect(logsShown('figure-eight', false)).toEqual(logsAfter(thirdCopy).logs);
  expect(logsShown('figure-eight', true)).toEqual(logs);
  expect(committed).toBe('1');
});

/** The moves that put S1's entry from term 4 on one, two, three and four servers. */
const copies = [[], [s2], [s2, s3], [s2, s3, s4]].map((followers): readonly RaftStep[] => [
  ...untilTermFour,
  { action: 'replicate', leader: s1, follower: s3 },
  // The model copies one entry at a time, and S4 also lacks the one from term 2.
  ...followers
    .flatMap((follower) => (follower === s4 ? [s4, s4] : [follower]))
    .map((follower) => ({ action: 'replicate', leader: s1, follower }) as const),
]);

function winnersAfter(steps: readonly RaftStep[]): readonly number[] {
  const after = steps.reduce((state, step) => system.apply(state, step), system.init());
  return system.moves(after).flatMap((step) => (step.action === 'elect' ? [step.leader] : []));
}

test('the dial is right at the fewest copies from term 4 with which S5 cannot win, and they commit both entries', () => {
  const fewest = copies.findIndex((steps) => !winnersAfter(steps).includes(s5));
  const ask = askOf('why-a-current-entry-helps');
  const right = ask?.kind === 'dial' ? ask.positions.filter(({ isRight }) => isRight) : [];
  expect(fewest + 1).toBe(3);
  expect(right.map(({ label }) => parseInt(label))).toEqual([fewest + 1]);
  expect(logsShown('why-a-current-entry-helps', true)).toEqual(logsAfter(copies[fewest]!).logs);
  expect(winnersAfter(copies[fewest]!)).toContain(s2);
  expect(logsAfter([...copies[fewest]!, { action: 'commit', leader: s1 }]).committed).toBe('124');
});
