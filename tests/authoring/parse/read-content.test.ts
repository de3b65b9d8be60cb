import { cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { buildContent } from '#authoring/build-content.ts';
import { formatIssue } from '#authoring/issue.ts';
import { hashWithCourse } from '#build/build-id.ts';
import { writeCourse } from '../course-on-disk.ts';
import { fixtureFolder, fixturePaths, validFixture } from '../fixture.ts';

let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'course-'));
  return () => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
    rmSync(root, { recursive: true });
  };
});

function titled(title: string) {
  const fixture = validFixture();
  fixture.track.title = title;
  return fixture;
}
const titleRead = () => buildContent(root).course?.track.value.title;

test.each<[string, (text: string) => string | Buffer]>([
  ['UTF-8 with a byte order mark and CRLF', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
  ['UTF-16 LE', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16 BE', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
  ['UTF-16 LE without a byte order mark', (text) => Buffer.from(text, 'utf16le')],
  ['UTF-16 BE without a byte order mark', (text) => Buffer.from(text, 'utf16le').swap16()],
])('a course that is saved in %s compiles to the same files', (_, encode) => {
  writeCourse(root, titled('Fähren ⛴ 🌊'));
  const clean = buildContent(root);
  writeCourse(root, titled('Fähren ⛴ 🌊'), encode);
  expect(clean.issues).toEqual([]);
  expect(buildContent(root).files).toEqual(clean.files);
});

test('a file in a code page is refused with the line, instead of being read with wrong letters', () => {
  writeCourse(root, titled('Fähren'), (text) => Buffer.from(text, 'latin1'));
  expect(buildContent(root).issues.map(formatIssue)).toEqual([
    `${fixturePaths.track}: line 3: this is not UTF-8; save the file as UTF-8`,
  ]);
});

test('the hidden files that macOS puts beside others are left alone', () => {
  writeCourse(root, validFixture());
  writeFileSync(join(root, fixtureFolder, '._track.json'), Buffer.from([0, 5, 22, 7]));
  expect(buildContent(root).issues).toEqual([]);
});

describe('with two courses in content/', () => {
  beforeEach(() => {
    writeCourse(root, titled('Barges'));
    renameSync(join(root, fixtureFolder), join(root, 'content/barges'));
    writeCourse(root, titled('Ferries'));
  });

  test('COURSE chooses one by its name or by its path', () => {
    for (const chosen of ['barges', 'content/barges/', join(root, 'content/barges')]) {
      vi.stubEnv('COURSE', chosen);
      expect(titleRead()).toBe('Barges');
    }
  });

  test('the course on distributed systems is the default', () => {
    renameSync(join(root, 'content/barges'), join(root, 'content/distributed-systems'));
    expect(titleRead()).toBe('Barges');
  });

  test('it is an error to name none, or a folder without a course', () => {
    expect(titleRead).toThrow('There are several courses (barges, ferries), so choose one with COURSE=<folder>.');
    vi.stubEnv('COURSE', 'rafts');
    expect(titleRead).toThrow(`there is none in ${join(root, 'rafts')} or ${join(root, 'content/rafts')}`);
  });

  test('the hash behind the build id and the cache follows the chosen course, wherever it lies', () => {
    const hashOf = (chosen: string) => (vi.stubEnv('COURSE', chosen), hashWithCourse(root, []));
    cpSync(join(root, fixtureFolder), join(root, 'copy'), { recursive: true });
    expect(hashOf('barges')).not.toBe(hashOf('ferries'));
    expect(hashOf('copy')).toBe(hashOf('ferries'));
    writeCourse(root, titled('Ferries, again'));
    expect(hashOf('copy')).not.toBe(hashOf('ferries'));
  });
});

test.each([
  ['https://example.org/issues/new?labels=mistake', true],
  ['mailto:course@example.org', true],
  ['http://example.org/', false],
  ['javascript:alert(1)', false],
  ['course@example.org', false],
])('whether mistakes can be reported to %s is %s', (address, isValid) => {
  const fixture = validFixture();
  fixture.track.reportTo = address;
  writeCourse(root, fixture);
  const track = buildContent(root).files.find(({ name }) => name === 'track');
  expect(track?.json.includes(`"reportTo":"${address}"`) ?? false).toBe(isValid);
});

describe('what the build would leave out', () => {
  const cardsFolder = fixturePaths.cards.replace(/[^/]+$/, '');
  const found = () => {
    const { issues, warnings } = buildContent(root);
    return { errors: issues.map(formatIssue), warnings: warnings.map(formatIssue) };
  };
  const misnamed = (path: string) => expect.stringContaining(`${path}: this file is ignored, because its name`);

  test.each(['more.json.txt', 'more.JSON', 'more.jsonc', 'more.json5', 'more.json.rtf', 'more.csv', 'more'])(
    'the file %s gets a warning',
    (name) => {
      writeCourse(root, validFixture());
      writeFileSync(join(root, cardsFolder, name), '{}');
      expect(found()).toEqual({ errors: [], warnings: [misnamed(cardsFolder + name)] });
    },
  );

  test('backups, notes and the table behind a JSON file get none', () => {
    writeCourse(root, validFixture());
    const leftovers = ['a.json~', 'a.json.bak', 'a.json.orig', 'a.json.swp', '#a.json#', '.DS_Store', 'notes.md'];
    for (const name of leftovers) writeFileSync(join(root, cardsFolder, name), '{');
    writeFileSync(join(root, fixturePaths.cards.replace(/json$/, 'csv')), 'a,b');
    expect(found()).toEqual({ errors: [], warnings: [] });
  });

  test('it is an error in a strict course', () => {
    const fixture = validFixture();
    fixture.track.isStrict = true;
    writeCourse(root, fixture, (text) => text.replace('"isStrict"', '"isStrict": true, "isStrict"'));
    writeFileSync(join(root, fixtureFolder, 'questions.json.txt'), '{}');
    expect(found()).toEqual({
      errors: [
        misnamed(`${fixtureFolder}/questions.json.txt`.replace('//', '/')),
        expect.stringContaining('the earlier “isStrict” is ignored'),
      ],
      warnings: [],
    });
  });

  test('two entries that have run together get one warning, with both lines', () => {
    writeCourse(root, validFixture());
    const entries = '{ "tombstones": [{\n"id": "a", "kind": "card", "reason": "Old.",\n"id": "b", "kind": "card"\n}] }';
    writeFileSync(join(root, fixtureFolder, 'tombstones.json'), entries);
    expect(found().warnings).toEqual([
      expect.stringContaining(
        'tombstones.json: tombstones[0]: line 3: “id” already stands in line 2, so the earlier “id” and “kind” are ignored; if a new entry begins here, put “}, {” before it',
      ),
    ]);
  });
});
