/**
 * Helpers that use the app as a learner would. They keep the app's on-screen text in one file, so that a change of
 * wording only needs one edit.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { expect } from '@playwright/test';
import type { LogEvent } from '#study/progress/log/event.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { dumpDatabaseInPage, type DatabaseDump } from '#tests/e2e/support/database.ts';
import type { ScreenDriver } from './screen-driver.ts';

/** Reads the log from the database. */
export const readStoredLog = async (screen: ScreenDriver): Promise<readonly LogEvent[]> =>
  (await screen.evaluate<DatabaseDump>(`(${dumpDatabaseInPage.toString()})()`)).events;

/** Answers the question on the first visit, and plays the run to its end. */
export async function answerFirstQuestion(screen: ScreenDriver): Promise<void> {
  await screen.waitFor('heading', 'Today');
  await tryFirstAnswer(screen);
  await playRunToEnd(screen);
  await screen.waitFor('link', 'Start the first section');
}

/** Works through the open section, giving the first answer to each question. */
export async function readSection(screen: ScreenDriver): Promise<void> {
  await screen.waitFor('img', /^Step 1 of \d+$/);
  for (let step = 2; !/Flashcard 1 of/i.test(await screen.text()); step++) {
    await answerStep(screen);
    await screen.tap('button', 'Next');
    await screen.waitFor('img', new RegExp(`^(Step ${step} of |Wrap-up)`));
  }
  const [, count] = /Flashcard 1 of (\d+)/i.exec(await screen.text()) ?? [];
  for (let promptNumber = 1; promptNumber <= Number(count); promptNumber++) {
    await screen.waitForText(new RegExp(`Flashcard ${promptNumber} of `, 'i'));
    await revealAnswer(screen);
    await screen.tap('button', 'Got it');
  }
  await screen.waitFor('link', /^Next/);
}

async function answerStep(screen: ScreenDriver): Promise<void> {
  // Wait first, because one of this step's controls may be where the last tap was, and the app would treat a quick tap
  // there as a double tap.
  await delay(MIN_READING_MS);
  // In a step with moves, wait for the board, because the buttons are replaced when it loads.
  await expect
    .poll(() =>
      screen.evaluate<boolean>(
        `!document.querySelector('[data-step=move]') || !!document.querySelector('[data-board]')`,
      ),
    )
    .toBe(true);
  if (await screen.has('button', 'Show answer')) await tryFirstAnswer(screen);
}

/**
 * Gives the first available answer, if a tap is enough to give one, and reveals the correct answer if the question
 * stays open.
 */
async function tryFirstAnswer(screen: ScreenDriver): Promise<void> {
  await screen.tapAny('[data-scene] button, [data-option] > :is(button, label)');
  await delay(MIN_READING_MS);
  for (const name of ['Submit', 'Show answer']) {
    if (!(await screen.has('button', name))) continue;
    await screen.tap('button', name);
    await delay(MIN_READING_MS);
  }
  await screen.waitForText(/Correct\.|The answer is/);
}

/** Reveals the answer and waits, because the app ignores a grade given so soon that it could be a double tap. */
async function revealAnswer(screen: ScreenDriver): Promise<void> {
  await screen.tap('button', 'Show answer');
  await delay(MIN_READING_MS);
}

async function playRunToEnd(screen: ScreenDriver): Promise<void> {
  while (!(await screen.isDisabled('Next step'))) await screen.tap('button', 'Next step');
}

/** Grades the first card of the review, and waits until the counter shows that the grade is saved. */
export async function gradeCard(screen: ScreenDriver): Promise<void> {
  const readCounter = () => screen.evaluate<string>(`document.querySelector('main header p')?.textContent ?? ''`);
  await revealAnswer(screen);
  const counterBefore = await readCounter();
  // The grades are disabled until their due dates have been read from the log.
  await expect.poll(() => screen.isDisabled(/^Good/)).toBe(false);
  await screen.tap('button', /^Good/);
  await expect.poll(readCounter).not.toBe(counterBefore);
}

/** Restores a backup into an empty app, and waits until all of it is saved. */
export async function restoreBackup(
  screen: ScreenDriver,
  url: string,
  file: string,
  eventCount: number,
): Promise<void> {
  await screen.open(`${url}you/settings/`);
  await screen.waitForText('Technical details');
  await screen.evaluate(`document.querySelectorAll('details').forEach((fold) => (fold.open = true))`);
  await screen.waitForText('Saved answers and changes');
  await screen.chooseFile(file);
  await screen.tap('button', 'Restore progress');
  await screen.waitForText(new RegExp(`Saved answers and changes\\s*${eventCount}\\b`));
}

export async function saveBackup(screen: ScreenDriver): Promise<void> {
  // The button ignores taps until a restore has finished, which is a little after its events have been counted.
  await expect.poll(() => screen.isDisabled('Save a backup')).toBe(false);
  await screen.tap('button', 'Save a backup');
}

export const applyUpdate = (screen: ScreenDriver): Promise<void> => screen.tap('button', 'Update now');

/** Whether the service worker controls the page, which means that the whole app is cached on the device. */
export const isInstalled = (screen: ScreenDriver) =>
  screen.evaluate<boolean>(`navigator.serviceWorker.ready.then(() => navigator.serviceWorker.controller !== null)`);
