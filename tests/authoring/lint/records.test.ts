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

const recordId = validRecord().id;

/** Adds a recorded run to the fixture course, applies `editFixture`, and returns the linter's issues. */
const lintWithRecord = (editFixture: (fixture: CourseFixture) => void) =>
  lintFixtureAfter((fixture) => {
    fixture.records.push(validRecord());
    editFixture(fixture);
  });

const getFirst = <Value>(values: readonly Value[]): Value => {
  const [value] = values;
  if (value === undefined) throw new Error('The fixture has at least one of each.');
  return value;
};

type RecordAsk = NonNullable<Extract<Section['screens'][number]['blocks'][number], { kind: 'record' }>['ask']>;

const ask = (overrides: Partial<RecordAsk> = {}): RecordAsk => ({
  title: 'A cut',
  prompt: 'Does the old leader take the write?',
  options: [
    { id: 'takes-it', text: 'It does', why: 'It has no majority.' },
    { id: 'waits', text: 'It waits', why: 'It has no majority.' },
  ],
  answer: 'waits',
  shownBefore: 2,
  ...overrides,
});

test('a valid record has no issues, wherever it’s referenced', () => {
  expect(
    lintWithRecord((fixture) => {
      for (const referrer of [getFirst(fixture.cards), getFirst(fixture.items), getFirst(fixture.concepts)]) {
        Object.assign(referrer, { records: [recordId] });
      }
      Object.assign(fixture.section.screens[0]?.blocks[0] ?? {}, { records: [recordId] });
      fixture.section.screens[1]?.blocks.push({ kind: 'record', id: recordId, ask: ask() });
    }),
  ).toEqual([]);
});

describe('a reference to an unknown record is reported in', () => {
  const cases: readonly (readonly [string, (fixture: CourseFixture) => object, string])[] = [
    [
      'a paragraph',
      ({ section }) => getFirst(getFirst(section.screens).blocks),
      `${fixturePaths.section}: screens[0].blocks[0]`,
    ],
    ['a card', ({ cards }) => getFirst(cards), `${fixturePaths.cards}: cards[0]`],
    ['a question', ({ items }) => getFirst(items), `${fixturePaths.items}: items[0]`],
    ['a concept', ({ concepts }) => getFirst(concepts), `${fixturePaths.concepts}: concepts[0]`],
  ];
  test.each(cases)('%s', (_, getReferrer, location) => {
    const issues = lintWithRecord((fixture) => Object.assign(getReferrer(fixture), { records: [recordId, 'lost'] }));
    expect(issues).toEqual([`${location}.records[1]: there is no record lost`]);
  });

  test('a record block', () => {
    const issues = lintFixtureAfter(({ section }) => section.screens[1]?.blocks.push({ kind: 'record', id: 'lost' }));
    expect(issues).toEqual([`${fixturePaths.section}: screens[1].blocks[4].id: there is no record lost`]);
  });
});

describe('text that quotes a recorded fact', () => {
  const quoteFact = (fixture: CourseFixture, factId: string) => {
    fixture.records.push(validRecord());
    fixture.module.summary = `Why not? {record:${recordId}/${factId}}`;
  };

  test('is expanded to the fact’s text', () => {
    const fixture = validFixture();
    quoteFact(fixture, 'write');
    expect(parseFixture(fixture).modules[0]?.module.value.summary).toBe('Why not? The lonely write timed out.');
  });

  test('is reported if the record has no such fact', () => {
    expect(lintFixtureAfter((fixture) => quoteFact(fixture, 'read'))).toEqual([
      `${fixturePaths.module}: summary: no record has the fact {record:${recordId}/read}`,
    ]);
  });
});

test('a number needs no other source if a record supports its paragraph', () => {
  const lintParagraph = (extraFields: object) =>
    lintWithRecord(({ section }) =>
      Object.assign(getFirst(getFirst(section.screens).blocks), {
        text: 'An election took about 900 ms.',
        ...extraFields,
      }),
    );
  expect(lintParagraph({})).toEqual([expect.stringContaining('“about 900” looks measured, so name its source')]);
  expect(lintParagraph({ records: [recordId] })).toEqual([]);
});

describe('a question about a run', () => {
  const lintAsk = (overrides: Partial<RecordAsk>, record = validRecord()) =>
    lintFixtureAfter((fixture) => {
      fixture.records.push(record);
      fixture.section.screens[1]?.blocks.push({ kind: 'record', id: recordId, ask: ask(overrides) });
    });
  const location = `${fixturePaths.section}: screens[1].blocks[4].ask`;

  test('must have one of its options as the answer', () => {
    expect(lintAsk({ answer: 'lost' })).toEqual([`${location}.answer: there is no option lost`]);
  });

  test('must come before the last step, or before the last event if the run is drawn as a diagram', () => {
    expect(lintAsk({ shownBefore: 4 })).toEqual([`${location}.shownBefore: nothing is left to predict`]);
    // The diagram has one command at the new leader, and two messages.
    expect(lintAsk({ shownBefore: 2 }, validRecordWithMessages())).toEqual([]);
    expect(lintAsk({ shownBefore: 3 }, validRecordWithMessages())).toEqual([
      `${location}.shownBefore: nothing is left to predict`,
    ]);
  });
});

test('a record whose file name doesn’t match its ID is reported', () => {
  const fixture = validFixture();
  fixture.records.push(validRecord());
  const wrongPath = recordPath('elsewhere');
  const files = toContentFiles(fixture).map((file) =>
    file.path === recordPath(recordId) ? { ...file, path: wrongPath } : file,
  );
  const course = parseCourse(files, failingSimulator);
  expect(course.ok && lintCourse(course.value).map(formatIssue)).toEqual([
    `${wrongPath}: id: the file of this record must be called ${recordId}.json`,
  ]);
});
