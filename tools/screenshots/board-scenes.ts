import type { Page } from '@playwright/test';
import { boardAction, tapMessage } from '#tests/e2e/support/board.ts';
import { startRound } from '#tests/e2e/support/puzzle-player.ts';
import { clickButton, type ScreenshotScene } from './scene.ts';

const puzzle = 'puzzles/charged-or-not/';
const claimed = 'puzzles/one-vote-each/';
const repaired = 'puzzles/charged-twice/';

/** Lets the customer ask, so that a message waits for the shop. */
async function ask(page: Page): Promise<void> {
  await startRound(page);
  await boardAction(page, 'pays 20').click();
}

const movesOn = (page: Page) => page.getByRole('group', { name: 'Possible moves' });

async function solve(page: Page): Promise<void> {
  await startRound(page);
  for (const name of [/pays 20/, /reaches Shop/, /times out/]) {
    await movesOn(page).getByRole('button', { name }).press('Enter');
  }
}

const pressing =
  (...names: readonly string[]) =>
  async (page: Page): Promise<void> => {
    for (const name of names) await clickButton(page, name);
  };

const onBoard =
  (...names: readonly string[]) =>
  async (page: Page): Promise<void> => {
    await startRound(page);
    await pressing(...names)(page);
  };

const openRepair = pressing('Story', 'Fix');

const attack =
  (...switches: readonly RegExp[]): NonNullable<ScreenshotScene['act']> =>
  async (page) => {
    await openRepair(page);
    for (const name of switches) await page.getByRole('switch', { name }).check();
    await clickButton(page, 'Test my fix');
  };

/** A puzzle, with everything that can be opened on it. */
export const boardScenes: readonly ScreenshotScene[] = [
  // One sentence on the board is all the practice that there is, but the name of this scene is released.
  { name: 'puzzle-practice', path: puzzle, act: startRound, readyText: 'Tap an action to start.' },
  { name: 'puzzle-on-stage', path: 'puzzles/committed-and-gone/', act: startRound, readyText: 'Impossible' },
  {
    name: 'puzzle-guess',
    path: puzzle,
    act: async (page) => {
      await page.getByRole('button', { name: /^Guess first/ }).click();
    },
    readyText: 'You’ll find out at the end of the round.',
  },
  { name: 'puzzle-start', path: puzzle, readyText: 'Guess first' },
  { name: 'puzzle-situation-first', path: 'puzzles/where-to-lead/', readyText: 'Guess first' },
  { name: 'puzzle', path: puzzle, act: ask, readyText: 'The customer pays 20.' },
  {
    name: 'puzzle-mistake',
    path: puzzle,
    act: async (page) => {
      await ask(page);
      await tapMessage(page, 'Drop');
    },
    readyText: 'Try another way',
  },
  { name: 'puzzle-solved', path: puzzle, act: solve, readyText: /^You took 3 moves/ },
  {
    name: 'puzzle-proof',
    path: puzzle,
    act: async (page) => {
      await solve(page);
      await page.getByText('Replay and proof').click();
    },
    readyText: 'Prove it on this device',
  },
  { name: 'puzzle-story', path: puzzle, act: pressing('Story'), readyText: /^Round limits/ },
  { name: 'puzzle-hints', path: puzzle, act: onBoard('Hint'), readyText: 'Can I still get there?' },
  {
    name: 'puzzle-impossible',
    path: claimed,
    act: onBoard('Impossible'),
    readyText: 'This example attempt gets stuck here.',
  },
  {
    name: 'puzzle-wrong-tap',
    path: claimed,
    act: onBoard('Impossible', 'Timing out starts a server’s next term'),
    readyText: 'Back to the board',
  },
  {
    name: 'puzzle-near-miss',
    path: claimed,
    act: onBoard('Impossible', 'A voter sticks with its first choice'),
    readyText: /diagram shows the example attempt/,
  },
  { name: 'puzzle-repair', path: repaired, act: openRepair, readyText: '0 of 5 spent' },
  {
    name: 'puzzle-repair-chosen',
    path: 'puzzles/where-to-lead/',
    act: openRepair,
    readyText: 'Choose a fix',
  },
  {
    name: 'puzzle-repair-broken',
    path: repaired,
    act: attack(/30 days/),
    readyText: 'Move 4 of 4:',
  },
  { name: 'puzzle-repair-holds', path: repaired, act: attack(/order number/, /^Reject/), readyText: 'What it costs' },
  {
    name: 'puzzle-moves',
    path: puzzle,
    act: async (page) => {
      await ask(page);
      await page.getByRole('button', { name: 'More', exact: true }).click();
    },
    readyText: 'Copy a link to this position',
  },
];
