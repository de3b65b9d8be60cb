/** A simulated device that runs in Node, with the real log, the real known-files cache and the real sync code. */
import type { LogEvent } from '#study/progress/log/event.ts';
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import type { CardImage } from '#device/storage/images/image-file.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import { toBase64 } from '#device/storage/encoding/base64.ts';
import { openKnownFiles } from '#optional/sync/worker/known-files.ts';
import type { Remote } from '#optional/sync/worker/remote.ts';
import { importSyncKey } from '#optional/sync/worker/sealing.ts';
import type { SyncDependencies } from '#optional/sync/worker/sync-types.ts';
import { sync } from '#optional/sync/worker/sync.ts';
import { openSyncedLog } from '#optional/sync/worker/synced-log.ts';
import { buildGradeEvent } from '#tests/support/histories.ts';
import { createMemoryImageStore } from '#tests/support/images.ts';
import { openTestStore, fakeDatabaseDependencies, unwrapValue } from '#tests/support/stores.ts';

export const buildSyncKey = (byte: number): string => toBase64(new Uint8Array(32).fill(byte));

export const testCourse = { id: 'ferries', title: 'Ferries', contentIds: ['lease'] };

export const MORNING_MS = Date.UTC(2026, 2, 2, 8);

export interface SyncingDevice {
  readonly store: ProgressStore;
  /** The dependencies that this device passes to `sync`. */
  readonly dependencies: SyncDependencies & { readonly knownFiles: ReturnType<typeof openKnownFiles> };
  readonly sync: (isThorough?: boolean, nowMs?: number) => ReturnType<typeof sync>;
  /** Appends a `conceptKept` event, which is a simple way to give the device something to sync. */
  readonly keepConcept: (concept: string) => Promise<unknown>;
  /** Stores these images, and writes a card that shows them. */
  readonly writeCard: (key: string, images: readonly CardImage[]) => Promise<unknown>;
  readonly imageIds: () => Promise<readonly string[]>;
  readonly events: () => Promise<readonly LogEvent[]>;
}

let deviceCount = 0;

export async function createSyncingDevice(
  remote: Remote,
  overrides: Partial<Omit<SyncDependencies, 'knownFiles'>> = {},
): Promise<SyncingDevice> {
  const name = `device-${++deviceCount}`;
  const store = openTestStore({ name });
  const dependencies = {
    course: testCourse,
    log: openSyncedLog({ ...fakeDatabaseDependencies(), name }),
    knownFiles: openKnownFiles(`${name}-sync`),
    images: createMemoryImageStore(),
    knownBundles: openKnownFiles(`${name}-bundles`),
    remote,
    address: 'https://storage.example',
    key: await importSyncKey(buildSyncKey(1)),
    network: { wait: async () => {}, random: () => 0.5 },
    onProgress: () => {},
    ...overrides,
  };
  return {
    store,
    dependencies,
    sync: (isThorough = false, nowMs = MORNING_MS) => sync(dependencies, { isThorough, nowMs }),
    keepConcept: (concept) =>
      unwrapValue(store.append([{ kind: 'conceptKept', concept }], { at: MORNING_MS, offset: 0 })),
    writeCard: async (key, images) => {
      await unwrapValue(dependencies.images.add(images));
      const texts = { markup: 'markdown', prompt: key, answer: images.map(({ id }) => imageMarkdown(id)).join('') };
      return unwrapValue(
        store.append(buildTextsWrittenEvents('ownCard', [{ key, texts }], key), { at: MORNING_MS, offset: 0 }),
      );
    },
    imageIds: async () => [...(await unwrapValue(dependencies.images.sizes())).keys()].sort(),
    events: () => unwrapValue(store.events()),
  };
}

/** Builds the log of a device that graded one of 300 cards every minute, up to `MORNING_MS`. */
export function buildPastGrades(count: number, device = 'old'): readonly LogEvent[] {
  const goodGrade = buildGradeEvent([], 'any', 'good', MORNING_MS);
  return Array.from({ length: count }, (_, index) => {
    const seq = index + 1;
    const timeMs = MORNING_MS - (count - index) * 60_000;
    return {
      ...goodGrade,
      card: `card-${seq % 300}`,
      id: `${device}-${seq}-n`,
      device,
      seq,
      at: timeMs,
      offset: 0,
      tick: timeMs,
    };
  });
}
