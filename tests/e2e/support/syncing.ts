/** Helpers that use the sync screen as a learner would. */
import { expect, type Page } from '@playwright/test';
import { toAccessFields } from '#optional/sync/services/access-fields.ts';
import type { RemoteAccess } from '#optional/sync/worker/pairing.ts';
import { open } from './app-test.ts';
import { dumpDatabase } from './database.ts';

const storageKindLabels = {
  github: 'GitHub repository',
  gitea: 'Gitea, Forgejo or Codeberg repository',
  s3: 'S3-compatible bucket',
};

/** Fills in and submits the form that sets up sync on the first device. */
export async function submitSyncAccess(page: Page, access: RemoteAccess): Promise<void> {
  const { address } = toAccessFields(access);
  await open(page, 'you/sync/');
  await page.getByRole('radio', { name: storageKindLabels[access.kind] }).check();
  const valuesByLabel =
    access.kind === 's3'
      ? { 'Bucket URL': address, 'Access key ID': access.accessKeyId, 'Secret access key': access.secret }
      : { Repository: address, Token: access.token };
  for (const [label, text] of Object.entries(valuesByLabel)) await page.getByLabel(label, { exact: true }).fill(text);
  await page.getByRole('button', { name: 'Test and enable' }).click();
}

/** The region of the screen that shows the sync status. */
export const syncStatusRegion = (page: Page) => page.getByRole('region', { name: 'Sync is on' });

export async function revealSyncCode(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Show code', exact: true }).click();
  return page.getByRole('dialog').getByRole('textbox', { name: 'Code' }).inputValue();
}

/** Joins with a code, and waits for the first sync. */
export async function joinSync(page: Page, code: string): Promise<void> {
  await open(page, 'you/sync/');
  await page.getByLabel('Or paste the code').fill(code);
  await page.getByRole('button', { name: 'Join', exact: true }).click();
  await expect(syncStatusRegion(page)).toContainText('Synced');
}

/** Taps "Sync now" on the open screen, and waits until that sync has finished. */
export async function syncNow(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: 'Sync now' });
  await expect(button).toBeEnabled();
  await button.click();
  await expect(button).toBeEnabled();
}

/** Syncs one device's log to another, and checks that neither reports a problem with the other's files. */
export async function syncBothDevices(from: Page, to: Page): Promise<void> {
  for (const page of [from, to]) {
    await open(page, 'you/sync/');
    await syncNow(page);
    await expect(syncStatusRegion(page)).toContainText('Synced');
    await expect(syncStatusRegion(page)).not.toContainText(/damaged|newer version|another key|larger than/);
  }
  await expect.poll(async () => (await dumpDatabase(to)).events).toEqual((await dumpDatabase(from)).events);
}

/** Renames the design review that the learner in `studied-weeks.ts` wrote, and waits until the change is saved. */
export async function renameDesignReview(page: Page, newName: string): Promise<void> {
  await open(page, 'questions/review/');
  await page.getByRole('button', { name: /answered/ }).click();
  await page.getByLabel('Which system?').fill(newName);
  await page.getByLabel('Which system?').blur();
  await expect.poll(async () => JSON.stringify((await dumpDatabase(page)).events)).toContain(newName);
}
