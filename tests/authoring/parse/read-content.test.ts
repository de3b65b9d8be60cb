import { cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { buildContent } from '#authoring/build-content.ts';
import { formatIssue } from '#authoring/issue.ts';
import { hashWithCourse } from '#build/content/build-id.ts';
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

function buildFixtureWithTitle(title: string) {
  const fixture = validFixture();
  fixture.track.title = title;
  return fixture;
}
const readTitle = () => buildContent(root).course?.track.value.title;

test('a course saved with a byte order mark and CRLF compiles to the same files', () => {
  writeCourse(root, buildFixtureWithTitle('Fähren ⛴ 🌊'));
  const baseline = buildContent(root);
  writeCourse(root, buildFixtureWithTitle('Fähren ⛴ 🌊'), (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`);
  expect(baseline.issues).toEqual([]);
  expect(buildContent(root).files).toEqual(baseline.files);
});

test.each([
  ['Latin-1', Buffer.from('{"title": "Fähren"}', 'latin1')],
  ['UTF-16', Buffer.from('\uFEFF{"title": "Ferries"}', 'utf16le')],
  ['UTF-16 without a byte order mark', Buffer.from('{"title": "Ferries"}', 'utf16le')],
])('a file saved as %s is rejected, instead of being decoded incorrectly', (_, bytes) => {
  writeCourse(root, validFixture());
  writeFileSync(join(root, fixturePaths.track), bytes);
  expect(buildContent(root).issues.map(formatIssue)).toEqual([
    `${fixturePaths.track}: this is not UTF-8; save the file as UTF-8`,
  ]);
});

test('the hidden metadata files that macOS creates are ignored', () => {
  writeCourse(root, validFixture());
  writeFileSync(join(root, fixtureFolder, '._track.json'), Buffer.from([0, 5, 22, 7]));
  expect(buildContent(root).issues).toEqual([]);
});

describe('with two courses in content/', () => {
  beforeEach(() => {
    writeCourse(root, buildFixtureWithTitle('Barges'));
    renameSync(join(root, fixtureFolder), join(root, 'content/barges'));
    writeCourse(root, buildFixtureWithTitle('Ferries'));
  });

  test('COURSE selects one by name or by path', () => {
    for (const courseName of ['barges', 'content/barges/', join(root, 'content/barges')]) {
      vi.stubEnv('COURSE', courseName);
      expect(readTitle()).toBe('Barges');
    }
  });

  test('the distributed systems course is the default', () => {
    renameSync(join(root, 'content/barges'), join(root, 'content/distributed-systems'));
    expect(readTitle()).toBe('Barges');
  });

  test('it’s an error if COURSE is unset or names a folder without a course', () => {
    expect(readTitle).toThrow(/barges, ferries.*COURSE=/);
    vi.stubEnv('COURSE', 'rafts');
    expect(readTitle).toThrow(`${join(root, 'rafts')} or ${join(root, 'content/rafts')}`);
  });

  test('the hash for the build ID and cache depends on the selected course’s content, but not its location', () => {
    const hashCourse = (courseName: string) => (vi.stubEnv('COURSE', courseName), hashWithCourse(root, []));
    cpSync(join(root, fixtureFolder), join(root, 'copy'), { recursive: true });
    expect(hashCourse('barges')).not.toBe(hashCourse('ferries'));
    expect(hashCourse('copy')).toBe(hashCourse('ferries'));
    writeCourse(root, buildFixtureWithTitle('Ferries, again'));
    expect(hashCourse('copy')).not.toBe(hashCourse('ferries'));
  });
});

test.each([
  ['https://example.org/issues/new?labels=mistake', true],
  ['mailto:course@example.org', true],
  ['http://example.org/', false],
  ['javascript:alert(1)', false],
  ['course@example.org', false],
])('%s is a valid URL for reporting mistakes: %s', (url, isValid) => {
  const fixture = validFixture();
  fixture.track.reportTo = url;
  writeCourse(root, fixture);
  const track = buildContent(root).files.find(({ name }) => name === 'track');
  expect(track?.json.includes(`"reportTo":"${url}"`) ?? false).toBe(isValid);
});

describe('content that the build would ignore', () => {
  const cardsFolder = fixturePaths.cards.replace(/[^/]+$/, '');
  const findProblems = () => {
    const { issues, warnings } = buildContent(root);
    return { errors: issues.map(formatIssue), warnings: warnings.map(formatIssue) };
  };
  const matchMisnamedFile = (path: string) => expect.stringContaining(`${path}: this file is ignored`);

  test.each(['more.json.txt', 'more.JSON', 'more.jsonc', 'more.json5', 'more.json.rtf', 'more.csv', 'more'])(
    'the file %s gets a warning',
    (name) => {
      writeCourse(root, validFixture());
      writeFileSync(join(root, cardsFolder, name), '{}');
      expect(findProblems()).toEqual({ errors: [], warnings: [matchMisnamedFile(cardsFolder + name)] });
    },
  );

  test('backups, notes and a JSON file’s source CSV get no warning', () => {
    writeCourse(root, validFixture());
    const leftovers = ['a.json~', 'a.json.bak', 'a.json.orig', 'a.json.swp', '#a.json#', '.DS_Store', 'notes.md'];
    for (const name of leftovers) writeFileSync(join(root, cardsFolder, name), '{');
    writeFileSync(join(root, fixturePaths.cards.replace(/json$/, 'csv')), 'a,b');
    expect(findProblems()).toEqual({ errors: [], warnings: [] });
  });

  test('a misnamed file or a duplicate key is an error in a strict course', () => {
    const fixture = validFixture();
    fixture.track.isStrict = true;
    writeCourse(root, fixture, (text) => text.replace('"isStrict"', '"isStrict": true, "isStrict"'));
    writeFileSync(join(root, fixtureFolder, 'questions.json.txt'), '{}');
    expect(findProblems()).toEqual({
      errors: [
        matchMisnamedFile(`${fixtureFolder}/questions.json.txt`.replace('//', '/')),
        expect.stringContaining('the earlier “isStrict” is ignored'),
      ],
      warnings: [],
    });
  });

  test('two entries that were merged by accident get one warning, with both line numbers', () => {
    writeCourse(root, validFixture());
    const entries = '{ "tombstones": [{\n"id": "a", "kind": "card", "reason": "Old.",\n"id": "b", "kind": "card"\n}] }';
    writeFileSync(join(root, fixtureFolder, 'tombstones.json'), entries);
    expect(findProblems().warnings).toEqual([
      expect.stringMatching(/tombstones\[0]: line 3: “id”.*line 2.*“id” and “kind”/),
    ]);
  });
});
