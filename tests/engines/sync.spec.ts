/** Tests in every engine that progress syncs between two devices in both directions, through the fake GitHub. */
import { expect } from '@playwright/test';
import { encodeSyncCode, generateSyncKey } from '#optional/sync/services/sync-code.ts';
import { startFakeGitHub } from '#tests/optional/sync/support/fake-github.ts';
import { test } from './engine-test.ts';
import { readStoredLog } from './learner.ts';
import type { ScreenDriver } from './screen-driver.ts';

async function joinSync(screen: ScreenDriver, url: string, code: string): Promise<void> {
  await screen.open(`${url}you/sync/`);
  await screen.waitFor('button', 'Join');
  await screen.evaluate(
    `Object.assign(document.querySelector('textarea'), { value: '${code}' }).dispatchEvent(new Event('input'))`,
  );
  await screen.waitForText('Your progress will be synced with');
  await screen.tap('button', 'Join');
}

async function chooseSetting(screen: ScreenDriver, url: string, name: string): Promise<void> {
  await screen.open(`${url}you/settings/`);
  // This text appears once the log has been read.
  await expect.poll(() => screen.evaluate<string>('document.body.textContent')).toContain('Saved answers and changes');
  const initialEventCount = (await readStoredLog(screen)).length;
  await screen.tap('radio', name);
  await expect.poll(() => readStoredLog(screen)).toHaveLength(initialEventCount + 1);
}

test('two devices exchange their progress through a repository', async ({ site, newDevice }) => {
  const github = await startFakeGitHub();
  try {
    const code = encodeSyncCode({ access: (await github.newStorage()).access, key: generateSyncKey() });
    const { screen: laptop } = await newDevice();
    const { screen: phone } = await newDevice();
    await chooseSetting(laptop, site.url, 'Dark');
    await chooseSetting(phone, site.url, 'Light');
    await joinSync(laptop, site.url, code);
    await laptop.waitForText('Sent 1 answer or change.');
    await joinSync(phone, site.url, code);
    await phone.waitForText('Received 1 answer or change, and sent 1.');
    await laptop.open(site.url);
    await expect.poll(() => readStoredLog(laptop)).toHaveLength(2);
    expect(await readStoredLog(laptop)).toEqual(await readStoredLog(phone));
  } finally {
    await github.stop();
  }
});
