import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { MAX_LOG_EVENTS } from '#study/progress/log/log-limits.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { serialiseBackup } from '#device/storage/backup-text.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { historyArbitrary } from '#tests/support/histories.ts';
import { createTokenCounter, unwrapError, resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';

/** 01:30 on the second of March in Berlin. */
const clock = { now: () => ({ at: Date.UTC(2026, 2, 2, 0, 30), offset: 60 }) };
const keep = (concept: string): EventBody => ({ kind: 'conceptKept', concept });

/** What the report of a restore says if the backup was not damaged. */
const whole = { leftOut: [], missing: 0 };

function device() {
  const progress = createMemoryStore(createTokenCounter());
  return { progress, backup: createBackupService({ progress, clock }) };
}

/** A backup of three events, as one text and as lines. */
async function sample(): Promise<{ text: string; lines: readonly string[] }> {
  const { progress, backup } = device();
  await unwrapValue(progress.append(['lease', 'quorum', 'fencing'].map(keep), { at: 1e12, offset: 0 }));
  const { text } = await unwrapValue(backup.exportBackup());
  return { text, lines: text.trimEnd().split('\n') };
}

const edited = (line: string, changes: object): string => JSON.stringify({ ...JSON.parse(line), ...changes });

/** The same backup as an older version of the app wrote it, without checksums. */
const older = ([header = '', ...events]: readonly string[]): string =>
  [edited(header, { checksums: undefined, keys: undefined, digest: undefined }), ...events].join('\n');

/** Tries to restore a text that must be refused. Checks that the log did not change, and returns the error. */
async function refusal(text: string) {
  const { progress, backup } = device();
  await unwrapValue(progress.append([keep('own')], { at: 5, offset: 0 }));
  const before = await unwrapValue(progress.events());
  const error = await unwrapError(backup.restore(text));
  expect(await unwrapValue(progress.events())).toEqual(before);
  return error;
}

test('a backup has a header and then one event in each line, in order, and is named after the local date', async () => {
  const { progress, backup } = device();
  await unwrapValue(progress.append([keep('later')], { at: 2e12, offset: 0 }));
  const head = { id: 'z-1-n', device: 'z', seq: 1, at: 1e12, offset: 0, tick: 1e12 };
  await unwrapValue(progress.merge([{ ...head, ...keep('earlier') }]));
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

test('an empty device restores the whole log from a backup, but keeps its own id', async () => {
  await fc.assert(
    fc.asyncProperty(historyArbitrary, async ({ all }) => {
      const old = device();
      await unwrapValue(old.progress.merge(all));
      const { text } = await unwrapValue(old.backup.exportBackup());
      resetIndexedDb();
      const progress = openTestStore();
      const { device: name } = await unwrapValue(progress.summary());
      const report = await unwrapValue(createBackupService({ progress, clock }).restore(text));
      expect(report).toMatchObject({ added: all.length, alreadyInLog: 0, ofUnknownKind: 0, ...whole });
      expect(await unwrapValue(progress.events())).toEqual(await unwrapValue(old.progress.events()));
      expect(await unwrapValue(progress.rows('card'))).toEqual(
        expect.arrayContaining([...(await unwrapValue(old.progress.rows('card')))]),
      );
      expect((await unwrapValue(progress.summary())).device).toBe(name);
      progress.close();
    }),
    { numRuns: 20 },
  );
});

test('a restore merges the backup into the log, so restoring it twice changes nothing more', async () => {
  const { text } = await sample();
  const { progress, backup } = device();
  await unwrapValue(progress.append([keep('own')], { at: 5, offset: 0 }));
  // The tests make tokens by counting, so another device would get the same ids. Real tokens are random.
  const foreign = older(text.replaceAll('token', 'other').split('\n'));
  expect(await unwrapValue(backup.restore(foreign))).toMatchObject({
    added: 3,
    alreadyInLog: 0,
    ofUnknownKind: 0,
    ...whole,
  });
  expect(await unwrapValue(backup.restore(foreign))).toMatchObject({
    added: 0,
    alreadyInLog: 3,
    ofUnknownKind: 0,
    ...whole,
  });
  expect(await unwrapValue(progress.rows('concept'))).toHaveLength(4);
});

test.each<[string, (text: string) => string]>([
  ['line ends of Windows', (text) => text.replaceAll('\n', '\r\n')],
  ['no last line end', (text) => text.trimEnd()],
  ['empty lines at its end', (text) => `${text}\n\r\n`],
  ['a byte order mark', (text) => `\uFEFF${text}`],
])('a backup with %s can be restored', async (_name, change) => {
  const { text } = await sample();
  expect(await unwrapValue(device().backup.restore(change(text)))).toMatchObject({ added: 3 });
});

test('a backup of an older version, which has no checksums, can be restored', async () => {
  const { lines } = await sample();
  expect(await unwrapValue(device().backup.restore(older(lines)))).toMatchObject({ added: 3, ...whole });
});

test('before a restore, the app can tell when a backup was saved and how many events it has', async () => {
  const { text, lines } = await sample();
  const { backup } = device();
  const saved = {
    events: 3,
    sections: 0,
    cards: 0,
    hasOwnCards: false,
    savedAt: clock.now().at,
    course: null,
    studied: [],
  };
  expect(await unwrapValue(backup.describe(text))).toEqual(saved);
  expect(await unwrapValue(backup.describe(new Blob([older(lines)])))).toEqual(saved);
  expect(await unwrapValue(backup.describe(text.replace('exportedAt', 'exportedAd')))).toEqual({
    ...saved,
    savedAt: null,
  });
  expect(await unwrapError(backup.describe('Dear diary'))).toMatchObject({ kind: 'not-a-backup' });
});

test('a file that cannot be read is refused', async () => {
  const gone = new Blob(['x']);
  gone.slice = () => gone;
  gone.arrayBuffer = () => Promise.reject(new DOMException('gone', 'NotFoundError'));
  expect(await unwrapError(device().backup.restore(gone))).toEqual({ kind: 'unreadable-file' });
});

test('events of a kind that this version does not know are restored, and are part of the next backup', async () => {
  const { lines } = await sample();
  const { backup } = device();
  const unknown = edited(lines[3] ?? '', { kind: 'cardSung', tune: 'low' });
  expect(await unwrapValue(backup.restore(older([...lines.slice(0, 3), unknown])))).toMatchObject({
    added: 3,
    alreadyInLog: 0,
    ofUnknownKind: 1,
    ...whole,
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
])('a file that begins with %j is not accepted as a backup', async (text) => {
  expect(await refusal(text)).toMatchObject({ kind: 'not-a-backup' });
});

test.each([
  ['its header announces', `{"format":"quorum-backup","version":1,"events":${MAX_LOG_EVENTS + 1}}`],
  ['it contains', `{"format":"quorum-backup","version":1,"events":1}${'\n{}'.repeat(MAX_LOG_EVENTS + 1)}`],
])('a backup is refused with the limit as the reason if %s more events than a log can hold', async (_how, text) => {
  const error = await refusal(text);
  expect(error).toEqual({ kind: 'too-many-events' });
  expect(describeBackupError(error)).toMatch(/1,000,000 answers and changes.*Nothing was changed/);
});

test('a backup of a newer version is refused, and the error names both versions', async () => {
  const { lines } = await sample();
  const text = [edited(lines[0] ?? '', { version: 3 }), 'something quite new'].join('\n');
  expect(await refusal(text)).toEqual({ kind: 'newer-backup', found: 3, known: 1 });
});

test('a damaged line is left out and reported, and all other lines are restored', async () => {
  const { lines } = await sample();
  const damaged = (lines[2] ?? '').replace('quorum', 'quorun');
  const { backup, progress } = device();
  const text = [...lines.slice(0, 2), damaged, ...lines.slice(3)].join('\n');
  expect(await unwrapValue(backup.restore(text))).toMatchObject({
    added: 2,
    leftOut: [{ line: 3, reason: 'it was changed after it was saved', text: damaged }],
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
    (line: string) => edited(line, { concept: 7 }),
    'it contains your choice of a concept, but a name cannot be read',
  ],
  ['too long', () => 'x'.repeat(200_001), 'it’s longer than anything Quorum saves'],
])('a line of an older backup that is %s is left out, and the report says why', async (_name, change, reason) => {
  const { lines } = await sample();
  const changed = change(lines[2] ?? '');
  const text = older([...lines.slice(0, 2), changed, ...lines.slice(3)]);
  expect(await unwrapValue(device().backup.restore(text))).toMatchObject({
    added: 2,
    leftOut: [{ line: 3, reason, text: changed }],
  });
});

test('what is left of a truncated backup is restored, and the report says how much is missing', async () => {
  const { lines } = await sample();
  expect(await unwrapValue(device().backup.restore(lines.slice(0, 3).join('\n')))).toMatchObject({
    added: 2,
    leftOut: [],
    missing: 1,
  });
});

test('if the backup has a different event with the same id, the log keeps its own event and the report names the other', async () => {
  const { text, lines } = await sample();
  const { backup, progress } = device();
  await unwrapValue(backup.restore(text));
  const before = await unwrapValue(progress.events());
  const changed = edited(lines[2] ?? '', { concept: 'changed' });
  expect(await unwrapValue(backup.restore(older([...lines.slice(0, 2), changed, lines[3] ?? ''])))).toMatchObject({
    added: 0,
    alreadyInLog: 2,
    ofUnknownKind: 0,
    leftOut: [{ line: 3, reason: 'it contradicts another copy of the same answer or change', text: changed }],
    missing: 0,
  });
  expect(await unwrapValue(progress.events())).toEqual(before);
});

const damage = fc.record({
  kind: fc.constantFrom('flip a bit', 'flip a bit', 'cut', 'double a line', 'swap two lines', 'drop a line'),
  at: fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
  other: fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
});

function damaged(
  bytes: Buffer,
  { kind, at, other }: typeof damage extends fc.Arbitrary<infer Value> ? Value : never,
): Buffer {
  if (kind === 'flip a bit') {
    const changed = Buffer.from(bytes);
    const index = Math.floor(at * bytes.length);
    changed[index] = (changed[index] ?? 0) ^ (1 << Math.floor(other * 8));
    return changed;
  }
  if (kind === 'cut') return bytes.subarray(0, Math.floor(at * bytes.length));
  const lines = bytes.toString('latin1').split('\n');
  const one = Math.floor(at * lines.length);
  const two = Math.floor(other * lines.length);
  const first = lines[one] ?? '';
  const second = lines[two] ?? '';
  if (kind === 'double a line') lines.splice(two, 0, first);
  else if (kind === 'drop a line') lines.splice(one, 1);
  else [lines[one], lines[two]] = [second, first];
  return Buffer.from(lines.join('\n'), 'latin1');
}

test('a damaged backup never adds a wrong event, and the intact backup can still be restored afterwards', async () => {
  await fc.assert(
    fc.asyncProperty(historyArbitrary, fc.array(damage, { minLength: 1, maxLength: 3 }), async ({ all }, damages) => {
      const old = device();
      await unwrapValue(old.progress.merge(all));
      const intact = (await unwrapValue(old.backup.exportBackup())).text;
      const log = await unwrapValue(old.progress.events());
      const ids = new Set(all.map(({ id }) => id));
      const { progress, backup } = device();
      await backup.restore(new Blob([new Uint8Array(damages.reduce(damaged, Buffer.from(intact)))]));
      const taken = await unwrapValue(progress.events());
      expect(log).toEqual(expect.arrayContaining([...taken]));
      expect(taken.every(({ id }) => ids.has(id))).toBe(true);
      expect(await unwrapValue(backup.restore(intact))).toMatchObject({ added: all.length - taken.length, ...whole });
      expect(await unwrapValue(progress.events())).toEqual(log);
    }),
    { numRuns: 300 },
  );
});

test('a long restore keeps reporting how far it is, and does not block the page', async () => {
  const head = { device: 'a', at: 5, offset: 0, tick: 5, kind: 'conceptKept' };
  const log = Array.from({ length: 5000 }, (_, index) => ({
    ...head,
    id: `a-${index + 1}-n`,
    seq: index + 1,
    concept: `concept-${index}`,
  }));
  resetIndexedDb();
  const progress = openTestStore();
  const heard: number[] = [];
  let frames = 0;
  const frame = setInterval(() => frames++);
  const text = serialiseBackup(log, 'a', 1e12);
  await unwrapValue(createBackupService({ progress, clock }).restore(text, (fraction) => heard.push(fraction)));
  clearInterval(frame);
  progress.close();
  expect(heard.length).toBeGreaterThan(4);
  expect(heard).toEqual(heard.toSorted((one, other) => one - other));
  expect(heard.at(-1)).toBe(1);
  expect(frames).toBeGreaterThan(0);
});

test('a single flipped bit loses only the lines that it touches', async () => {
  const { text, lines } = await sample();
  const log = lines.slice(1).map((line): unknown => JSON.parse(line));
  const bytes = Buffer.from(text);
  // Every seventh bit is enough, because that is a different position in each byte.
  for (let bit = 0; bit < bytes.length * 8; bit += 7) {
    const changed = Uint8Array.from(bytes);
    changed[bit >> 3] = (changed[bit >> 3] ?? 0) ^ (1 << (bit & 7));
    const { progress, backup } = device();
    const report = await unwrapValue(backup.restore(new TextDecoder().decode(changed)));
    const taken = await unwrapValue(progress.events());
    expect(log).toEqual(expect.arrayContaining([...taken]));
    // If the bit is in a line break, two lines become one, so both are lost.
    expect(taken.length).toBeGreaterThanOrEqual(log.length - 2);
    expect(taken.length).toBe(report.added);
  }
});
