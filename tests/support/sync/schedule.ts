/**
 * Lets three devices study, write and sync in an order that a seed decides. A sync stops before and after every step,
 * so that anything can happen in between: another device's sync, an error, a lost answer, or the end of its process.
 */
import { expect } from 'vitest';
import { type Random, createRandom } from '#base/random.ts';
import { failed } from '#base/result.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { getFieldText } from '#study/progress/writing/writing.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { allSubjectKinds } from '#device/storage/subject-kinds.ts';
import type { RemoteError } from '#device/sync/remote.ts';
import type { SyncDependencies } from '#device/sync/sync-types.ts';
import { sync } from '#device/sync/sync.ts';
import { buildGradeEvent } from '../histories.ts';
import { resetIndexedDb, unwrapValue } from '../stores.ts';
import { type MemoryRemote, createMemoryRemote } from './memory-remote.ts';
import { MORNING_MS, type SyncingDevice, createSyncingDevice } from './syncing-device.ts';

const STEPS = 160;
const HOUR_MS = 3_600_000;
const NOTES = ['first', 'second'];

const faults: readonly RemoteError[] = [
  { kind: 'unreachable' },
  { kind: 'busy', status: 500 },
  { kind: 'rate-limit', waitMs: 60_000 },
  { kind: 'no-cors' },
];

interface World {
  readonly random: Random;
  readonly remote: MemoryRemote;
  /** Writes that a device has given up on, and that may still reach the storage. */
  readonly delayed: (() => Promise<unknown>)[];
  /** For each note, the texts that were typed and that nobody has typed over. */
  readonly typed: Map<string, Set<string>>;
  readonly recorded: Set<string>;
  /** How often each kind of misfortune has happened. */
  readonly counts: Record<string, number>;
}

const pick = <Value>(random: Random, values: readonly Value[]): Value =>
  values[Math.floor(random() * values.length)] as Value;

function happens({ random, counts }: World, what: string, chance: number): boolean {
  const does = random() < chance;
  if (does) counts[what] = (counts[what] ?? 0) + 1;
  return does;
}

/** Starts a sync, and returns a function that lets it take one step and says whether it has more to do. */
function startSync(world: World, { parts }: SyncingDevice): () => Promise<boolean> {
  const { random, remote, delayed } = world;
  let onStop = (_hasMore: boolean): void => {};
  let onError = (_error: unknown): void => {};
  let goOn = (): void =>
    void sync(paused, { isThorough: random() < 0.1, nowMs: 0 }).then(
      () => onStop(false),
      (error: unknown) => onError(error),
    );
  const stop = () =>
    new Promise<void>((resolve) => {
      goOn = resolve;
      onStop(true);
    });
  const stepped =
    <Given extends unknown[], Value>(call: (...given: Given) => Promise<Value>) =>
    async (...given: Given): Promise<Value> => {
      await stop();
      const value = await call(...given);
      await stop();
      return value;
    };
  const error = async () => failed(pick(random, faults));
  const paused: SyncDependencies = {
    ...parts,
    log: { ...parts.log, merge: stepped(parts.log.merge), find: stepped(parts.log.find) },
    remote: {
      list: stepped(() => (happens(world, 'error', 0.1) ? error() : remote.list())),
      read: (file) => (happens(world, 'error', 0.1) ? error() : remote.read(file)),
      write: stepped(async (...given) => {
        if (happens(world, 'delayed write', 0.15)) delayed.push(() => remote.write(...given));
        else if (happens(world, 'lost answer', 0.2)) await remote.write(...given);
        else return remote.write(...given);
        return error();
      }),
    },
  };
  return () =>
    new Promise((resolve, reject) => {
      [onStop, onError] = [resolve, reject];
      goOn();
    });
}

/** A grade or a note. Some notes are so long that a file fills up. */
async function study(world: World, { store, events }: SyncingDevice, step: number): Promise<void> {
  const { random, typed, recorded } = world;
  const wrongHours = happens(world, 'wrong clock', 0.1) ? pick(random, [-9000, -30, -1, 20, 50, 9000]) : 0;
  const at = MORNING_MS + (step + wrongHours) * HOUR_MS;
  let bodies: readonly EventBody[];
  if (random() < 0.6) {
    bodies = [
      buildGradeEvent(await events(), pick(random, ['a', 'b', 'c', 'd']), pick(random, ['again', 'good'] as const), at),
    ];
  } else {
    const key = pick(random, NOTES);
    const text = `Typed in step ${step}${random() < 0.15 ? '.'.repeat(70_000) : ''}`;
    const shown = await unwrapValue(store.row('note', key));
    typed.get(key)?.delete(getFieldText(shown, 'text'));
    typed.get(key)?.add(text);
    bodies = buildTextsWrittenEvents('note', [buildWritingEdit(key, shown, { text })], `version${step}`);
  }
  for (const { id } of await unwrapValue(store.append(bodies, { at, offset: 0 }))) recorded.add(id);
}

async function disturbStorage(world: World): Promise<void> {
  const { random, remote, delayed } = world;
  if (random() < 0.5) await delayed.splice(Math.floor(random() * delayed.length), 1)[0]?.();
  if (remote.files.size === 0) return;
  const [name, { content }] = pick(random, [...remote.files]);
  if (happens(world, 'emptied storage', 0.04)) remote.files.clear();
  else if (happens(world, 'deleted file', 0.08)) remote.files.delete(name);
  else if (happens(world, 'damaged file', 0.08)) remote.put(name, content.slice(0, -1));
}

/** Throws unless all devices end with every event and every text. Adds what has happened to `counts`. */
export async function runRandomSyncSchedule(seed: number, counts: Record<string, number>): Promise<void> {
  resetIndexedDb();
  const random = createRandom(seed);
  const remote = createMemoryRemote(seed % 2 === 0 ? 'repository' : 'bucket');
  const typed = new Map(NOTES.map((key) => [key, new Set<string>()]));
  const world: World = { random, remote, delayed: [], typed, recorded: new Set(), counts };
  const devices = [
    await createSyncingDevice(remote),
    await createSyncingDevice(remote),
    await createSyncingDevice(remote),
  ];
  const running = new Map<SyncingDevice, () => Promise<boolean>>();
  for (let step = 0; step < STEPS; step++) {
    const device = pick(random, devices);
    const chance = random();
    if (chance < 0.15) await study(world, device, step);
    else if (chance < 0.22) await disturbStorage(world);
    else if (running.has(device) && happens(world, 'kill', 0.05)) running.delete(device);
    else {
      const next = running.get(device) ?? startSync(world, device);
      if (await next()) running.set(device, next);
      else running.delete(device);
    }
  }

  // The syncs that are still running are killed, and then each device syncs twice in peace.
  for (const device of devices) await unwrapValue(device.sync());
  for (const device of devices) expect(await unwrapValue(device.sync())).toMatchObject({ sent: 0, troubles: [] });
  const newcomer = await createSyncingDevice(remote);
  await unwrapValue(newcomer.sync());
  const log = await newcomer.events();
  expect(new Set(log.filter(({ kind }) => kind !== 'clockCorrected').map(({ id }) => id))).toEqual(world.recorded);
  const sorted = (rows: readonly unknown[]) => rows.map((row) => JSON.stringify(row)).sort();
  const replayed = sorted([...replayLog(log, fsrs).values()]);
  for (const { events, store } of devices) {
    expect(await events()).toEqual(log);
    expect(
      sorted((await Promise.all([...allSubjectKinds].map((kind) => unwrapValue(store.rows(kind))))).flat()),
    ).toEqual(replayed);
    for (const [key, texts] of typed) {
      const versions = (await unwrapValue(store.row('note', key)))?.versions ?? [];
      expect(versions.map(({ text }) => text)).toEqual(expect.arrayContaining([...texts]));
    }
  }
}
