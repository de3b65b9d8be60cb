import type { Page } from '@playwright/test';
import { encodeSyncCode } from '#optional/sync/services/sync-code.ts';
import type { SyncStatus } from '#optional/sync/services/sync-service.ts';
import { waitForAppStart } from '#tests/support/browser.ts';
import { noExtraStudy, clickButton, type ScreenshotScene } from './scene.ts';
import { sceneTime } from './studied-weeks.ts';

const syncCode = encodeSyncCode({
  access: { kind: 'gitea', api: 'http://localhost/api/v1', repository: 'you/quorum-progress', token: '0'.repeat(40) },
  key: btoa('k'.repeat(32)),
});

/**
 * After a token has been rejected twice, the app sends no requests for a day, so these scenes don't need a real remote.
 */
const expiredTokenStatus: SyncStatus = {
  worked: { at: sceneTime.at - 40_000_000, build: '', received: 0, sent: 24, stored: 0, troubles: [] },
  failed: { at: sceneTime.at, problem: { kind: 'bad-token' }, isRepeated: true },
};

async function enableSync(page: Page): Promise<void> {
  const storedValues = { 'quorum.sync-code': syncCode, 'quorum.sync-status': JSON.stringify(expiredTokenStatus) };
  await page.evaluate((values) => void Object.assign(localStorage, values), storedValues);
  await page.reload();
  await waitForAppStart(page);
}

export const syncScenes: readonly ScreenshotScene[] = [
  { name: 'sync', path: 'you/sync/', readyText: 'Create a fine-grained token' },
  {
    name: 'sync-bucket',
    path: 'you/sync/',
    act: async (page) => {
      await page.getByRole('radio', { name: 'S3-compatible bucket' }).check();
      await page.getByLabel('Bucket URL').fill('http://storage.example/my-bucket');
      await clickButton(page, 'Test and enable');
    },
    readyText: /^Quorum syncs only over HTTPS/,
  },
  { name: 'sync-expired', path: 'you/sync/', study: noExtraStudy, act: enableSync, readyText: /rejected the token/ },
  {
    name: 'sync-code',
    path: 'you/sync/',
    study: noExtraStudy,
    act: async (page) => {
      await enableSync(page);
      await clickButton(page, 'Show code');
    },
    readyText: /^Scan it in Quorum/,
  },
  { name: 'sync-today', path: '', study: noExtraStudy, act: enableSync, readyText: /needs a new token$/ },
];
