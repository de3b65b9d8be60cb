/** Checks which commands fail for each kind of mistake in the content. */
import { expect, test, vi } from 'vitest';
import { buildContent } from '#authoring/build-content.ts';
import { printCheckResult } from '#authoring/commands/print-check.ts';
import type { ContentIssue } from '#authoring/issue.ts';
import { buildNextLedger } from '#authoring/release/releases.ts';
import { decideBuildVerdict } from '#authoring/verdict.ts';
import { parseFixture, toContentFiles, getFixtureItem, validFixture, type CourseFixture } from './fixture.ts';

type FixtureEdit = (fixture: CourseFixture) => unknown;

/**
 * Applies `edit` to a released course, and returns the commands that then fail: `serve` (`npm start`), `publish` (a
 * production build) and `check` (the content check).
 */
function listFailingCommands(edit: FixtureEdit): readonly string[] {
  vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const fixture = validFixture();
  fixture.released = buildNextLedger(parseFixture(fixture));
  edit(fixture);
  const buildResult = buildContent('.', toContentFiles(fixture));
  const stoppedBuilds = (['serve', 'publish'] as const).filter(
    (purpose) => decideBuildVerdict(buildResult, purpose).mustStop,
  );
  return [...stoppedBuilds, ...(printCheckResult(buildResult) === 0 ? [] : ['check'])];
}

const addCard = ({ cards }: CourseFixture, overrides: object): number =>
  cards.push({ ...cards[0]!, id: 'added', ...overrides });
const addConcept = ({ concepts }: CourseFixture, overrides: object): number =>
  concepts.push({ ...concepts[0]!, id: 'added', lookAlikes: [], ...overrides });

test.each<[string, FixtureEdit]>([
  ['a card that is not in released.json yet', (fixture) => addCard(fixture, {})],
  ['"isStrict": false', ({ track }) => (track.isStrict = false)],
  ['a numbered gap', (fixture) => addCard(fixture, { prompt: 'It {{c1::floats}}.', answer: undefined })],
])('%s stops nothing', (_, edit) => expect(listFailingCommands(edit)).toEqual([]));

test.each<[string, FixtureEdit]>([
  ['house style', ({ track, module }) => ((track.isStrict = true), (module.summary = 'It works!'))],
  ['a key concept without cards', (fixture) => addConcept(fixture, {})],
  ['a concept that belongs to no key concept', (fixture) => addConcept(fixture, { isKey: false })],
  ['an order that names an unknown concept', ({ track }) => (track.conceptOrder = ['tunnel'])],
  ['a card with two gaps', (fixture) => addCard(fixture, { prompt: '{{One}} or {{two}}.', answer: undefined })],
  ['an unknown hue', ({ module }) => (module.hue = 'rust')],
])('%s stops only the content check', (_, edit) => expect(listFailingCommands(edit)).toEqual(['check']));

test.each<[string, FixtureEdit]>([
  ['an edited card with its released revision', ({ cards }) => (cards[0]!.note = 'A new note.')],
  ['an edited question with its released revision', (fixture) => (getFixtureItem(fixture, 'numeric').answer = 40)],
  ['a removed question without a tombstone', ({ items }) => items.pop()],
  ['a reused id', ({ cards, tombstones }) => tombstones.push({ id: cards[0]!.id, kind: 'card', reason: 'Wrong.' })],
  ['a check that is too short to pass', (fixture) => Object.assign(fixture, { released: {} }).items.splice(3)],
])('%s also stops a build, but not npm start', (_, edit) =>
  expect(listFailingCommands(edit)).toEqual(['publish', 'check']),
);

test.each<[string, FixtureEdit]>([
  ['a card on an unknown concept', (fixture) => addCard(fixture, { concept: 'lost' })],
  ['a card without an answer', (fixture) => addCard(fixture, { prompt: 'Why?', answer: undefined })],
  ['a missing required key', (fixture) => addCard(fixture, { prompt: undefined })],
  [
    'a question with no right option',
    (fixture) => getFixtureItem(fixture, 'single').options.map((option) => delete option.isRight),
  ],
])('%s stops everything', (_, edit) => expect(listFailingCommands(edit)).toEqual(['serve', 'publish', 'check']));

const styleIssue: ContentIssue = { file: 'a.json', path: 'title', reason: 'too loud', severity: 'style' };

test('when a build stops, the report lists only the issues that stopped it', () => {
  const issues = [styleIssue, { file: 'b.json', path: 'id', reason: 'it is missing' }];
  expect(decideBuildVerdict({ issues, warnings: [] }, 'serve').report).toMatch(
    /\b1 issue:\nb\.json: id: it is missing\n.*can’t show the course.*$/,
  );
});

test('warnings are grouped by file, start with the most serious, and are truncated when there are many', () => {
  const progressIssue: ContentIssue = { file: 'b.json', path: 'rev', reason: 'raise it', severity: 'progress' };
  const issues = [...Array.from({ length: 40 }, () => styleIssue), progressIssue];
  const lines = decideBuildVerdict({ issues, warnings: [] }, 'serve').report?.split('\n') ?? [];
  expect(lines.slice(0, 5)).toEqual([
    'The content has 41 warnings:',
    'b.json',
    '  rev: raise it',
    'a.json',
    '  title: too loud',
  ]);
  // Only 25 of the 41 warnings are printed (`MAX_PRINTED_WARNINGS`).
  expect(lines.at(-1)).toMatch(/16 more.*content:check/);
});
