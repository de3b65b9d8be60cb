import fc from 'fast-check';
import { unzipSync, zipSync } from 'fflate';
import { expect, test, vi } from 'vitest';
import { failed } from '#base/result.ts';
import { extractEmbeddedMarkdown } from '#study/card-files/embedded-markdown.ts';
import { ownCardToAnkiNote } from '#study/card-files/own-note.ts';
import { escapeForSpreadsheet } from '#study/card-files/anki-text-export.ts';
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { emptyCardText, listCardVariants } from '#content/own-cards/own-card.ts';
import { describeRestoreError } from '#view/features/backup/backup-messages.ts';
import { buildDeleteEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { createBackupFile, inspectBackupFile, restoreBackupFile } from '#device/services/backup/backup-with-images.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { exportCards } from '#device/services/cards/card-export.ts';
import { readCardList } from '#device/services/cards/card-list.ts';
import { openImportSource } from '#device/services/cards/import-source.ts';
import { buildFileWithImages } from '#device/services/images/image-files.ts';
import { createImportModel } from '#view/screens/card-import/import-model.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { testImage } from '#tests/support/images.ts';
import { readCardLines, importCards, incomingCard } from '#tests/support/own-cards.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';

const frontOf = (prompt: string) =>
  escapeForSpreadsheet(ownCardToAnkiNote('key', { ...emptyCardText, markup: 'markdown', prompt }).front);

test('a formatted side is HTML for Anki, and reads back exactly unless somebody has edited that', () => {
  const front = frontOf('A {{c1::**b**}} $c$');
  expect(front).toContain('><p>A {{c1::<strong>b</strong>}} \\(c\\)</p></div>');
  expect(front.match(/\{\{/g)).toHaveLength(1);
  expect(extractEmbeddedMarkdown(front.replace('<p>A', '<p>The'))).toBeNull();
  const pieces = fc.array(fc.constantFrom(...'"&<>=-;,|\n\t\r \u0001😀', '&#10;', '[sound:a]', '</div>', '```\n'));
  fc.assert(
    fc.property(
      pieces,
      (parts) => void expect(extractEmbeddedMarkdown(frontOf(`*${parts.join('')}`))).toBe(`*${parts.join('')}`),
    ),
    { seed: 1, numRuns: 500 },
  );
});

test('a long text with 999 gaps is written for Anki once, and not once for each gap', () => {
  const prompt = Array.from({ length: 999 }, (_, index) => `{{c${index + 1}::word}} and some words more `).join('');
  const text = { ...emptyCardText, prompt };
  const file = exportCards(
    listCardVariants(text).map((part) => ({ id: ownCardId('key', part), text, concept: '', module: '' })),
    new Map(),
  ).buildText(new Map());
  expect(file).toContain('{{c999::word}}');
  expect(file.length).toBeLessThan(2 * prompt.length);
});

const [one, two, unused] = await Promise.all([testImage(1), testImage(2), testImage(3)]);
function device() {
  const services = fakeServices();
  const idsHere = async () => [...(await unwrapValue(services.images.sizes())).keys()];
  return { ...services, backup: createBackupService(services), idsHere };
}
async function savedBackup() {
  const laptop = device();
  await laptop.images.add([one, two, unused]);
  await importCards(laptop, [
    incomingCard({ markup: 'markdown', prompt: imageMarkdown(one.id), answer: imageMarkdown(two.id) }),
  ]);
  const file = await unwrapValue(createBackupFile(laptop));
  const zip = file.content as Blob;
  return { laptop, file, zip, entries: unzipSync(new Uint8Array(await zip.arrayBuffer())) };
}

test('a backup without pictures is the text that it always was', async () => {
  expect(await unwrapValue(createBackupFile(device()))).toMatchObject({
    name: 'quorum-ferries-2026-11-22.jsonl',
    content: expect.any(String),
  });
});

test('a backup with pictures is a ZIP file around the unchanged text, and restores both', async () => {
  const { laptop, file, zip, entries } = await savedBackup();
  expect(file).toMatchObject({ name: 'quorum-ferries-2026-11-22.zip', images: 2 });
  const { name, text } = await unwrapValue(laptop.backup.exportBackup());
  expect(new Set(Object.keys(entries))).toEqual(new Set([`pictures/${one.id}.png`, `pictures/${two.id}.png`, name]));
  expect(new TextDecoder().decode(entries[name])).toBe(text);
  const phone = device();
  expect(await unwrapValue(inspectBackupFile(phone, zip))).toMatchObject({ images: 2 });
  await unwrapValue(restoreBackupFile(phone, zip, () => {}));
  expect(await unwrapValue(phone.images.get(two.id))).toEqual(two);
  expect(await unwrapValue(phone.progress.events())).toEqual(await unwrapValue(laptop.progress.events()));
});

test('a backup that was packed again restores, and a damaged picture costs only itself', async () => {
  const { entries } = await savedBackup();
  entries[`pictures/${one.id}.png`]![50]! ^= 1;
  const packed = new Blob([
    zipSync({ '__MACOSX/._quorum.jsonl': Uint8Array.of(0), folder: entries }) as Uint8Array<ArrayBuffer>,
  ]);
  expect((await unwrapValue(restoreBackupFile(device(), packed, () => {}))).images).toEqual({
    added: [two.id],
    damaged: 1,
  });
});

test('a backup that is cut off, or finds no room for its pictures or its log, changes nothing', async () => {
  const { zip } = await savedBackup();
  const phone = device();
  expect(await unwrapError(restoreBackupFile(phone, zip.slice(0, -200), () => {}))).toEqual({
    kind: 'archive-damaged',
  });
  vi.spyOn(phone.images, 'checkCapacity').mockResolvedValueOnce(failed({ kind: 'quota' }));
  expect(await unwrapError(restoreBackupFile(phone, zip, () => {}))).toEqual({ kind: 'quota' });
  phone.breakStorage({ kind: 'quota' });
  expect(await unwrapError(restoreBackupFile(phone, zip, () => {}))).toEqual({ kind: 'quota' });
  phone.breakStorage(null);
  expect([await phone.idsHere(), await unwrapValue(phone.progress.events())]).toEqual([[], []]);
});

const zipOf = (entries: Parameters<typeof zipSync>[0]) => new Blob([zipSync(entries) as Uint8Array<ArrayBuffer>]);

test('a backup with backslashes in its names restores like a clean one', async () => {
  const { entries } = await savedBackup();
  const renamed = Object.entries(entries).map(([name, bytes]) => [`quorum/${name}`.replaceAll('/', '\\'), bytes]);
  const restored = await unwrapValue(restoreBackupFile(device(), zipOf(Object.fromEntries(renamed)), () => {}));
  expect(new Set(restored.images.added)).toEqual(new Set([one.id, two.id]));
  expect(restored.absent.count).toBe(0);
});

test('a restore counts the pictures that neither the file nor the device has', async () => {
  const { file, entries } = await savedBackup();
  const phone = device();
  const absentFrom = async (chosen: Blob) => (await unwrapValue(inspectBackupFile(phone, chosen))).absent;
  expect(await absentFrom(new Blob([file.text]))).toEqual({ count: 2, source: 'text' });
  delete entries[`pictures/${one.id}.png`];
  expect(await absentFrom(zipOf(entries))).toEqual({ count: 1, source: 'archive' });
  await phone.images.add([two]);
  expect((await unwrapValue(restoreBackupFile(phone, file.text, () => {}))).absent).toEqual({
    count: 1,
    source: 'copy',
  });
});

test('the pictures of a deleted card are not called missing', async () => {
  const { laptop } = await savedBackup();
  const deletions = (await unwrapValue(laptop.progress.rows('ownCard'))).map(buildDeleteEdit);
  await unwrapValue(
    laptop.progress.append(buildTextsWrittenEvents('ownCard', deletions, 'deleted'), laptop.clock.now()),
  );
  const { text } = await unwrapValue(laptop.backup.exportBackup());
  expect((await unwrapValue(inspectBackupFile(device(), new Blob([text])))).absent.count).toBe(0);
});

/** Changes a field of the last entry in a ZIP file's directory. */
async function withDirectoryField(zip: Blob, offset: number, value: number): Promise<Blob> {
  const bytes = Buffer.from(await zip.arrayBuffer());
  bytes.writeUInt32LE(value, bytes.lastIndexOf('PK\x01\x02') + offset);
  return new Blob([bytes]);
}
const FLAGS_AT = 8;
const UNPACKED_SIZE_AT = 24;
const ENCRYPTED = 1;

test('an archive that cannot be restored is refused with its cause', async () => {
  const { zip, file } = await savedBackup();
  const text = new TextEncoder().encode(file.text);
  const small = zipOf({ 'quorum.jsonl': text });
  const causes: readonly (readonly [Blob, RegExp])[] = [
    [zipOf({ 'quorum.zip': new Uint8Array(await zip.arrayBuffer()) }), /contains another ZIP file \(quorum.zip\)/],
    [zipOf({ 'a.jsonl': text, 'old/b.jsonl': text }), /contains 2 backups \(a.jsonl, b.jsonl\)/],
    [zipOf({ 'letter.doc': text }), /has no file ending in “.jsonl”/],
    [await withDirectoryField(small, FLAGS_AT, ENCRYPTED), /is password-protected/],
    [await withDirectoryField(small, UNPACKED_SIZE_AT, 401e6), /is 401 MB, and a Quorum backup can be at most 400 MB/],
    [zip.slice(0, -200), /damaged or incomplete/],
  ];
  for (const [chosen, cause] of causes) {
    expect(describeRestoreError(await unwrapError(inspectBackupFile(device(), chosen)))).toMatch(cause);
  }
});

test('an import of cards names a backup and a password, instead of taking them for a bad package', async () => {
  const { zip } = await savedBackup();
  expect(await unwrapError(openImportSource([new File([zip], 'a.zip')]))).toBe('backup');
  const locked = await withDirectoryField(zip, FLAGS_AT, ENCRYPTED);
  expect(await unwrapError(openImportSource([new File([locked], 'a.apkg')]))).toBe('encrypted');
});

test('a colleague imports a shared file with the same Markdown and pictures, and its owner finds nothing to change', async () => {
  const { laptop } = await savedBackup();
  await importCards(laptop, [
    incomingCard({ markup: 'markdown', prompt: '| a |\n|---|\n| {{c1::$x^2$}} "b" |' }),
    incomingCard({ prompt: '# of nodes?', answer: 'a*b*c <p>' }),
  ]);
  const { own, collection } = await unwrapValue(readCardList(laptop));
  const { images, buildText } = exportCards(
    own.map(({ card }) => card),
    collection.rows,
  );
  const { name, content } = await unwrapValue(
    buildFileWithImages(laptop.images, images, 'quorum-cards.txt', buildText),
  );
  const importOn = async (services: ReturnType<typeof device>) => {
    const model = createImportModel(services);
    await model.open([new File([content], name)]);
    const step = model.step.value;
    if (step.kind !== 'preview') throw new Error(model.refusal.value?.words);
    expect(step.preview.remarks).toEqual([]);
    await model.apply(step, step.preview.plan);
    return step.preview.plan.texts.map(({ outcome }) => outcome.kind);
  };
  const colleague = device();
  await importOn(colleague);
  expect(await readCardLines(colleague)).toEqual(await readCardLines(laptop));
  expect(new Set(await colleague.idsHere())).toEqual(new Set([one.id, two.id]));
  expect(await importOn(laptop)).toEqual(['unchanged', 'unchanged', 'unchanged']);
});
