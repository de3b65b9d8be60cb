import type { Page } from '@playwright/test';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { serialiseBackup } from '#device/storage/backup/backup-text.ts';
import type { ScriptedLearner } from '#tests/support/scripted-learner.ts';
import { waitForAppStart, waitForSnapshot } from '#tests/support/browser.ts';
import { refuseSharing } from '#tests/e2e/support/sharing.ts';
import { noExtraStudy, clickButton, type ScreenshotScene } from './scene.ts';

async function openSnapshotList(page: Page): Promise<void> {
  await waitForSnapshot(page);
  await page.reload();
  await waitForAppStart(page);
  await page.getByText('Earlier copies on this device').click();
}

/** Deletes the database, as a browser does when it clears a site's data, but keeps the snapshots of the log. */
async function deleteDatabase(page: Page): Promise<void> {
  await waitForSnapshot(page);
  await page.evaluate(() => void indexedDB.deleteDatabase('quorum'));
}

/** Chooses a backup that only has a header, because that's all the app reads before it asks for confirmation. */
async function chooseHeaderOnlyBackup(page: Page): Promise<void> {
  const header = { format: 'quorum-backup', version: 1, exportedAt: '2026-03-17T20:04:00.000Z', events: 0 };
  const file = { name: 'quorum.txt', mimeType: 'text/plain', buffer: Buffer.from(JSON.stringify(header)) };
  await page.locator('input[type=file]').setInputFiles(file);
}

async function chooseOtherCourseBackup(page: Page): Promise<void> {
  const head = { id: 'moon-1-n', device: 'moon', seq: 1, at: 1e12, offset: 0, tick: 1e12 };
  const sectionReadEvent = { ...head, kind: 'sectionRead', section: 'changing-shape', module: '1.1' };
  const buffer = Buffer.from(
    serialiseBackup([sectionReadEvent], 'moon', Date.UTC(2026, 2, 17, 20), { id: 'moon', title: 'The Moon' }),
  );
  await page.locator('input[type=file]').setInputFiles({ name: 'moon.jsonl', mimeType: 'text/plain', buffer });
}

/** Writes conflicting answers from two devices to the same design review question. */
async function writeTwoVersions(learner: ScriptedLearner): Promise<void> {
  const answers = { phone: 'We retry three times.', laptop: 'We retry with the same idempotency key.' };
  for (const [device, answer] of Object.entries(answers)) {
    const edit = buildWritingEdit('lockers', undefined, {
      system: 'Parcel lockers',
      'what-if-this-call-fails': answer,
    });
    for (const body of buildTextsWrittenEvents('designReview', [edit], device)) await learner.append(body);
  }
}

export const backupScenes: readonly ScreenshotScene[] = [
  {
    name: 'settings-save-or-send',
    path: 'you/settings/#backup',
    study: noExtraStudy,
    act: async (page) => {
      await page.evaluate(refuseSharing);
      await clickButton(page, 'Save a backup');
    },
    readyText: 'Send to another device',
  },
  {
    name: 'settings-bring-in',
    path: 'you/settings/#backup',
    study: noExtraStudy,
    act: chooseHeaderOnlyBackup,
    readyText: 'Restore this backup?',
  },
  {
    name: 'other-course-backup',
    path: 'you/settings/#backup',
    act: chooseOtherCourseBackup,
    readyText: 'This backup is from the course',
  },
  { name: 'you-versions', path: 'you/', study: writeTwoVersions, readyText: 'Which version do you want to keep?' },
  {
    name: 'settings-copies',
    path: 'you/settings/#backup',
    study: noExtraStudy,
    act: openSnapshotList,
    readyText: 'Routine copy',
  },
  { name: 'today-emptied', path: '', study: noExtraStudy, act: deleteDatabase, readyText: 'Quorum still has a copy' },
  {
    name: 'review-emptied',
    path: 'review/',
    study: noExtraStudy,
    act: deleteDatabase,
    readyText: 'Quorum still has a copy',
  },
];
