import { expect, test } from 'vitest';
import { MAX_IMPORT_FILE_BYTES } from '#optional/card-files/rules/limits.ts';
import { readFileText } from '#optional/card-files/services/card-file-text.ts';

const csvText = 'Frage;Antwort\nGröße?;Très grand';
const readAsFile = (bytes: Buffer | string, name = 'cards.csv') => readFileText(new File([Buffer.from(bytes)], name));

test.each([
  ['UTF-8', Buffer.from(csvText)],
  ['UTF-8 with a BOM', Buffer.from(`\uFEFF${csvText}`)],
])('a file encoded as %s is decoded correctly', async (_, bytes) => {
  expect(await readAsFile(bytes)).toEqual({ ok: true, value: csvText });
});

test.each([
  ['UTF-16', Buffer.from(`\uFEFF${csvText}`, 'utf16le')],
  ['UTF-16 that is also valid UTF-8', Buffer.from('кот;cat', 'utf16le')],
  ['big-endian UTF-16', Buffer.from('dog;Hund', 'utf16le').swap16()],
  ['Windows-1252', Buffer.from(csvText, 'latin1')],
  ['Windows-1252 with its only accent at the end', Buffer.from(`${'dog;chien\n'.repeat(1000)}coffee;café`, 'latin1')],
])('a file encoded as %s is refused by name', async (_, bytes) => {
  expect(await readAsFile(bytes)).toEqual({ ok: false, error: { kind: 'notUtf8', name: 'cards.csv' } });
});

test.each([
  ['deck.apkg', 'PK\x03\x04\0\0', 'archive'],
  ['deck.apkg', 'Too many downloads, so try again tomorrow.', 'textAsPackage'],
  ['deck.zip', '<html>Not found</html>', 'textAsPackage'],
  ['download', 'PK\x03\x04\0\0collection.anki21', 'archive'],
  ['team.xlsx', 'PK\x03\x04\0\0', 'workbook'],
  ['quorum.txt', '{"format":"quorum-backup"}', 'backup'],
  ['cards.tsv', '<html>\n\t<head>\t<title>Sign in, please</title>', 'notTable'],
  ['cards.csv', '<html>Sorry, not found</html>', 'notTable'],
  ['cards.xml', '<?xml version="1.0"?>\t<cards>a, b</cards>', 'notTable'],
  ['cards.pdf', '%PDF-1.7\n\0\0\0', 'notTable'],
  ['quorum.json', '{\n  "format": "quorum-backup"\n}', 'backup'],
  ['1a2b3c4d-phone-1.bin', 'QSYN\x01random bytes', 'syncFile'],
  ['1a2b3c4d-0123456789abcdef.img', 'QIMG\x01random bytes', 'syncFile'],
])('%s is rejected with an error that identifies its format', async (name, contents, error) => {
  expect(await readAsFile(contents, name)).toEqual({ ok: false, error });
});

test.each([
  '<html>\tRoot element\n<head>\tMetadata',
  '<html>,Root element\r\n<head>,Metadata',
  '<html> is what?;The parent of <head>',
  '<html>::Root element',
  '<?xml version="1.0"?> | A declaration',
  '%PDF\tThe start of a PDF',
  '{"a": 1}\tAn object',
])('%j is read, even though its first question looks like the start of another format', async (text) => {
  expect(await readAsFile(text, 'cards.txt')).toEqual({ ok: true, value: text });
});

test('a stray zero byte doesn’t make a UTF-8 file unreadable', async () => {
  expect(await readAsFile('dog;Hu\0nd')).toEqual({ ok: true, value: 'dog;Hu\0nd' });
});

test('a file that is too large is rejected', async () => {
  expect(await readAsFile(Buffer.alloc(MAX_IMPORT_FILE_BYTES + 1, 'a'))).toEqual({ ok: false, error: 'tooLarge' });
});
