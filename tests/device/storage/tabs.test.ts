import { beforeEach, expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { allSubjectKinds } from '#device/storage/subject-kinds.ts';
import { buildGradeEvent } from '#tests/support/histories.ts';
import { resetIndexedDb, openTestStore, fakeTabChannels, unwrapValue } from '#tests/support/stores.ts';

const at = Date.UTC(2026, 2, 1, 12);
const keep = (concept: string): EventBody => ({ kind: 'conceptKept', concept });

beforeEach(resetIndexedDb);

/** Deletes the database, as the browser does when it needs space or when somebody clears the data of the site. */
const deleteDatabase = (name: string) =>
  new Promise((resolve) => indexedDB.deleteDatabase(name).addEventListener('success', resolve));

test('when one tab appends something, the other tab is told and can read it', async () => {
  const channel = fakeTabChannels();
  const one = openTestStore({ channel: channel() });
  const other = openTestStore({ channel: channel() });
  const heard: string[][] = [];
  other.subscribe((kinds) => heard.push([...kinds]));
  await unwrapValue(one.append([keep('lease')], { at, offset: 0 }));
  expect(heard).toEqual([['concept']]);
  expect(await unwrapValue(other.row('concept', 'lease'))).toEqual({
    concept: 'lease',
    isKept: true,
    added: expect.anything(),
  });
});

test('two tabs count as one device, and never use the same seq or the same tick twice', async () => {
  const tabs = [openTestStore(), openTestStore()] as const;
  const recorded = Array.from({ length: 20 }, (_, index) => {
    const tab = tabs[index % 2] ?? tabs[0];
    return unwrapValue(tab.append([keep(`concept-${index}`)], { at, offset: 0 }));
  });
  const events = (await Promise.all(recorded)).flat();
  expect(new Set(events.map(({ device }) => device)).size).toBe(1);
  expect(new Set(events.map(({ seq }) => seq)).size).toBe(20);
  expect(new Set(events.map(({ tick }) => tick)).size).toBe(20);
});

test('if two tabs grade a card at once, both grades count, and the second due day builds on the first grade', async () => {
  const tabs = [openTestStore(), openTestStore()] as const;
  const body = buildGradeEvent([], 'lease', 'good', at);
  await Promise.all(
    tabs.map((tab) => unwrapValue(tab.append([{ ...body, dueDay: body.dueDay + 100 }], { at, offset: 0 }))),
  );
  const row = await unwrapValue(tabs[0].row('card', 'lease'));
  expect(row).toEqual(replayLog(await unwrapValue(tabs[1].events()), fsrs).get('card:lease'));
  expect(row?.reps).toBe(2);
  expect(row?.dueDay).toBeLessThan(body.dueDay + 100);
});

test('if the storage is emptied while screens are open, they are told to read everything again', async () => {
  const heard: string[][] = [];
  const store = openTestStore();
  store.subscribe((kinds) => heard.push([...kinds]));
  await unwrapValue(store.append([keep('lease')], { at, offset: 0 }));
  await deleteDatabase('progress');
  expect(await unwrapValue(store.row('concept', 'lease'))).toBeUndefined();
  expect(heard).toEqual([['concept'], [...allSubjectKinds]]);
});

test('messages on the channel that do not come from a store are ignored', async () => {
  const newChannel = fakeTabChannels();
  const ours = newChannel();
  const theirs = newChannel();
  const heard: unknown[] = [];
  openTestStore({ channel: ours }).subscribe((kinds) => heard.push(kinds));
  theirs.postMessage('hello');
  expect(heard).toEqual([]);
});
