import type { Page } from '@playwright/test';
import { boardAction, tapMessage } from '#tests/e2e/support/board.ts';
import { openRoundTool, startRound } from '#tests/e2e/support/puzzle-player.ts';
import { clickButton, type ScreenshotScene } from './scene.ts';

const puzzlePath = 'puzzles/charged-or-not/';
const claimPuzzlePath = 'puzzles/one-vote-each/';
const repairPuzzlePath = 'puzzles/charged-twice/';

/** Has the customer send a payment request, so that a message to the shop is in flight. */
async function ask(page: Page): Promise<void> {
  await startRound(page);
  await boardAction(page, 'pays 20').click();
}

const getPossibleMoves = (page: Page) => page.getByRole('group', { name: 'Possible moves' });

async function solveRound(page: Page): Promise<void> {
  await startRound(page);
  for (const name of [/pays 20/, /reaches Shop/, /times out/]) {
    await getPossibleMoves(page).getByRole('button', { name }).press('Enter');
  }
}

const clickButtons =
  (...names: readonly string[]) =>
  async (page: Page): Promise<void> => {
    for (const name of names) await clickButton(page, name);
  };

const startRoundAndClick =
  (...names: readonly string[]) =>
  async (page: Page): Promise<void> => {
    await startRound(page);
    await clickButtons(...names)(page);
  };

async function openRepair(page: Page): Promise<void> {
  await clickButton(page, 'Story');
  await page.getByRole('dialog').getByRole('button', { name: /^Fix/ }).click();
}

/** Returns an action that opens the repair panel, turns on these switches and tests the fix. */
const testFixWith =
  (...switchNames: readonly RegExp[]): NonNullable<ScreenshotScene['act']> =>
  async (page) => {
    await openRepair(page);
    for (const name of switchNames) await page.getByRole('switch', { name }).check();
    await clickButton(page, 'Test my fix');
  };

/** Scenes of a puzzle, and of everything that can be opened from it. */
export const boardScenes: readonly ScreenshotScene[] = [
  // Despite its name, this scene only shows the board's opening prompt. The name has been released, so it stays.
  { name: 'puzzle-practice', path: puzzlePath, act: startRound, readyText: 'Tap an action to start.' },
  { name: 'puzzle-on-stage', path: 'puzzles/committed-and-gone/', act: startRound, readyText: 'Impossible' },
  {
    name: 'puzzle-guess',
    path: puzzlePath,
    act: (page) => openRoundTool(page, 'Guess first'),
    readyText: 'You’ll find out at the end of the round.',
  },
  { name: 'puzzle-start', path: puzzlePath, readyText: 'Story' },
  { name: 'puzzle-situation-first', path: 'puzzles/where-to-lead/', readyText: 'Guess first' },
  { name: 'puzzle', path: puzzlePath, act: ask, readyText: 'The customer pays 20.' },
  {
    name: 'puzzle-mistake',
    path: puzzlePath,
    act: async (page) => {
      await ask(page);
      await tapMessage(page, 'Drop');
    },
    readyText: 'Try another way',
  },
  { name: 'puzzle-solved', path: puzzlePath, act: solveRound, readyText: /^You took 3 moves/ },
  {
    name: 'puzzle-proof',
    path: puzzlePath,
    act: async (page) => {
      await solveRound(page);
      await page.getByText('Replay and proof').click();
    },
    readyText: 'Prove it on this device',
  },
  { name: 'puzzle-story', path: puzzlePath, act: clickButtons('Story'), readyText: /^Round limits/ },
  { name: 'puzzle-hints', path: puzzlePath, act: startRoundAndClick('Hint'), readyText: 'Can I still get there?' },
  {
    name: 'puzzle-impossible',
    path: claimPuzzlePath,
    act: startRoundAndClick('Impossible'),
    readyText: 'This example attempt gets stuck here.',
  },
  {
    name: 'puzzle-wrong-tap',
    path: claimPuzzlePath,
    act: startRoundAndClick('Impossible', 'Timing out starts a server’s next term'),
    readyText: 'Back to the board',
  },
  {
    name: 'puzzle-near-miss',
    path: claimPuzzlePath,
    act: startRoundAndClick('Impossible', 'A voter sticks with its first choice'),
    readyText: /diagram shows the example attempt/,
  },
  { name: 'puzzle-repair', path: repairPuzzlePath, act: openRepair, readyText: '0 of 5 spent' },
  {
    name: 'puzzle-repair-chosen',
    path: 'puzzles/where-to-lead/',
    act: openRepair,
    readyText: 'Choose a fix',
  },
  {
    name: 'puzzle-repair-broken',
    path: repairPuzzlePath,
    act: testFixWith(/30 days/),
    readyText: 'Move 4 of 4:',
  },
  {
    name: 'puzzle-repair-holds',
    path: repairPuzzlePath,
    act: testFixWith(/order number/, /^Reject/),
    readyText: 'What it costs',
  },
  {
    name: 'puzzle-moves',
    path: puzzlePath,
    act: async (page) => {
      await ask(page);
      await openRoundTool(page, 'More moves and options');
    },
    readyText: 'Copy a link to this position',
  },
];
