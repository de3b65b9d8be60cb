import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { serialiseBackup } from '#device/storage/backup/backup-text.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { historyArbitrary } from '#tests/support/histories.ts';
import { createTokenCounter, unwrapError, resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';

/** 01:30 on 2 March in Berlin. */
const clock = { now: () => ({ at: Date.UTC(2026, 2, 2, 0, 30), offset: 60 }) };
const buildKeptEvent = (concept: string): EventBody => ({ kind: 'conceptKept', concept });

/** The report fields of a restore whose backup had no damaged or missing lines. */
const noDamage = { leftOut: [], missing: 0 };

function createDevice() {
  const progress = createMemoryStore(createTokenCounter());
  return { progress, backup: createBackupService({ progress, clock }) };
}

/** Returns a backup of three events, both as a single string and split into lines. The first line is the header. */
async function createSampleBackup(): Promise<{ text: string; lines: readonly string[] }> {
  const { progress, backup } = createDevice();
  await unwrapValue(progress.append(['lease', 'quorum', 'fencing'].map(buildKeptEvent), { at: 1e12, offset: 0 }));
  const { text } = await unwrapValue(backup.exportBackup());
  return { text, lines: text.trimEnd().split('\n') };
}

const editLine = (line: string, changes: object): string => JSON.stringify({ ...JSON.parse(line), ...changes });

/** Returns the backup as an older version of the app would have written it, without checksums. */
const toLegacyBackup = ([header = '', ...events]: readonly string[]): string =>
  [editLine(header, { checksums: undefined, keys: undefined, digest: undefined }), ...events].join('\n');

/** Tries to restore a backup that should be rejected. Checks that the log is unchanged, and returns the error. */
async function expectRestoreRejected(text: string) {
  const { progress, backup } = createDevice();
  await unwrapValue(progress.append([buildKeptEvent('own')], { at: 5, offset: 0 }));
  const eventsBefore = await unwrapValue(progress.events());
  const error = await unwrapError(backup.restore(text));
  expect(await unwrapValue(progress.events())).toEqual(eventsBefore);
  return error;
}

test('a backup has a header and then one event per line, in order, and is named after the local date', async () => {
  const { progress, backup } = createDevice();
  await unwrapValue(progress.append([buildKeptEvent('later')], { at: 2e12, offset: 0 }));
  // Add an event from another device that arrives second, but happened first.
  const commonFields = { id: 'z-1-n', device: 'z', seq: 1, at: 1e12, offset: 0, tick: 1e12 };
  await unwrapValue(progress.merge([{ ...commonFields, ...buildKeptEvent('earlier') }]));
  const { name, text, events } = await unwrapValue(backup.exportBackup());
  expect(name).toBe('quorum-2026-03-02.jsonl');
  expect(events).toBe(2);
  const [header, ...lines] = text.split('\n');
  expect(JSON.parse(header ?? '')).toEqual({
    format: 'quorum-backup',
    version: 1,
    exportedAt: '2026-03-02T00:30:00.000Z',
    device: 'token1',
    events: 2,
    checksums: expect.stringMatching(/^[0-9a-z]{11} [0-9a-z]{11}$/),
    keys: 'sorted',
    digest: expect.stringMatching(/^[0-9a-z]{11}$/),
  });
  expect(lines.map((line) => (line === '' ? '' : JSON.parse(line).concept))).toEqual(['earlier', 'later', '']);
});

test('an empty device restores the whole log from a backup, but keeps its own device ID', async () => {
  await fc.assert(
    fc.property(historyArbitrary, async ({ all: allEvents }) => {
      const source = createDevice();
      await unwrapValue(source.progress.merge(allEvents));
      const { text } = await unwrapValue(source.backup.exportBackup());
      resetIndexedDb();
      const progress = openTestStore();
      const { device: deviceId } = await unwrapValue(progress.summary());
      const report = await unwrapValue(createBackupService({ progress, clock }).restore(text));
      expect(report).toMatchObject({ added: allEvents.length, alreadyInLog: 0, ofUnknownKind: 0, ...noDamage });
      expect(await unwrapValue(progress.events())).toEqual(await unwrapValue(source.progress.events()));
      expect(await unwrapValue(progress.rows('card'))).toEqual(
        expect.arrayContaining([...(await unwrapValue(source.progress.rows('card')))]),
      );
      expect((await unwrapValue(progress.summary())).device).toBe(deviceId);
      progress.close();
    }),
    { numRuns: 20 },
  );
});

test('a restore merges the backup into the log, so restoring it a second time changes nothing', async () => {
  const { text } = await createSampleBackup();
  const { progress, backup } = createDevice();
  await unwrapValue(progress.append([buildKeptEvent('own')], { at: 5, offset: 0 }));
  // Real tokens are random, but test tokens are sequential. Rename them so that the two devices have different IDs.
  const otherDeviceBackup = toLegacyBackup(text.replaceAll('token', 'other').split('\n'));
  expect(await unwrapValue(backup.restore(otherDeviceBackup))).toMatchObject({
    added: 3,
    alreadyInLog: 0,
    ofUnknownKind: 0,
    ...noDamage,
  });
  expect(await unwrapValue(backup.restore(otherDeviceBackup))).toMatchObject({
    added: 0,
    alreadyInLog: 3,
    ofUnknownKind: 0,
    ...noDamage,
  });
  expect(await unwrapValue(progress.rows('concept'))).toHaveLength(4);
});

test.each<[string, (text: string) => string]>([
  ['line ends of Windows', (text) => text.replaceAll('\n', '\r\n')],
  ['no last line end', (text) => text.trimEnd()],
  ['empty lines at its end', (text) => `${text}\n\r\n`],
  ['a byte order mark', (text) => `\uFEFF${text}`],
])('a backup with %s can be restored', async (_name, change) => {
  const { text } = await createSampleBackup();
  expect(await unwrapValue(createDevice().backup.restore(change(text)))).toMatchObject({ added: 3 });
});

test('a backup from an older version, which has no checksums, can be restored', async () => {
  const { lines } = await createSampleBackup();
  expect(await unwrapValue(createDevice().backup.restore(toLegacyBackup(lines)))).toMatchObject({
    added: 3,
    ...noDamage,
  });
});

test('before a restore, the app can tell when a backup was saved and how many events it has', async () => {
  const { text, lines } = await createSampleBackup();
  const { backup } = createDevice();
  const expectedSummary = {
    events: 3,
    missing: 0,
    sections: 0,
    cards: 0,
    hasOwnCards: false,
    savedAt: clock.now().at,
    course: null,
    courseId: null,
    contentIds: ['lease', 'quorum', 'fencing'],
  };
  expect(await unwrapValue(backup.describe(text))).toEqual(expectedSummary);
  expect(await unwrapValue(backup.describe(new Blob([toLegacyBackup(lines)])))).toEqual(expectedSummary);
  // Damage the header's `exportedAt` key, so that only the date is unknown.
  expect(await unwrapValue(backup.describe(text.replace('exportedAt', 'exportedAd')))).toEqual({
    ...expectedSummary,
    savedAt: null,
  });
  expect(await unwrapError(backup.describe('Dear diary'))).toMatchObject({ kind: 'not-a-backup' });
});

test('a file that cannot be read is rejected', async () => {
  const unreadableFile = new Blob(['x']);
  unreadableFile.slice = () => unreadableFile;
  unreadableFile.arrayBuffer = () => Promise.reject(new DOMException('gone', 'NotFoundError'));
  expect(await unwrapError(createDevice().backup.restore(unreadableFile))).toEqual({ kind: 'unreadable-file' });
});

test('events of an unknown kind are restored, and are included in the next backup', async () => {
  const { lines } = await createSampleBackup();
  const { backup } = createDevice();
  const unknownEventLine = editLine(lines[3] ?? '', { kind: 'cardSung', tune: 'low' });
  expect(await unwrapValue(backup.restore(toLegacyBackup([...lines.slice(0, 3), unknownEventLine])))).toMatchObject({
    added: 3,
    alreadyInLog: 0,
    ofUnknownKind: 1,
    ...noDamage,
  });
  expect((await unwrapValue(backup.exportBackup())).text).toContain('"tune":"low"');
});

test.each([
  '',
  'Dear diary',
  '{"format":"anki","version":1}',
  '[]',
  'null',
  '{"format":"quorum-backup"}',
  '{"format":"quorum-backup","version":1}',
])('a file that contains %j is rejected as not being a backup', async (text) => {
  expect(await expectRestoreRejected(text)).toMatchObject({ kind: 'not-a-backup' });
});

test.each([
  ['its header announces', `{"format":"quorum-backup","version":1,"events":${MAX_LOG_EVENTS + 1}}`],
  ['it contains', `{"format":"quorum-backup","version":1,"events":1}${'\n{}'.repeat(MAX_LOG_EVENTS + 1)}`],
])(
  'a backup is rejected, and the message gives the limit, if %s more events than a log can hold',
  async (_description, text) => {
    const error = await expectRestoreRejected(text);
    expect(error).toEqual({ kind: 'too-many-events' });
    expect(describeBackupError(error)).toMatch(/1,000,000 answers and changes.*Nothing was changed/);
  },
);

test('a backup from a newer version is rejected, and the error names both versions', async () => {
  const { lines } = await createSampleBackup();
  const text = [editLine(lines[0] ?? '', { version: 3 }), 'something quite new'].join('\n');
  expect(await expectRestoreRejected(text)).toEqual({ kind: 'newer-backup', found: 3, known: 1 });
});

test('a damaged line is skipped and reported, and all other lines are restored', async () => {
  const { lines } = await createSampleBackup();
  const damagedLine = (lines[2] ?? '').replace('quorum', 'quorun');
  const { backup, progress } = createDevice();
  const text = [...lines.slice(0, 2), damagedLine, ...lines.slice(3)].join('\n');
  expect(await unwrapValue(backup.restore(text))).toMatchObject({
    added: 2,
    // Line numbers start at 1 and include the header, so `lines[2]` is line 3.
    leftOut: [{ line: 3, reason: 'it was changed after it was saved', text: damagedLine }],
  });
  expect((await unwrapValue(progress.rows('concept'))).map(({ concept }) => concept).sort()).toEqual([
    'fencing',
    'lease',
  ]);
});

test.each([
  ['no JSON', () => '{"id":', 'it’s truncated or corrupted'],
  [
    'no event',
    (line: string) => editLine(line, { concept: 7 }),
    'it contains your choice of a concept, but a name cannot be read',
  ],
  ['too long', () => 'x'.repeat(200_001), 'it’s longer than anything Quorum saves'],
])('a line in an older backup that is %s is skipped, and the report says why', async (_name, change, reason) => {
  const { lines } = await createSampleBackup();
  const changedLine = change(lines[2] ?? '');
  const text = toLegacyBackup([...lines.slice(0, 2), changedLine, ...lines.slice(3)]);
  expect(await unwrapValue(createDevice().backup.restore(text))).toMatchObject({
    added: 2,
    leftOut: [{ line: 3, reason, text: changedLine }],
  });
});

test('the surviving part of a truncated backup is restored, and the report says how many events are missing', async () => {
  const { lines } = await createSampleBackup();
  expect(await unwrapValue(createDevice().backup.restore(lines.slice(0, 3).join('\n')))).toMatchObject({
    added: 2,
    leftOut: [],
    missing: 1,
  });
});

test('if the backup has a different event with the same ID, the log keeps its own event and the backup’s line is reported', async () => {
  const { text, lines } = await createSampleBackup();
  const { backup, progress } = createDevice();
  await unwrapValue(backup.restore(text));
  const eventsBefore = await unwrapValue(progress.events());
  const changedLine = editLine(lines[2] ?? '', { concept: 'changed' });
  expect(
    await unwrapValue(backup.restore(toLegacyBackup([...lines.slice(0, 2), changedLine, lines[3] ?? '']))),
  ).toMatchObject({
    added: 0,
    alreadyInLog: 2,
    ofUnknownKind: 0,
    leftOut: [{ line: 3, reason: 'it contradicts another copy of the same answer or change', text: changedLine }],
    missing: 0,
  });
  expect(await unwrapValue(progress.events())).toEqual(eventsBefore);
});

/**
 * One way to damage a file. `at` and `other` are fractions: `at` picks the byte or line to damage, and `other` picks
 * the bit to flip or a second line.
 */
const damageArbitrary = fc.record({
  kind: fc.constantFrom('flip a bit', 'flip a bit', 'cut', 'double a line', 'swap two lines', 'drop a line'),
  at: fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
  other: fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
});

function applyDamage(
  bytes: Buffer,
  { kind, at, other }: typeof damageArbitrary extends fc.Arbitrary<infer Value> ? Value : never,
): Buffer {
  if (kind === 'flip a bit') {
    const damagedBytes = Buffer.from(bytes);
    const index = Math.floor(at * bytes.length);
    damagedBytes[index] = (damagedBytes[index] ?? 0) ^ (1 << Math.floor(other * 8));
    return damagedBytes;
  }
  if (kind === 'cut') return bytes.subarray(0, Math.floor(at * bytes.length));
  const lines = bytes.toString('latin1').split('\n');
  const firstIndex = Math.floor(at * lines.length);
  const secondIndex = Math.floor(other * lines.length);
  const firstLine = lines[firstIndex] ?? '';
  const secondLine = lines[secondIndex] ?? '';
  if (kind === 'double a line') lines.splice(secondIndex, 0, firstLine);
  else if (kind === 'drop a line') lines.splice(firstIndex, 1);
  else [lines[firstIndex], lines[secondIndex]] = [secondLine, firstLine];
  return Buffer.from(lines.join('\n'), 'latin1');
}

test('a damaged backup never adds a wrong event, and the intact backup can still be restored afterwards', async () => {
  await fc.assert(
    fc.property(
      historyArbitrary,
      fc.array(damageArbitrary, { minLength: 1, maxLength: 3 }),
      async ({ all: allEvents }, damages) => {
        const source = createDevice();
        await unwrapValue(source.progress.merge(allEvents));
        const intactBackup = (await unwrapValue(source.backup.exportBackup())).text;
        const log = await unwrapValue(source.progress.events());
        const ids = new Set(allEvents.map(({ id }) => id));
        const { progress, backup } = createDevice();
        await backup.restore(new Blob([new Uint8Array(damages.reduce(applyDamage, Buffer.from(intactBackup)))]));
        const restoredEvents = await unwrapValue(progress.events());
        expect(log).toEqual(expect.arrayContaining([...restoredEvents]));
        expect(restoredEvents.every(({ id }) => ids.has(id))).toBe(true);
        expect(await unwrapValue(backup.restore(intactBackup))).toMatchObject({
          added: allEvents.length - restoredEvents.length,
          ...noDamage,
        });
        expect(await unwrapValue(progress.events())).toEqual(log);
      },
    ),
    { numRuns: 300 },
  );
});

test('a long restore keeps reporting its progress, and does not block the page', async () => {
  const commonFields = { device: 'a', at: 5, offset: 0, tick: 5, kind: 'conceptKept' };
  const log = Array.from({ length: 5000 }, (_, index) => ({
    ...commonFields,
    id: `a-${index + 1}-n`,
    seq: index + 1,
    concept: `concept-${index}`,
  }));
  resetIndexedDb();
  const progress = openTestStore();
  const fractions: number[] = [];
  let timerTicks = 0;
  const timer = setInterval(() => timerTicks++);
  const text = serialiseBackup(log, 'a', 1e12);
  await unwrapValue(createBackupService({ progress, clock }).restore(text, (fraction) => fractions.push(fraction)));
  clearInterval(timer);
  progress.close();
  expect(fractions.length).toBeGreaterThan(4);
  expect(fractions).toEqual(fractions.toSorted((a, b) => a - b));
  expect(fractions.at(-1)).toBe(1);
  expect(timerTicks).toBeGreaterThan(0);
});

test('a single flipped bit never adds a wrong event, and loses at most two events', async () => {
  const { text, lines } = await createSampleBackup();
  const log = lines.slice(1).map((line): unknown => JSON.parse(line));
  const bytes = Buffer.from(text);
  // Test every seventh bit to save time. Seven doesn't divide eight, so every position within a byte gets a turn.
  for (let bit = 0; bit < bytes.length * 8; bit += 7) {
    const damagedBytes = Uint8Array.from(bytes);
    // `bit >> 3` is the byte's index, and `bit & 7` is the position in that byte.
    damagedBytes[bit >> 3] = (damagedBytes[bit >> 3] ?? 0) ^ (1 << (bit & 7));
    const { progress, backup } = createDevice();
    const report = await unwrapValue(backup.restore(new TextDecoder().decode(damagedBytes)));
    const restoredEvents = await unwrapValue(progress.events());
    expect(log).toEqual(expect.arrayContaining([...restoredEvents]));
    // If the bit is in a line break, two lines become one, so both are lost.
    expect(restoredEvents.length).toBeGreaterThanOrEqual(log.length - 2);
    expect(restoredEvents.length).toBe(report.added);
  }
});
