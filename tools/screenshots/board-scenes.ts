import type { Page } from '@playwright/test';
import { tapMachine } from '#tests/e2e/support/board.ts';
import { press, type Scene } from './scene.ts';

const puzzle = 'puzzles/charged-or-not/';
const claimed = 'puzzles/one-vote-each/';
const repaired = 'puzzles/charged-twice/';

/** Lets the customer ask, so that a message waits for the shop. */
async function ask(page: Page): Promise<void> {
  await tapMachine(page, 'Customer', 'Pays 20');
}

const movesOn = (page: Page) => page.getByRole('group', { name: 'Possible moves' });

async function solve(page: Page): Promise<void> {
  for (const name of [/pays 20/, /reaches Shop/, /times out/])
    await movesOn(page).getByRole('button', { name }).press('Enter');
}

const pressing =
  (...names: readonly string[]) =>
  async (page: Page): Promise<void> => {
    for (const name of names) await press(page, name);
  };

const openRepair = pressing('Story', 'Fix');

const attack =
  (...switches: readonly RegExp[]): NonNullable<Scene['act']> =>
  async (page) => {
    await openRepair(page);
    for (const name of switches) await page.getByRole('switch', { name }).check();
    await press(page, 'Test my fix');
  };

/** A puzzle, with everything that can be opened on it. */
export const boardScenes: readonly Scene[] = [
  // One sentence on the board is all the practice that there is, but the name of this scene is released.
  { name: 'puzzle-practice', path: puzzle, shows: 'Choose a machine’s next action.' },
  { name: 'puzzle-on-stage', path: 'puzzles/committed-and-gone/', shows: 'Guess first' },
  {
    name: 'puzzle-guess',
    path: puzzle,
    act: async (page) => {
      await page.getByRole('button', { name: /^Guess first/ }).click();
    },
    shows: 'Lock in my guess',
  },
  { name: 'puzzle-start', path: puzzle, shows: 'Guess first' },
  { name: 'puzzle', path: puzzle, act: ask, shows: 'from Customer' },
  { name: 'puzzle-solved', path: puzzle, act: solve, shows: /^You took 3 moves/ },
  {
    name: 'puzzle-proof',
    path: puzzle,
    act: async (page) => {
      await solve(page);
      await page.getByText('Replay and proof').click();
    },
    shows: 'Prove it on this device',
  },
  { name: 'puzzle-story', path: puzzle, act: pressing('Story'), shows: /^Round limits/ },
  { name: 'puzzle-hints', path: puzzle, act: pressing('Hint'), shows: 'Can I still get there?' },
  { name: 'puzzle-impossible', path: claimed, act: pressing('Impossible'), shows: 'This attempt gets stuck here.' },
  {
    name: 'puzzle-wrong-tap',
    path: claimed,
    act: pressing('Impossible', 'Timers run out only twice'),
    shows: 'Back to the board',
  },
  {
    name: 'puzzle-near-miss',
    path: claimed,
    act: pressing('Impossible', 'Each server has one vote in a term'),
    shows: /Here’s where a good attempt gets stuck/,
  },
  { name: 'puzzle-repair', path: repaired, act: openRepair, shows: '0 of 5 spent' },
  {
    name: 'puzzle-repair-chosen',
    path: 'puzzles/where-to-lead/',
    act: openRepair,
    shows: 'Choose a fix',
  },
  {
    name: 'puzzle-repair-broken',
    path: repaired,
    act: attack(/30 days/),
    shows: 'Move 4 of 4:',
  },
  { name: 'puzzle-repair-holds', path: repaired, act: attack(/order number/, /^Reject/), shows: 'What it costs' },
  {
    name: 'puzzle-moves',
    path: puzzle,
    act: async (page) => {
      await ask(page);
      await page.getByRole('button', { name: /\d moves?\b/ }).click();
    },
    shows: 'Copy a link to this position',
  },
];
