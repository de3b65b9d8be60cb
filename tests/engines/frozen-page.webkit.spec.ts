/**
 * If the learner leaves a page in the middle of a write, the frozen page mustn't block the next page's access to the
 * database.
 */
import { expect } from '@playwright/test';
import { test } from './engine-test.ts';
import { readStoredLog } from './learner.ts';
import type { ScreenDriver } from './screen-driver.ts';

/** Runs in the page. Keeps the transaction of the app's next `add` or `clear` open, as a slow disk would. */
function stallNextWrite(method: 'add' | 'clear'): void {
  const originalMethod = IDBObjectStore.prototype[method];
  Reflect.set(IDBObjectStore.prototype, method, function (this: IDBObjectStore, ...args: unknown[]) {
    Reflect.set(IDBObjectStore.prototype, method, originalMethod);
    const keepBusy = (): void => this.count().addEventListener('success', keepBusy);
    keepBusy();
    Reflect.set(window, 'isWriting', true);
    return Reflect.apply(originalMethod, this, args);
  });
}

test('leaving a page during a write doesn’t block other pages, and the page can still save after Back', async ({
  site,
  newDevice,
}) => {
  const { screen } = await newDevice();
  const readSavedThemes = async () =>
    (await readStoredLog(screen)).flatMap((event) =>
      event.kind === 'settingChanged' && 'value' in event ? [event.value] : [],
    );
  await screen.open(`${site.url}you/settings/`);
  await screen.evaluate(`(${stallNextWrite.toString()})('add')`);
  await screen.tap('radio', 'Dark');
  await expect.poll(() => screen.evaluate('window.isWriting')).toBe(true);

  await screen.open(`${site.url}puzzles/the-stand-in/`);
  await screen.waitFor('button', 'Story');
  expect(await readSavedThemes()).toEqual(['dark']);

  await screen.back();
  await screen.tap('radio', 'Light');
  await expect.poll(readSavedThemes).toEqual(['dark', 'light']);
});

const readEventKinds = async (screen: ScreenDriver) => (await readStoredLog(screen)).map(({ kind }) => kind);

test('Back doesn’t repeat an interrupted deletion', async ({ site, newDevice }) => {
  const { screen } = await newDevice();
  await screen.open(`${site.url}you/settings/`);
  await screen.tap('radio', 'Dark');
  await expect.poll(() => readEventKinds(screen)).toHaveLength(1);
  await screen.evaluate(`(${stallNextWrite.toString()})('clear')`);
  await screen.tap('button', 'Delete everything…');
  await screen.tap('button', 'Delete everything');
  await expect.poll(() => screen.evaluate('window.isWriting')).toBe(true);

  await screen.open(`${site.url}you/settings/?again`);
  await screen.tap('radio', 'Light');
  await expect.poll(() => readEventKinds(screen)).toHaveLength(2);
  await screen.back();
  // Retry, because `evaluate` throws while the page is changing.
  await expect(async () => expect(await screen.evaluate('location.search')).toBe('')).toPass();
  // The second page has called the deletion off, so a page that was frozen restarts instead of carrying on.
  await expect(async () => expect(await screen.evaluate('window.isWriting === true')).toBe(false)).toPass();
  expect(await readEventKinds(screen)).toHaveLength(2);
});

test('text typed just before leaving the page is saved after Back', async ({ site, newDevice }) => {
  const { screen } = await newDevice();
  await screen.open(`${site.url}questions/review/`);
  await expect.poll(() => screen.evaluate(`document.querySelector('main input') !== null`)).toBe(true);
  await screen.evaluate(
    `document.querySelector('main input').focus(), document.execCommand('insertText', false, 'Checkout')`,
  );
  await screen.openFile(`${site.url}version.json`);
  await screen.back();
  await screen.waitFor('heading', 'Design review');
  await expect.poll(() => readEventKinds(screen)).toEqual(['textsWritten']);
  expect(await screen.text()).not.toContain('Couldn’t save');
});
