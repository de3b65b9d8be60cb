import * as fc from 'fast-check';
import { unzipSync, zipSync } from 'fflate';
import { expect, test, vi } from 'vitest';
import { failed } from '#base/result.ts';
import { extractEmbeddedMarkdown } from '#optional/card-files/rules/export/embedded-markdown.ts';
import { ownCardToAnkiNote } from '#optional/card-files/rules/export/own-note.ts';
import { escapeForSpreadsheet } from '#optional/card-files/rules/export/anki-text-export.ts';
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { emptyCardText, listCardVariants } from '#content/own-cards/own-card.ts';
import { describeRestoreError } from '#view/features/backup/backup-messages.ts';
import { buildDeleteEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { createBackupFile, inspectBackupFile, restoreBackupFile } from '#device/services/backup/backup-with-images.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { exportCards } from '#optional/card-files/services/card-export.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { openImportSource } from '#optional/card-files/services/import-source.ts';
import { buildFileWithImages } from '#device/services/images/image-files.ts';
import { createImportModel } from '#optional/card-files/screens/import-model.ts';
import { exportToTable } from '#tests/optional/card-files/support/card-files.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { createTextTasks } from '#optional/card-files/worker/import/text-requests.ts';
import { stubWorker } from '#tests/support/stub-worker.ts';
import { testImage } from '#tests/support/images.ts';
import { readCardLines, importCards, incomingCard } from '#tests/support/own-cards.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';

/** Returns the HTML that the Anki export writes for a Markdown prompt. The Markdown source is embedded in that HTML. */
const exportFrontHtml = (prompt: string) =>
  escapeForSpreadsheet(ownCardToAnkiNote('key', { ...emptyCardText, markup: 'markdown', prompt }).front);

test('a formatted side is exported to Anki as HTML, and its Markdown round-trips unless the HTML has been edited', async () => {
  const front = exportFrontHtml('A {{c1::**b**}} $c$');
  expect(front).toContain('><p>A {{c1::<strong>b</strong>}} \\(c\\)</p></div>');
  // The embedded source mustn't look like a second cloze to Anki.
  expect(front.match(/\{\{/g)).toHaveLength(1);
  expect(extractEmbeddedMarkdown(front.replace('<p>A', '<p>The'))).toBeNull();
  const fragmentsArbitrary = fc.array(
    fc.constantFrom(...'"&<>=-;,|\n\t\r \u0001😀', '&#10;', '[sound:a]', '</div>', '```\n'),
  );
  await fc.assert(
    fc.property(
      fragmentsArbitrary,
      (fragments) =>
        void expect(extractEmbeddedMarkdown(exportFrontHtml(`*${fragments.join('')}`))).toBe(`*${fragments.join('')}`),
    ),
    { seed: 1, numRuns: 500 },
  );
});

test('a long card text with 999 clozes is exported to Anki once, rather than once per cloze', () => {
  const prompt = Array.from({ length: 999 }, (_, index) => `{{c${index + 1}::word}} and some words more `).join('');
  const text = { ...emptyCardText, prompt };
  const file = exportToTable(
    listCardVariants(text).map((variant) => ({ id: ownCardId('key', variant), text, concept: '', module: '' })),
    new Map(),
  );
  expect(file).toContain('{{c999::word}}');
  expect(file.length).toBeLessThan(2 * prompt.length);
});

const [firstImage, secondImage, unusedImage] = await Promise.all([testImage(1), testImage(2), testImage(3)]);
function createDevice() {
  const services = fakeServices();
  /** Returns the IDs of the images stored on this device. */
  const readImageIds = async () => [...(await unwrapValue(services.images.sizes())).keys()];
  return { ...services, backup: createBackupService(services), readImageIds };
}
/** Backs up a laptop that has one card with two images, and a third image that no card uses. */
async function createZipBackup() {
  const laptop = createDevice();
  await laptop.images.add([firstImage, secondImage, unusedImage]);
  await importCards(laptop, [
    incomingCard({ markup: 'markdown', prompt: imageMarkdown(firstImage.id), answer: imageMarkdown(secondImage.id) }),
  ]);
  const file = await unwrapValue(createBackupFile(laptop));
  const zip = file.content as Blob;
  return { laptop, file, zip, entries: unzipSync(new Uint8Array(await zip.arrayBuffer())) };
}

test('a backup without images is still a plain text file', async () => {
  expect(await unwrapValue(createBackupFile(createDevice()))).toMatchObject({
    name: 'quorum-ferries-2026-11-22.jsonl',
    content: expect.any(String),
  });
});

test('a backup with images is a ZIP file that contains the same text, and both are restored', async () => {
  const { laptop, file, zip, entries } = await createZipBackup();
  expect(file).toMatchObject({ name: 'quorum-ferries-2026-11-22.zip', images: 2 });
  const { name, text } = await unwrapValue(laptop.backup.exportBackup());
  expect(new Set(Object.keys(entries))).toEqual(
    new Set([`pictures/${firstImage.id}.png`, `pictures/${secondImage.id}.png`, name]),
  );
  expect(new TextDecoder().decode(entries[name])).toBe(text);
  const phone = createDevice();
  expect(await unwrapValue(inspectBackupFile(phone, zip))).toMatchObject({ images: 2 });
  await unwrapValue(restoreBackupFile(phone, zip, () => {}));
  expect(await unwrapValue(phone.images.get(secondImage.id))).toEqual(secondImage);
  expect(await unwrapValue(phone.progress.events())).toEqual(await unwrapValue(laptop.progress.events()));
});

test('a backup that was zipped again can be restored, and only its damaged image is lost', async () => {
  const { entries } = await createZipBackup();
  // Damage the first image by flipping one bit.
  entries[`pictures/${firstImage.id}.png`]![50]! ^= 1;
  // Put the files in a folder, next to the metadata that macOS adds to a ZIP file.
  const repackedZip = new Blob([
    zipSync({ '__MACOSX/._quorum.jsonl': Uint8Array.of(0), folder: entries }) as Uint8Array<ArrayBuffer>,
  ]);
  expect((await unwrapValue(restoreBackupFile(createDevice(), repackedZip, () => {}))).images).toEqual({
    added: [secondImage.id],
    damaged: 1,
  });
});

test('a restore changes nothing if the backup is truncated, or if there is no space for its images or its log', async () => {
  const { zip } = await createZipBackup();
  const phone = createDevice();
  expect(await unwrapError(restoreBackupFile(phone, zip.slice(0, -200), () => {}))).toEqual({
    kind: 'archive-damaged',
  });
  vi.spyOn(phone.images, 'checkCapacity').mockResolvedValueOnce(failed({ kind: 'quota' }));
  expect(await unwrapError(restoreBackupFile(phone, zip, () => {}))).toEqual({ kind: 'quota' });
  phone.breakStorage({ kind: 'quota' });
  expect(await unwrapError(restoreBackupFile(phone, zip, () => {}))).toEqual({ kind: 'quota' });
  phone.breakStorage(null);
  expect([await phone.readImageIds(), await unwrapValue(phone.progress.events())]).toEqual([[], []]);
});

const buildZip = (entries: Parameters<typeof zipSync>[0]) => new Blob([zipSync(entries) as Uint8Array<ArrayBuffer>]);

test('a backup with backslashes in its paths is restored as normal', async () => {
  const { entries } = await createZipBackup();
  const renamedEntries = Object.entries(entries).map(([name, bytes]) => [
    `quorum/${name}`.replaceAll('/', '\\'),
    bytes,
  ]);
  const report = await unwrapValue(
    restoreBackupFile(createDevice(), buildZip(Object.fromEntries(renamedEntries)), () => {}),
  );
  expect(new Set(report.images.added)).toEqual(new Set([firstImage.id, secondImage.id]));
  expect(report.missingImages.count).toBe(0);
});

test('a backup is restored from a ZIP file with a “/” entry, as in a folder downloaded from Dropbox', async () => {
  const { entries } = await createZipBackup();
  const zip = buildZip({ '/': new Uint8Array(), ...entries });
  const report = await unwrapValue(restoreBackupFile(createDevice(), zip, () => {}));
  expect(new Set(report.images.added)).toEqual(new Set([firstImage.id, secondImage.id]));
});

test('a restore counts the images that are neither in the file nor on the device', async () => {
  const { file, entries } = await createZipBackup();
  const phone = createDevice();
  const findMissingImages = async (chosenFile: Blob) =>
    (await unwrapValue(inspectBackupFile(phone, chosenFile))).missingImages;
  expect(await findMissingImages(new Blob([file.text]))).toEqual({ count: 2, source: 'text' });
  delete entries[`pictures/${firstImage.id}.png`];
  expect(await findMissingImages(buildZip(entries))).toEqual({ count: 1, source: 'archive' });
  await phone.images.add([secondImage]);
  expect((await unwrapValue(restoreBackupFile(phone, file.text, () => {}))).missingImages).toEqual({
    count: 1,
    source: 'copy',
  });
});

test('a deleted card’s images are not reported as missing', async () => {
  const { laptop } = await createZipBackup();
  const deletions = (await unwrapValue(laptop.progress.rows('ownCard'))).map(buildDeleteEdit);
  await unwrapValue(
    laptop.progress.append(buildTextsWrittenEvents('ownCard', deletions, 'deleted'), laptop.clock.now()),
  );
  const { text } = await unwrapValue(laptop.backup.exportBackup());
  expect((await unwrapValue(inspectBackupFile(createDevice(), new Blob([text])))).missingImages.count).toBe(0);
});

/**
 * Returns a copy of the ZIP file with a 32-bit field changed in the last entry of its central directory. `offset` is in
 * bytes from the start of that entry.
 */
async function withDirectoryField(zip: Blob, offset: number, value: number): Promise<Blob> {
  const bytes = Buffer.from(await zip.arrayBuffer());
  bytes.writeUInt32LE(value, bytes.lastIndexOf('PK\x01\x02') + offset);
  return new Blob([bytes]);
}
/** The offsets of two fields in a central directory entry, as defined by the ZIP format. */
const FLAGS_OFFSET = 8;
const UNCOMPRESSED_SIZE_OFFSET = 24;
const ENCRYPTED_FLAG = 1;

test('an archive that cannot be restored is rejected with the reason', async () => {
  const { zip, file } = await createZipBackup();
  const text = new TextEncoder().encode(file.text);
  const smallZip = buildZip({ 'quorum.jsonl': text });
  const cases: readonly (readonly [Blob, RegExp])[] = [
    [buildZip({ 'quorum.zip': new Uint8Array(await zip.arrayBuffer()) }), /contains another ZIP file \(quorum.zip\)/],
    [buildZip({ 'a.jsonl': text, 'old/b.jsonl': text }), /contains 2 backups \(a.jsonl, b.jsonl\)/],
    [buildZip({ 'letter.doc': text }), /has no file ending in “.jsonl”/],
    [await withDirectoryField(smallZip, FLAGS_OFFSET, ENCRYPTED_FLAG), /is password-protected/],
    [await withDirectoryField(smallZip, UNCOMPRESSED_SIZE_OFFSET, 401e6), /401 MB.*at most 400 MB/],
    [zip.slice(0, -200), /damaged or incomplete/],
  ];
  for (const [chosenFile, expectedMessage] of cases) {
    expect(describeRestoreError(await unwrapError(inspectBackupFile(createDevice(), chosenFile)))).toMatch(
      expectedMessage,
    );
  }
});

test('a card import recognises a backup or a password-protected file, instead of reporting a damaged package', async () => {
  const { zip } = await createZipBackup();
  expect(await unwrapError(openImportSource([new File([zip], 'a.zip')]))).toBe('backup');
  const encryptedZip = await withDirectoryField(zip, FLAGS_OFFSET, ENCRYPTED_FLAG);
  expect(await unwrapError(openImportSource([new File([encryptedZip], 'a.apkg')]))).toBe('encrypted');
});

test('a colleague who imports a shared file gets the same Markdown with copies of the images, and re-importing it changes nothing', async () => {
  const { laptop } = await createZipBackup();
  await importCards(laptop, [
    incomingCard({ markup: 'markdown', prompt: '| a |\n|---|\n| {{c1::$x^2$}} "b" |' }),
    incomingCard({ prompt: '# of nodes?', answer: 'a*b*c <p>' }),
  ]);
  const { own, collection } = await unwrapValue(readCardList(laptop));
  const { images, buildFiles } = exportCards(
    own.map(({ card }) => card),
    collection.rows,
  );
  // Cleaning an image needs a browser, so other images stand in for the copies.
  const copies = new Map([
    [firstImage.id, await testImage(4)],
    [secondImage.id, await testImage(5)],
  ]);
  const { name, content } = await unwrapValue(
    buildFileWithImages(laptop.images, images, 'quorum-cards.txt', buildFiles, async ({ id }) => copies.get(id)),
  );
  const importSharedFile = async (services: ReturnType<typeof createDevice>) => {
    stubWorker(createTextTasks(() => services.progress));
    const model = createImportModel(services);
    await model.open([new File([content], name)]);
    const step = model.step.value;
    if (step.kind !== 'preview') throw new Error(model.error.value?.message);
    expect(step.preview.remarks).toEqual([]);
    await model.apply(step, step.preview.plan);
    return step.preview.plan.texts.map(({ outcome }) => outcome.kind);
  };
  const colleague = createDevice();
  await importSharedFile(colleague);
  const withCopyIds = (line: string) => line.replaceAll(/[0-9a-f]{32}/g, (id) => copies.get(id)?.id ?? id);
  expect(await readCardLines(colleague)).toEqual((await readCardLines(laptop)).map(withCopyIds));
  expect(new Set(await colleague.readImageIds())).toEqual(new Set(Array.from(copies.values(), ({ id }) => id)));
  expect(await importSharedFile(colleague)).toEqual(['unchanged', 'unchanged', 'unchanged']);
  // The laptop has three card texts: the one from `createZipBackup` and the two imported above.
  expect(await importSharedFile(laptop)).toEqual(['unchanged', 'unchanged', 'unchanged']);
  expect(await laptop.readImageIds()).toEqual([firstImage.id, secondImage.id, unusedImage.id]);
});
