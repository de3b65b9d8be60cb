import { signal } from '@preact/signals';
import { beforeEach, expect, test } from 'vitest';
import { readFirstPaint, saveFirstPaint } from '#device/services/browser/first-paint.ts';
import { createLogLossDetector } from '#device/services/backup/log-loss-detector.ts';
import type { StoreSummary } from '#device/storage/progress-store.ts';

beforeEach(() => localStorage.clear());

const oldLog = { device: 'old', events: 127 };
const freshLog = { device: 'fresh', events: 0 };

/** Simulates opening a page that finds `log` in the database. Without `log`, the database hasn't been read yet. */
function openPage(log?: StoreSummary) {
  const wasStorageWiped = signal(false);
  const detector = createLogLossDetector(wasStorageWiped, readFirstPaint().isReturning === true);
  if (log) detector.compareLog(log);
  return { ...detector, wasStorageWiped };
}

test('if the log is still there, the storage does not count as emptied', () => {
  expect(openPage(oldLog).wasStorageWiped.value).toBe(false);
  expect(openPage({ ...oldLog, events: 128 }).wasStorageWiped.value).toBe(false);
});

test('a database that is emptied while the app is open is detected at once, and still is after new answers', () => {
  const detector = openPage(oldLog);
  detector.compareLog(freshLog);
  expect(detector.wasStorageWiped.value).toBe(true);
  expect(openPage({ ...freshLog, events: 3 }).wasStorageWiped.value).toBe(true);
});

test('a learner who has accepted the new log is not warned again', () => {
  openPage(oldLog);
  openPage(freshLog).acceptLog();
  expect(openPage(freshLog).wasStorageWiped.value).toBe(false);
  // The new log is now the expected one, so finding the old log counts as a loss.
  expect(openPage(oldLog).wasStorageWiped.value).toBe(true);
});

test('if a merge gives the log a new device ID, the storage does not count as emptied', () => {
  openPage(oldLog).acceptLog({ device: 'renamed', events: 128 });
  expect(openPage({ device: 'renamed', events: 128 }).wasStorageWiped.value).toBe(false);
});

test('if the learner deletes everything, there is no warning', async () => {
  const detector = openPage(oldLog);
  await detector.forgetLog();
  saveFirstPaint({ isReturning: false });
  expect(openPage(freshLog).wasStorageWiped.value).toBe(false);
});

test('a first visit gets no warning, even if its first answer comes before the database is read', () => {
  const detector = openPage();
  saveFirstPaint({ isReturning: true });
  detector.compareLog(freshLog);
  expect(detector.wasStorageWiped.value).toBe(false);
});

test('a database that is emptied during the first visit is detected if the learner has already studied', () => {
  const detector = openPage(freshLog);
  saveFirstPaint({ isReturning: true });
  detector.compareLog({ device: 'another', events: 0 });
  expect(detector.wasStorageWiped.value).toBe(true);
});

test('a returning learner is warned about an empty log, even if its device ID was never saved', () => {
  saveFirstPaint({ isReturning: true });
  expect(openPage(freshLog).wasStorageWiped.value).toBe(true);
});
