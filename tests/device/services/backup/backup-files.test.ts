/** Tests backups that editors and other tools have reformatted, and files that were chosen by mistake. */
import { describe, expect, test } from 'vitest';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { serialiseBackup } from '#device/storage/backup/backup-text.ts';
import { linesOf, releases, sample } from '#tests/released/samples.ts';
import { buildNextEvent } from '#tests/support/histories.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createTokenCounter, unwrapError, unwrapValue } from '#tests/support/stores.ts';

function createDevice() {
  const progress = createMemoryStore(createTokenCounter());
  return { progress, backup: createBackupService({ progress, clock: { now: () => ({ at: 1e12, offset: 0 }) } }) };
}

/** Returns the events in a backup, skipping its header line. */
const parseBackupEvents = (text: string) =>
  linesOf(text)
    .slice(1)
    .map((line) => JSON.parse(line) as LogEvent);

/** A note with characters that tools tend to escape or normalise. */
const noteEdits = [{ key: 'here', texts: { text: 'Café </b> 東京 🙂\u2028“quoted”\r\nnext' } }];
const noteEvent = buildNextEvent([], 'a', { kind: 'textsWritten', of: 'note', version: 'v', edits: noteEdits }, 1e12);
const currentBackup = serialiseBackup([noteEvent, ...parseBackupEvents(sample('backup-4fa14d85.jsonl'))], 'a', 1e12);
const backups = [
  ['this version', currentBackup],
  ...releases.map((name) => [name, sample(`backup-${name}.jsonl`)] as const),
] as const;

const mapLines = (change: (line: string) => string) => (text: string) => linesOf(text).map(change).join('\n');
/** Returns a function that reorders the keys of every object in a backup, including nested objects. */
const reorderKeys = (reorder: (keys: string[]) => string[]) =>
  mapLines((line) =>
    JSON.stringify(JSON.parse(line), (_key, value: Record<string, unknown> | null) =>
      typeof value === 'object' && value !== null && !Array.isArray(value)
        ? Object.fromEntries(reorder(Object.keys(value)).map((key) => [key, value[key]]))
        : value,
    ),
  );
const toUnicodeEscape = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
const encodeUtf16 = (text: string) => Buffer.from(text, 'utf16le');

/** Changes that a tool might make to a backup without changing its data. */
const reformattings: readonly (readonly [string, (text: string) => string])[] = [
  ['nothing changed', (text) => text],
  ['blank lines before and between', (text) => `\n \n${text.replaceAll('\n', '\n\n')}`],
  ['CR line ends', (text) => text.replaceAll('\n', '\r')],
  ['spaces around its lines', mapLines((line) => `  ${line}\t`)],
  ['sorted keys', reorderKeys((keys) => keys.sort())],
  ['reversed keys', reorderKeys((keys) => keys.reverse())],
  [
    'other escapes',
    // Escape non-ASCII and control characters, angle brackets, hyphens after a lowercase letter, and slashes.
    mapLines((line) => line.replaceAll(/[^ -~]|[<>]|(?<=[a-z])-/g, toUnicodeEscape).replaceAll('/', '\\/')),
  ],
  ['respelled numbers', (text) => text.replaceAll(/"(seq|events)":(\d+)/g, '"$1": $2.0')],
  ['a byte order mark', (text) => `\uFEFF${text}`],
];

describe.each(backups)('a backup from %s', (_name, text) => {
  test.each(reformattings)('is restored in full with %s', async (_description, change) => {
    const { progress, backup } = createDevice();
    const file = new Blob([change(text)]);
    const events = parseBackupEvents(text);
    expect(await unwrapValue(backup.describe(file))).toEqual(await unwrapValue(backup.describe(text)));
    expect(await unwrapValue(backup.restore(file))).toMatchObject({
      added: events.length,
      leftOut: [],
      missing: 0,
      ofUnknownKind: 0,
    });
    const indexById = (log: readonly LogEvent[]) => new Map(log.map((event) => [event.id, event]));
    expect(indexById(await unwrapValue(progress.events()))).toEqual(indexById(events));
  });
});

test('accents that a tool has decomposed (NFD) are restored as they were typed', async () => {
  const { progress, backup } = createDevice();
  await unwrapValue(backup.restore(serialiseBackup([noteEvent], 'a', 1e12).normalize('NFD')));
  expect(await unwrapValue(progress.events())).toEqual([noteEvent]);
});

test('a changed value is still detected when the keys have been reordered too', async () => {
  const changedBackup = reorderKeys((keys) => keys.sort())(currentBackup).replace('Café', 'Cafe');
  // The note is on line 3, after the added blank line and the header.
  expect((await unwrapValue(createDevice().backup.restore(`\n${changedBackup}`))).leftOut).toMatchObject([{ line: 3 }]);
});

/** Returns a file that starts like a video, and fails the test if 100 kB or more is read in one go. */
function createFakeVideo(size: number): Blob {
  const slice = (from: number, to: number) => {
    expect(to - from).toBeLessThan(100_000);
    return new Blob(['\0\0\0 ftypisom']);
  };
  return { size, slice } as unknown as Blob;
}

test.each([
  [createFakeVideo(1e9), 'This file is 1,000 MB, and a Quorum backup can be at most 400 MB.'],
  [createFakeVideo(3e8), 'its first line doesn’t say "quorum-backup"'],
  [new Blob([`# My backup\n${currentBackup}`]), 'remove that text'],
  [new Blob([encodeUtf16(`\uFEFF${currentBackup}`)]), 'save it as UTF-8'],
  [new Blob([encodeUtf16(currentBackup).swap16()]), 'save it as UTF-8'],
  [new Blob([]), 'it’s empty'],
  [new Blob(['PK\u0003\u0004quorum-backup.jsonl']), 'extract it'],
  [new Blob([`[${linesOf(currentBackup).join(',')}]`]), 'each answer or change on a line of its own'],
])(
  'the wrong kind of file is rejected with a reason, and a large one is not read in full (%#)',
  async (file, expectedMessage) => {
    const { backup } = createDevice();
    expect(describeBackupError(await unwrapError(backup.describe(file)))).toContain(expectedMessage);
    expect(describeBackupError(await unwrapError(backup.restore(file)))).toContain(expectedMessage);
  },
);
