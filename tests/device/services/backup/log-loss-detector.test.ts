// @vitest-environment happy-dom
import { signal } from '@preact/signals';
import { beforeEach, expect, test } from 'vitest';
import { readFirstPaint, saveFirstPaint } from '#device/services/device/first-paint.ts';
import { createLogLossDetector } from '#device/services/backup/log-loss-detector.ts';
import type { StoreSummary } from '#device/services/study/progress-service.ts';

beforeEach(() => localStorage.clear());

const old = { device: 'old', events: 127 };
const fresh = { device: 'fresh', events: 0 };

/** Opens a page that finds `log` in the database. */
function visit(log?: StoreSummary) {
  const wasEmptied = signal(false);
  const known = createLogLossDetector(wasEmptied, readFirstPaint().isReturning === true);
  if (log) known.compareLog(log);
  return { ...known, wasEmptied };
}

test('if the log is still there, the storage does not count as emptied', () => {
  expect(visit(old).wasEmptied.value).toBe(false);
  expect(visit({ ...old, events: 128 }).wasEmptied.value).toBe(false);
});

test('a database that is emptied while the app is open is noticed at once, and also after new answers', () => {
  const known = visit(old);
  known.compareLog(fresh);
  expect(known.wasEmptied.value).toBe(true);
  expect(visit({ ...fresh, events: 3 }).wasEmptied.value).toBe(true);
});

test('a learner who has accepted the new log is not warned again', () => {
  visit(old);
  visit(fresh).acceptLog();
  expect(visit(fresh).wasEmptied.value).toBe(false);
  expect(visit(old).wasEmptied.value).toBe(true);
});

test('if a merge gives the log another id, the storage does not count as emptied', () => {
  visit(old).acceptLog({ device: 'renamed', events: 128 });
  expect(visit({ device: 'renamed', events: 128 }).wasEmptied.value).toBe(false);
});

test('if the learner deletes everything, there is no warning', () => {
  const known = visit(old);
  known.forgetLog();
  saveFirstPaint({ isReturning: false });
  expect(visit(fresh).wasEmptied.value).toBe(false);
});

test('a first visit gets no warning, even if its first answer comes before the database is read', () => {
  const known = visit();
  saveFirstPaint({ isReturning: true });
  known.compareLog(fresh);
  expect(known.wasEmptied.value).toBe(false);
});

test('a database that is emptied during the first visit is noticed if the learner has already done something', () => {
  const known = visit(fresh);
  saveFirstPaint({ isReturning: true });
  known.compareLog({ device: 'another', events: 0 });
  expect(known.wasEmptied.value).toBe(true);
});

test('a returning learner is warned about an empty log, even if its id was never remembered', () => {
  saveFirstPaint({ isReturning: true });
  expect(visit(fresh).wasEmptied.value).toBe(true);
});
