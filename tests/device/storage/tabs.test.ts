import { beforeEach, expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { allSubjectKinds } from '#device/storage/rows/subject-kinds.ts';
import { buildGradeEvent } from '#tests/support/histories.ts';
import { resetIndexedDb, openTestStore, fakeTabChannels, unwrapValue } from '#tests/support/stores.ts';

const NOON_MS = Date.UTC(2026, 2, 1, 12);
const buildKeptEvent = (concept: string): EventBody => ({ kind: 'conceptKept', concept });

beforeEach(resetIndexedDb);

/** Deletes the database, as the browser does when it needs space or when the learner clears the site's data. */
const deleteDatabase = (name: string) =>
  new Promise((resolve) => indexedDB.deleteDatabase(name).addEventListener('success', resolve));

test('when one tab appends an event, the other tab is notified and can read it', async () => {
  const newChannel = fakeTabChannels();
  const firstTab = openTestStore({ channel: newChannel() });
  const secondTab = openTestStore({ channel: newChannel() });
  const notifications: string[][] = [];
  secondTab.subscribe((kinds) => notifications.push([...kinds]));
  await unwrapValue(firstTab.append([buildKeptEvent('lease')], { at: NOON_MS, offset: 0 }));
  expect(notifications).toEqual([['concept']]);
  expect(await unwrapValue(secondTab.row('concept', 'lease'))).toEqual({
    concept: 'lease',
    isKept: true,
    added: expect.anything(),
  });
});

test('two tabs count as one device, and never use the same seq or the same tick twice', async () => {
  const tabs = [openTestStore(), openTestStore()] as const;
  const pendingAppends = Array.from({ length: 20 }, (_, index) => {
    const tab = tabs[index % 2] ?? tabs[0];
    return unwrapValue(tab.append([buildKeptEvent(`concept-${index}`)], { at: NOON_MS, offset: 0 }));
  });
  const events = (await Promise.all(pendingAppends)).flat();
  expect(new Set(events.map(({ device }) => device)).size).toBe(1);
  expect(new Set(events.map(({ seq }) => seq)).size).toBe(20);
  expect(new Set(events.map(({ tick }) => tick)).size).toBe(20);
  expect(await unwrapValue(tabs[0].summary())).toMatchObject({ events: 20 });
});

test('if two tabs grade a card at once, both grades count, and the second due day builds on the first grade', async () => {
  const tabs = [openTestStore(), openTestStore()] as const;
  const body = buildGradeEvent([], 'lease', 'good', NOON_MS);
  // Both grades carry a due day that's 100 days too late, to show whether the second one's is recomputed.
  await Promise.all(
    tabs.map((tab) => unwrapValue(tab.append([{ ...body, dueDay: body.dueDay + 100 }], { at: NOON_MS, offset: 0 }))),
  );
  const row = await unwrapValue(tabs[0].row('card', 'lease'));
  expect(row).toEqual(replayLog(await unwrapValue(tabs[1].events()), fsrs).get('card:lease'));
  expect(row?.reps).toBe(2);
  expect(row?.dueDay).toBeLessThan(body.dueDay + 100);
});

test('if the storage is emptied while screens are open, they are notified to read everything again', async () => {
  const notifications: string[][] = [];
  const store = openTestStore();
  store.subscribe((kinds) => notifications.push([...kinds]));
  await unwrapValue(store.append([buildKeptEvent('lease')], { at: NOON_MS, offset: 0 }));
  await deleteDatabase('progress');
  expect(await unwrapValue(store.row('concept', 'lease'))).toBeUndefined();
  expect(notifications).toEqual([['concept'], [...allSubjectKinds]]);
});

test('messages on the channel that do not come from a store are ignored', async () => {
  const newChannel = fakeTabChannels();
  const storeChannel = newChannel();
  const foreignChannel = newChannel();
  const notifications: unknown[] = [];
  openTestStore({ channel: storeChannel }).subscribe((kinds) => notifications.push(kinds));
  foreignChannel.postMessage('hello');
  expect(notifications).toEqual([]);
});
