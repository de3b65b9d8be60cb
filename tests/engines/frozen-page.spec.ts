/** A page that is left in the middle of its work must not keep the database from the next one. */
import { expect } from '@playwright/test';
import { test } from './engine-test.ts';
import { logOf } from './learner.ts';

/** Keeps the app's next write from ending, as a slow disk would. It runs in the page. */
function prolongNextWrite(): void {
  const { add } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.add = function (...given) {
    IDBObjectStore.prototype.add = add;
    const keepBusy = (): void => this.count().addEventListener('success', keepBusy);
    keepBusy();
    Reflect.set(window, 'isWriting', true);
    return add.apply(this, given);
  };
}

test(
  'a page that is left during a write blocks no other page, and goes on saving after Back',
  { tag: '@submission' },
  async ({ site, newDevice }) => {
    const { screen } = await newDevice();
    const themes = async () =>
      (await logOf(screen)).flatMap((event) =>
        event.kind === 'settingChanged' && 'value' in event ? [event.value] : [],
      );
    await screen.open(`${site.url}you/settings/`);
    await screen.evaluate(`(${prolongNextWrite.toString()})()`);
    await screen.tap('radio', 'Dark');
    await expect.poll(() => screen.evaluate('window.isWriting')).toBe(true);

    await screen.open(`${site.url}puzzles/the-stand-in/`);
    await screen.waitFor('button', 'Impossible');
    expect(await themes()).toEqual(['dark']);

    await screen.evaluate('setTimeout(() => history.back())');
    await screen.tap('radio', 'Light');
    await expect.poll(themes).toEqual(['dark', 'light']);
  },
);
