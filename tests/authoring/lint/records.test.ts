import { describe, expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import type { Section } from '#content/lessons/section.ts';
import {
  parseFixture,
  toContentFiles,
  lintFixtureAfter,
  failingSimulator,
  fixturePaths,
  recordPath,
  validFixture,
  validRecord,
  validRecordWithMessages,
  type CourseFixture,
} from '../fixture.ts';

const record = validRecord().id;

/** The issues that are left when the course has a recorded run, and a test has planted an error. */
const issuesWithRecord = (plant: (fixture: CourseFixture) => void) =>
  lintFixtureAfter((fixture) => {
    fixture.records.push(validRecord());
    plant(fixture);
  });

const first = <Thing>(things: readonly Thing[]): Thing => {
  const [thing] = things;
  if (thing === undefined) throw new Error('The fixture has at least one of each.');
  return thing;
};

type Ask = NonNullable<Extract<Section['screens'][number]['blocks'][number], { kind: 'record' }>['ask']>;

const ask = (change: Partial<Ask> = {}): Ask => ({
  title: 'A cut',
  prompt: 'Does the old leader take the write?',
  options: [
    { id: 'takes-it', text: 'It does', why: 'It has no majority.' },
    { id: 'waits', text: 'It waits', why: 'It has no majority.' },
  ],
  answer: 'waits',
  shownBefore: 2,
  ...change,
});

test('a sound record, and everything that may name it, has no issues', () => {
  expect(
    issuesWithRecord((fixture) => {
      for (const thing of [first(fixture.cards), first(fixture.items), first(fixture.concepts)]) {
        Object.assign(thing, { records: [record] });
      }
      Object.assign(fixture.section.screens[0]?.blocks[0] ?? {}, { records: [record] });
      fixture.section.screens[1]?.blocks.push({ kind: 'record', id: record, ask: ask() });
    }),
  ).toEqual([]);
});

describe('a record that does not exist is reported in', () => {
  const cases: readonly (readonly [string, (fixture: CourseFixture) => object, string])[] = [
    [
      'a paragraph',
      ({ section }) => first(first(section.screens).blocks),
      `${fixturePaths.section}: screens[0].blocks[0]`,
    ],
    ['a card', ({ cards }) => first(cards), `${fixturePaths.cards}: cards[0]`],
    ['a question', ({ items }) => first(items), `${fixturePaths.items}: items[0]`],
    ['a concept', ({ concepts }) => first(concepts), `${fixturePaths.concepts}: concepts[0]`],
  ];
  test.each(cases)('%s', (_, of, place) => {
    const issues = issuesWithRecord((fixture) => Object.assign(of(fixture), { records: [record, 'lost'] }));
    expect(issues).toEqual([`${place}.records[1]: there is no record lost`]);
  });

  test('a block that shows it', () => {
    const issues = lintFixtureAfter(({ section }) => section.screens[1]?.blocks.push({ kind: 'record', id: 'lost' }));
    expect(issues).toEqual([`${fixturePaths.section}: screens[1].blocks[4].id: there is no record lost`]);
  });
});

describe('a text that quotes a fact', () => {
  const quote = (fixture: CourseFixture, fact: string) => {
    fixture.records.push(validRecord());
    fixture.module.summary = `Why not? {record:${record}/${fact}}`;
  };

  test('says what the record says', () => {
    const fixture = validFixture();
    quote(fixture, 'write');
    expect(parseFixture(fixture).modules[0]?.module.value.summary).toBe('Why not? The lonely write timed out.');
  });

  test('is reported if the record has no such fact', () => {
    expect(lintFixtureAfter((fixture) => quote(fixture, 'read'))).toEqual([
      `${fixturePaths.module}: summary: no record has the fact {record:${record}/read}`,
    ]);
  });
});

test('a number needs no other source if a record supports its paragraph', () => {
  const issues = (records: object) =>
    issuesWithRecord(({ section }) =>
      Object.assign(first(first(section.screens).blocks), { text: 'An election took about 900 ms.', ...records }),
    );
  expect(issues({})).toEqual([expect.stringContaining('“about 900” looks measured, so name its source')]);
  expect(issues({ records: [record] })).toEqual([]);
});

describe('a question about a run', () => {
  const issues = (change: Partial<Ask>, shown = validRecord()) =>
    lintFixtureAfter((fixture) => {
      fixture.records.push(shown);
      fixture.section.screens[1]?.blocks.push({ kind: 'record', id: record, ask: ask(change) });
    });
  const place = `${fixturePaths.section}: screens[1].blocks[4].ask`;

  test('has one of its options as the answer', () => {
    expect(issues({ answer: 'lost' })).toEqual([`${place}.answer: there is no option lost`]);
  });

  test('comes before the last step, or before the last event if the run is drawn as a diagram', () => {
    expect(issues({ shownBefore: 4 })).toEqual([`${place}.shownBefore: nothing is left to predict`]);
    // The diagram has one command at the new leader, and two messages.
    expect(issues({ shownBefore: 2 }, validRecordWithMessages())).toEqual([]);
    expect(issues({ shownBefore: 3 }, validRecordWithMessages())).toEqual([
      `${place}.shownBefore: nothing is left to predict`,
    ]);
  });
});

test('a record in a file of another name is reported', () => {
  const fixture = validFixture();
  fixture.records.push(validRecord());
  const moved = recordPath('elsewhere');
  const files = toContentFiles(fixture).map((file) =>
    file.path === recordPath(record) ? { ...file, path: moved } : file,
  );
  const course = parseCourse(files, failingSimulator);
  expect(course.ok && lintCourse(course.value).map(formatIssue)).toEqual([
    `${moved}: id: the file of this record must be called ${record}.json`,
  ]);
});
