/**
 * Does what learners do in the app. All words from the screen are in this file, so a new wording needs only one change.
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

/** Answers the question of the first visit, and watches the run to its end. */
export async function answerFirstQuestion(screen: ScreenDriver): Promise<void> {
  await screen.waitFor('heading', 'Today');
  await tryFirstAnswer(screen);
  await playToTheEnd(screen);
  await screen.waitFor('link', 'Start the first lesson');
}

/** Works through the open section, with the first answer to each question. */
export async function readSection(screen: ScreenDriver): Promise<void> {
  await screen.waitFor('img', /^Step 1 of \d+$/);
  for (let step = 2; !/From memory · 1 of/i.test(await screen.text()); step++) {
    await answerStep(screen);
    await screen.tap('button', 'Next');
    await screen.waitFor('img', new RegExp(`^(Step ${step} of |Wrap-up)`));
  }
  const [, count] = /From memory · 1 of (\d+)/i.exec(await screen.text()) ?? [];
  for (let number = 1; number <= Number(count); number++) {
    await screen.waitForText(new RegExp(`From memory · ${number} of `, 'i'));
    await seeAnswer(screen);
    await screen.tap('button', 'Got it');
  }
  await screen.waitFor('link', /^Next/);
}

async function answerStep(screen: ScreenDriver): Promise<void> {
  // A control of this step may stand where the last tap was, and the app would take a quick tap for a double tap.
  await delay(MIN_READING_MS);
  // A step with moves gets new buttons together with its board.
  await expect
    .poll(() =>
      screen.evaluate<boolean>(
        `!document.querySelector('[data-step=move]') || !!document.querySelector('[data-board]')`,
      ),
    )
    .toBe(true);
  if (await screen.has('button', 'Show answer')) await tryFirstAnswer(screen);
}

/** Gives the first answer on offer, if a tap can give one, and has the right one shown if the question stays open. */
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

/** Shows the answer and waits, because the app ignores a grade that comes so soon that it could be a double tap. */
async function seeAnswer(screen: ScreenDriver): Promise<void> {
  await screen.tap('button', 'Show answer');
  await delay(MIN_READING_MS);
}

/** Steps through the run to its end. */
async function playToTheEnd(screen: ScreenDriver): Promise<void> {
  while (!(await screen.isDisabled('Next step'))) await screen.tap('button', 'Next step');
}

/** Grades the first card of the review, and waits until the counter shows that the grade is saved. */
export async function gradeCard(screen: ScreenDriver): Promise<void> {
  const counter = () => screen.evaluate<string>(`document.querySelector('main header p')?.textContent ?? ''`);
  await seeAnswer(screen);
  const before = await counter();
  await screen.tap('button', /^Good/);
  await expect.poll(counter).not.toBe(before);
}

/** Restores a backup into an empty app, and waits until all of it is saved. */
export async function restoreBackup(screen: ScreenDriver, url: string, file: string, entries: number): Promise<void> {
  await screen.open(`${url}you/settings/`);
  await screen.waitForText('Technical details');
  await screen.evaluate(`document.querySelectorAll('details').forEach((fold) => (fold.open = true))`);
  await screen.waitForText('Saved answers and changes');
  await screen.chooseFile(file);
  await screen.tap('button', 'Restore progress');
  await screen.waitForText(new RegExp(`Saved answers and changes\\s*${entries}\\b`));
}

export const saveBackup = (screen: ScreenDriver): Promise<void> => screen.tap('button', 'Save a backup');

export const applyUpdate = (screen: ScreenDriver): Promise<void> => screen.tap('button', 'Update now');
