/**
 * A randomised test in which three devices study, write notes and sync in an order chosen by a seed. Each sync pauses
 * before and after its steps, so anything can happen in between: another device's sync, an error, a lost response, or
 * its process being killed.
 */
import { expect } from 'vitest';
import { type Random, createRandom } from '#base/random.ts';
import { failed } from '#base/result.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { getFieldText } from '#study/progress/writing/writing.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { allSubjectKinds } from '#device/storage/rows/subject-kinds.ts';
import type { RemoteError } from '#optional/sync/worker/remote.ts';
import type { SyncDependencies } from '#optional/sync/worker/sync-types.ts';
import { sync } from '#optional/sync/worker/sync.ts';
import { buildGradeEvent } from '#tests/support/histories.ts';
import { resetIndexedDb, unwrapValue } from '#tests/support/stores.ts';
import { type MemoryRemote, createMemoryRemote } from './memory-remote.ts';
import { MORNING_MS, type SyncingDevice, createSyncingDevice } from './syncing-device.ts';

const STEP_COUNT = 160;
const HOUR_MS = 3_600_000;
const NOTE_KEYS = ['first', 'second'];

const remoteErrors: readonly RemoteError[] = [
  { kind: 'unreachable' },
  { kind: 'busy', status: 500 },
  { kind: 'rate-limit', waitMs: 60_000 },
  { kind: 'no-cors' },
];

interface World {
  readonly random: Random;
  readonly remote: MemoryRemote;
  /** Writes that a device has given up on, but that may still reach the remote. */
  readonly delayedWrites: (() => Promise<unknown>)[];
  /**
   * For each note, the texts that were typed and haven't been overwritten by a later edit. All of them must survive.
   */
  readonly survivingNoteTexts: Map<string, Set<string>>;
  readonly appendedEventIds: Set<string>;
  /** The number of times each kind of fault has been injected. */
  readonly counts: Record<string, number>;
}

const pickRandom = <Value>(random: Random, values: readonly Value[]): Value =>
  values[Math.floor(random() * values.length)] as Value;

/** Decides at random whether to inject a fault, and counts it if so. */
function shouldInjectFault({ random, counts }: World, faultName: string, probability: number): boolean {
  const isInjected = random() < probability;
  if (isInjected) counts[faultName] = (counts[faultName] ?? 0) + 1;
  return isInjected;
}

/**
 * Prepares a sync, and returns a function that runs it up to its next pause. That function resolves with true if the
 * sync has more to do.
 */
function startSync(world: World, { dependencies }: SyncingDevice): () => Promise<boolean> {
  const { random, remote, delayedWrites } = world;
  let onStepEnd = (_hasMore: boolean): void => {};
  let onError = (_error: unknown): void => {};
  let resume = (): void =>
    void sync(pausingDependencies, { isThorough: random() < 0.1, nowMs: 0 }).then(
      () => onStepEnd(false),
      (error: unknown) => onError(error),
    );
  const pause = () =>
    new Promise<void>((resolve) => {
      resume = resolve;
      onStepEnd(true);
    });
  const withPauses =
    <Args extends unknown[], Value>(operation: (...args: Args) => Promise<Value>) =>
    async (...args: Args): Promise<Value> => {
      await pause();
      const value = await operation(...args);
      await pause();
      return value;
    };
  const failWithRandomError = async () => failed(pickRandom(random, remoteErrors));
  const pausingDependencies: SyncDependencies = {
    ...dependencies,
    log: { ...dependencies.log, merge: withPauses(dependencies.log.merge), find: withPauses(dependencies.log.find) },
    remote: {
      list: withPauses(() => (shouldInjectFault(world, 'error', 0.1) ? failWithRandomError() : remote.list())),
      read: (file) => (shouldInjectFault(world, 'error', 0.1) ? failWithRandomError() : remote.read(file)),
      write: withPauses(async (...args) => {
        if (shouldInjectFault(world, 'delayed write', 0.15)) delayedWrites.push(() => remote.write(...args));
        else if (shouldInjectFault(world, 'lost answer', 0.2)) await remote.write(...args);
        else return remote.write(...args);
        return failWithRandomError();
      }),
    },
  };
  return () =>
    new Promise((resolve, reject) => {
      [onStepEnd, onError] = [resolve, reject];
      resume();
    });
}

/** Grades a card or edits a note. Some notes are long enough to fill a sync file. */
async function study(world: World, { store, events }: SyncingDevice, step: number): Promise<void> {
  const { random, survivingNoteTexts, appendedEventIds } = world;
  const clockErrorHours = shouldInjectFault(world, 'wrong clock', 0.1)
    ? pickRandom(random, [-9000, -30, -1, 20, 50, 9000])
    : 0;
  const timeMs = MORNING_MS + (step + clockErrorHours) * HOUR_MS;
  let bodies: readonly EventBody[];
  if (random() < 0.6) {
    bodies = [
      buildGradeEvent(
        await events(),
        pickRandom(random, ['a', 'b', 'c', 'd']),
        pickRandom(random, ['again', 'good'] as const),
        timeMs,
      ),
    ];
  } else {
    const key = pickRandom(random, NOTE_KEYS);
    const text = `Typed in step ${step}${random() < 0.15 ? '.'.repeat(70_000) : ''}`;
    const row = await unwrapValue(store.row('note', key));
    survivingNoteTexts.get(key)?.delete(getFieldText(row, 'text'));
    survivingNoteTexts.get(key)?.add(text);
    bodies = buildTextsWrittenEvents('note', [buildWritingEdit(key, row, { text })], `version${step}`);
  }
  for (const { id } of await unwrapValue(store.append(bodies, { at: timeMs, offset: 0 }))) appendedEventIds.add(id);
}

/** May deliver a delayed write, and may then empty the remote, or delete or truncate one of its files. */
async function injectRemoteFaults(world: World): Promise<void> {
  const { random, remote, delayedWrites } = world;
  if (random() < 0.5) await delayedWrites.splice(Math.floor(random() * delayedWrites.length), 1)[0]?.();
  if (remote.files.size === 0) return;
  const [name, { content }] = pickRandom(random, [...remote.files]);
  if (shouldInjectFault(world, 'emptied storage', 0.04)) remote.files.clear();
  else if (shouldInjectFault(world, 'deleted file', 0.08)) remote.files.delete(name);
  else if (shouldInjectFault(world, 'damaged file', 0.08)) remote.put(name, content.slice(0, -1));
}

/**
 * Runs one schedule, and throws unless every device ends up with every event and every note text. Adds the injected
 * faults to `counts`.
 */
export async function runRandomSyncSchedule(seed: number, counts: Record<string, number>): Promise<void> {
  resetIndexedDb();
  const random = createRandom(seed);
  const remote = createMemoryRemote(seed % 2 === 0 ? 'repository' : 'bucket');
  const survivingNoteTexts = new Map(NOTE_KEYS.map((key) => [key, new Set<string>()]));
  const world: World = { random, remote, delayedWrites: [], survivingNoteTexts, appendedEventIds: new Set(), counts };
  const devices = [
    await createSyncingDevice(remote),
    await createSyncingDevice(remote),
    await createSyncingDevice(remote),
  ];
  const runningSyncs = new Map<SyncingDevice, () => Promise<boolean>>();
  for (let step = 0; step < STEP_COUNT; step++) {
    const device = pickRandom(random, devices);
    const roll = random();
    if (roll < 0.15) await study(world, device, step);
    else if (roll < 0.22) await injectRemoteFaults(world);
    else if (runningSyncs.has(device) && shouldInjectFault(world, 'kill', 0.05)) runningSyncs.delete(device);
    else {
      const advanceSync = runningSyncs.get(device) ?? startSync(world, device);
      if (await advanceSync()) runningSyncs.set(device, advanceSync);
      else runningSyncs.delete(device);
    }
  }

  // Abandon the syncs that are still running, as if they were killed. Then each device syncs twice without faults.
  for (const device of devices) await unwrapValue(device.sync());
  for (const device of devices) expect(await unwrapValue(device.sync())).toMatchObject({ sent: 0, troubles: [] });
  const newDevice = await createSyncingDevice(remote);
  await unwrapValue(newDevice.sync());
  const log = await newDevice.events();
  expect(new Set(log.filter(({ kind }) => kind !== 'clockCorrected').map(({ id }) => id))).toEqual(
    world.appendedEventIds,
  );
  const toSortedJson = (rows: readonly unknown[]) => rows.map((row) => JSON.stringify(row)).sort();
  const expectedRows = toSortedJson([...replayLog(log, fsrs).values()]);
  for (const { events, store } of devices) {
    expect(await events()).toEqual(log);
    expect(
      toSortedJson((await Promise.all([...allSubjectKinds].map((kind) => unwrapValue(store.rows(kind))))).flat()),
    ).toEqual(expectedRows);
    for (const [key, texts] of survivingNoteTexts) {
      const versions = (await unwrapValue(store.row('note', key)))?.versions ?? [];
      expect(versions.map(({ text }) => text)).toEqual(expect.arrayContaining([...texts]));
    }
  }
}
