import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { buildContent } from '#authoring/build-content.ts';
import { main as release } from '#authoring/commands/release-content.ts';
import { readContent } from '#authoring/parse/read-content.ts';
import { writeContentFile } from '#authoring/write-content.ts';
import { writeCourse } from '../course-on-disk.ts';
import { fixturePaths, validFixture } from '../fixture.ts';

let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'course-'));
  vi.spyOn(console, 'log').mockReturnValue();
  vi.spyOn(console, 'error').mockReturnValue();
  const fixture = validFixture();
  for (const card of fixture.cards) card.rev = '1.9';
  writeCourse(root, fixture, (text) => text.replaceAll('\n', '\r\n'));
  release(root);
  return () => {
    vi.restoreAllMocks();
    rmSync(root, { recursive: true });
  };
});

const textOf = (path: string) => readFileSync(join(root, path), 'utf8');
const edit = (path: string, from: string, to: string) =>
  writeFileSync(join(root, path), textOf(path).replace(from, to));
const revisions = () => buildContent(root).course?.modules[0]?.cards.map(({ value }) => value.rev);

test('a release raises the minor revision of each edited card, and of no other', () => {
  edit(fixturePaths.cards, 'The letter or the reply.', 'Either of the two.');
  edit(fixturePaths.cards, 'Why is there a ferry?', 'Why does a ferry run?');
  expect(release(root)).toBe(0);
  expect(revisions()).toEqual(['1.9', '1.10', '1.10']);
  expect(buildContent(root).issues).toEqual([]);
  const released = readContent(root);
  expect(release(root)).toBe(0);
  expect(readContent(root)).toEqual(released);
});

test('a first revision is added as one line, and the rest of the file is as the formatter lays it out', () => {
  edit(fixturePaths.section, 'At the quay', 'On the quay');
  writeContentFile(join(root, 'formatted.json'), textOf(fixturePaths.section));
  release(root);
  const withRevision = textOf('formatted.json').replace('"two-harbours",', '"two-harbours",\n  "rev": "1.1",');
  expect(textOf(fixturePaths.section)).toBe(withRevision);
});

test('a revision that the author has raised is kept', () => {
  edit(fixturePaths.cards, '"1.9"', '"2.0", "revReason": "It asks for something else."');
  edit(fixturePaths.cards, '{{two}}', '{{both}}');
  expect(release(root)).toBe(0);
  expect(revisions()).toEqual(['2.0', '1.9', '1.9']);
});

test('a digest of the old kind is replaced without a new revision, and the next edit is noticed', () => {
  const ledger = textOf(fixturePaths.released);
  writeFileSync(join(root, fixturePaths.released), ledger.replaceAll(/written-\w+/g, '0123456789abcdef'));
  expect(buildContent(root).issues).toEqual([]);
  expect(release(root)).toBe(0);
  expect(revisions()).toEqual(['1.9', '1.9', '1.9']);
  expect(textOf(fixturePaths.released)).toBe(ledger);
  edit(fixturePaths.cards, 'Why is there a ferry?', 'Why does a ferry run?');
  expect(buildContent(root).issues).toMatchObject([{ reason: expect.stringContaining('it was edited since') }]);
});

test('a flaw that would not stop a build does not stop a release either', () => {
  edit(fixturePaths.module, '"hue": "teal"', '"hue": "rust"');
  edit(fixturePaths.cards, 'Why is there a ferry?', 'Why does a ferry run?');
  expect(release(root)).toBe(0);
  expect(buildContent(root).issues).toMatchObject([{ path: 'hue' }]);
});

test('nothing is written while the content has another issue', () => {
  edit(fixturePaths.cards, 'The letter or the reply.', 'Either of the two [@gossip].');
  const before = readContent(root);
  expect(release(root)).toBe(1);
  expect(readContent(root)).toEqual(before);
});
