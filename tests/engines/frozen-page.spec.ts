/** A page that is left in the middle of its work must not keep the database from the next one. */
import { expect } from '@playwright/test';
import { test } from './engine-test.ts';
import { readStoredLog } from './learner.ts';
import type { ScreenDriver } from './screen-driver.ts';

/** Keeps the app's next write of this kind from ending, as a slow disk would. It runs in the page. */
function prolongNext(method: 'add' | 'clear'): void {
  const original = IDBObjectStore.prototype[method];
  Reflect.set(IDBObjectStore.prototype, method, function (this: IDBObjectStore, ...given: unknown[]) {
    Reflect.set(IDBObjectStore.prototype, method, original);
    const keepBusy = (): void => this.count().addEventListener('success', keepBusy);
    keepBusy();
    Reflect.set(window, 'isWriting', true);
    return Reflect.apply(original, this, given);
  });
}

test(
  'a page that is left during a write blocks no other page, and goes on saving after Back',
  { tag: '@submission' },
  async ({ site, newDevice }) => {
    const { screen } = await newDevice();
    const themes = async () =>
      (await readStoredLog(screen)).flatMap((event) =>
        event.kind === 'settingChanged' && 'value' in event ? [event.value] : [],
      );
    await screen.open(`${site.url}you/settings/`);
    await screen.evaluate(`(${prolongNext.toString()})('add')`);
    await screen.tap('radio', 'Dark');
    await expect.poll(() => screen.evaluate('window.isWriting')).toBe(true);

    await screen.open(`${site.url}puzzles/the-stand-in/`);
    await screen.waitFor('button', 'Story');
    expect(await themes()).toEqual(['dark']);

    await screen.back();
    await screen.tap('radio', 'Light');
    await expect.poll(themes).toEqual(['dark', 'light']);
  },
);

const kindsIn = async (screen: ScreenDriver) => (await readStoredLog(screen)).map(({ kind }) => kind);

test('Back does not repeat a deletion that was interrupted', { tag: '@submission' }, async ({ site, newDevice }) => {
  const { screen } = await newDevice();
  await screen.open(`${site.url}you/settings/`);
  await screen.tap('radio', 'Dark');
  await expect.poll(() => kindsIn(screen)).toHaveLength(1);
  await screen.evaluate(`(${prolongNext.toString()})('clear')`);
  await screen.tap('button', 'Delete everything…');
  await screen.tap('button', 'Delete everything');
  await expect.poll(() => screen.evaluate('window.isWriting')).toBe(true);

  await screen.open(`${site.url}you/settings/?again`);
  await screen.tap('radio', 'Light');
  await expect.poll(() => kindsIn(screen)).toHaveLength(2);
  await screen.back();
  // A browser that doesn't freeze the page loads it again, and then there is nothing to report.
  await expect.poll(() => screen.evaluate('location.search')).toBe('');
  if (await screen.evaluate('window.isWriting')) await screen.waitForText('The deletion was interrupted');
  expect(await kindsIn(screen)).toHaveLength(2);
});

test(
  'text that is typed just before the page is left is saved after Back',
  { tag: '@submission' },
  async ({ site, newDevice }) => {
    const { screen } = await newDevice();
    await screen.open(`${site.url}questions/review/`);
    await expect.poll(() => screen.evaluate(`document.querySelector('main input') !== null`)).toBe(true);
    await screen.evaluate(
      `document.querySelector('main input').focus(), document.execCommand('insertText', false, 'Checkout')`,
    );
    await screen.openFile(`${site.url}version.json`);
    await screen.back();
    await screen.waitFor('heading', 'Design review');
    await expect.poll(() => kindsIn(screen)).toEqual(['textsWritten']);
    expect(await screen.text()).not.toContain('Couldn’t save');
  },
);
