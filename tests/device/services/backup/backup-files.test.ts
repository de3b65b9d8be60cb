/** Files as people and their tools really save them, and files that were chosen by mistake. */
import { describe, expect, test } from 'vitest';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { serialiseBackup } from '#device/storage/backup-text.ts';
import { linesOf, releases, sample } from '#tests/released/samples.ts';
import { buildNextEvent } from '#tests/support/histories.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createTokenCounter, unwrapError, unwrapValue } from '#tests/support/stores.ts';

function device() {
  const progress = createMemoryStore(createTokenCounter());
  return { progress, backup: createBackupService({ progress, clock: { now: () => ({ at: 1e12, offset: 0 }) } }) };
}

const eventsIn = (text: string) =>
  linesOf(text)
    .slice(1)
    .map((line) => JSON.parse(line) as LogEvent);

const edits = [{ key: 'here', texts: { text: 'Café </b> 東京 🙂\u2028“quoted”\r\nnext' } }];
const note = buildNextEvent([], 'a', { kind: 'textsWritten', of: 'note', version: 'v', edits }, 1e12);
const today = serialiseBackup([note, ...eventsIn(sample('backup-4fa14d85.jsonl'))], 'a', 1e12);
const backups = [
  ['this version', today],
  ...releases.map((name) => [name, sample(`backup-${name}.jsonl`)] as const),
] as const;

const eachLine = (change: (line: string) => string) => (text: string) => linesOf(text).map(change).join('\n');
const withKeys = (order: (keys: string[]) => string[]) =>
  eachLine((line) =>
    JSON.stringify(JSON.parse(line), (_key, value: Record<string, unknown> | null) =>
      typeof value === 'object' && value !== null && !Array.isArray(value)
        ? Object.fromEntries(order(Object.keys(value)).map((key) => [key, value[key]]))
        : value,
    ),
  );
const escape = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

const forms: readonly (readonly [string, (text: string) => string | Buffer])[] = [
  ['nothing changed', (text) => text],
  ['blank lines before and between', (text) => `\n \n${text.replaceAll('\n', '\n\n')}`],
  ['CR line ends', (text) => text.replaceAll('\n', '\r')],
  ['spaces around its lines', eachLine((line) => `  ${line}\t`)],
  ['sorted keys', withKeys((keys) => keys.sort())],
  ['reversed keys', withKeys((keys) => keys.reverse())],
  ['other escapes', eachLine((line) => line.replaceAll(/[^ -~]|[<>]|(?<=[a-z])-/g, escape).replaceAll('/', '\\/'))],
  ['respelled numbers', (text) => text.replaceAll(/"(seq|events)":(\d+)/g, '"$1": $2.0')],
  ['UTF-16', (text) => utf16(`\uFEFF${text}`)],
  ['UTF-16 without a mark, the high byte first', (text) => utf16(text).swap16()],
];

describe.each(backups)('a backup of %s', (_name, text) => {
  test.each(forms)('is read whole with %s', async (_form, change) => {
    const { progress, backup } = device();
    const file = new Blob([new Uint8Array(Buffer.from(change(text)))]);
    const events = eventsIn(text);
    expect(await unwrapValue(backup.describe(file))).toEqual(await unwrapValue(backup.describe(text)));
    expect(await unwrapValue(backup.restore(file))).toMatchObject({
      added: events.length,
      leftOut: [],
      missing: 0,
      ofUnknownKind: 0,
    });
    const byId = (log: readonly LogEvent[]) => new Map(log.map((event) => [event.id, event]));
    expect(byId(await unwrapValue(progress.events()))).toEqual(byId(events));
  });
});

test('accents that a tool has decomposed come back as they were typed', async () => {
  const { progress, backup } = device();
  await unwrapValue(backup.restore(serialiseBackup([note], 'a', 1e12).normalize('NFD')));
  expect(await unwrapValue(progress.events())).toEqual([note]);
});

test('a changed value is still noticed when the keys were reordered too', async () => {
  const changed = withKeys((keys) => keys.sort())(today).replace('Café', 'Cafe');
  expect((await unwrapValue(device().backup.restore(`\n${changed}`))).leftOut).toMatchObject([{ line: 3 }]);
});

/** A file that begins like a video, and that fails the test if more than its beginning is read. */
function video(size: number): Blob {
  const slice = (from: number, to: number) => {
    expect(to - from).toBeLessThan(100_000);
    return new Blob(['\0\0\0 ftypisom']);
  };
  return { size, slice } as unknown as Blob;
}

test.each([
  [video(1e9), 'This file is 1,000 MB, and a Quorum backup can be at most 400 MB.'],
  [video(3e8), 'its first line doesn’t say "quorum-backup"'],
  [new Blob([`# My backup\n${today}`]), 'remove that text'],
  [new Blob([]), 'it’s empty'],
  [new Blob(['PK\u0003\u0004quorum-backup.jsonl']), 'extract it'],
  [new Blob([`[${linesOf(today).join(',')}]`]), 'each answer or change on a line of its own'],
])('a wrong file is refused with its cause, from its size or its first bytes (%#)', async (file, words) => {
  const { backup } = device();
  expect(describeBackupError(await unwrapError(backup.describe(file)))).toContain(words);
  expect(describeBackupError(await unwrapError(backup.restore(file)))).toContain(words);
});
