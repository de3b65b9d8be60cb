import { describe, expect, test } from 'vitest';
import type { Course } from '#authoring/course.ts';
import { formatIssue } from '#authoring/issue.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import type { RunSimulation } from '#authoring/parse/expand-runs.ts';
import { computeReleaseDigest, computeLegacyDigest } from '#authoring/release/digests.ts';
import { buildNextLedger, checkRevisions, findUnversionedEdits } from '#authoring/release/releases.ts';
import { ok } from '#base/result.ts';
import {
  addTwin,
  parseFixture,
  toContentFiles,
  getFixtureItem,
  fixturePaths,
  validFixture,
  validRecord,
  type CourseFixture,
} from '../fixture.ts';

function released(prepare: (fixture: CourseFixture) => void, read = parseFixture): CourseFixture {
  const fixture = validFixture();
  prepare(fixture);
  fixture.released = buildNextLedger(read(fixture));
  return fixture;
}

const editedIds = (course: Course) => findUnversionedEdits(course).map(({ value }) => value.id);

/** Reads a course with a simulator whose runs end in this sentence. */
const simulatedAs =
  (text: string) =>
  (fixture: CourseFixture): Course => {
    const runSimulation: RunSimulation = () =>
      ok({
        nodes: [
          { id: 'n0', name: 'A' },
          { id: 'n1', name: 'B' },
        ],
        events: [
          { kind: 'crash', at: 4, node: 'n0', text: 'A crashes.' },
          { kind: 'restart', at: 8, node: 'n0', text },
        ],
      });
    const course = parseCourse(toContentFiles(fixture), runSimulation);
    if (!course.ok) throw new Error(course.error.map(formatIssue).join('\n'));
    return course.value;
  };

describe('a digest covers only what the author wrote', () => {
  test('another run of the same simulation is no edit, but another simulation is', () => {
    const simulation = { protocol: 'raft', moves: ['Crash A', 'Restart A'] };
    const fixture = released(({ section }) => {
      const blocks = section.screens?.flatMap((screen) => screen.blocks);
      const figure = blocks?.find(({ kind }) => kind === 'figure') ?? {};
      Object.assign(figure, { nodes: undefined, events: undefined, simulation });
    }, simulatedAs('A starts again.'));
    expect(editedIds(simulatedAs('A restarts.')(fixture))).toEqual([]);
    simulation.moves.push('Crash B');
    expect(editedIds(simulatedAs('A starts again.')(fixture))).toEqual([fixture.section.id]);
  });

  test('a quoted fact that a new run has changed is no edit', () => {
    const record = validRecord();
    const fixture = released(({ records, cards }) => {
      records.push(record);
      Object.assign(cards[1] ?? {}, { answer: `{record:${record.id}/write}` });
    });
    record.facts = [{ id: 'write', text: 'The lonely write failed.' }];
    expect(editedIds(parseFixture(fixture))).toEqual([]);
  });

  test('what a command writes into the file is left out', () => {
    const ran = (version: string, how = 'run') =>
      computeReleaseDigest('section', { blocks: [{ checked: { how, version } }] });
    expect(ran('etcd 3.4')).toBe(ran('etcd 3.6'));
    expect(ran('etcd 3.4', 'read')).not.toBe(ran('etcd 3.6', 'read'));
    const proven = (states: number) =>
      computeReleaseDigest('puzzle', {
        repair: { choices: [{ goodTruth: { states } }], kit: { proofs: { [states]: {} } } },
      });
    expect(proven(1)).toBe(proven(2));
  });

  test('a twin is edited with its question, but the question is not edited with its twin', () => {
    const fixture = released(addTwin);
    const question = getFixtureItem(fixture, 'single');
    Object.assign(question.twin ?? {}, { instead: 'There is thick fog.' });
    expect(editedIds(parseFixture(fixture))).toEqual(['same-in-fog']);
    fixture.released = buildNextLedger(parseFixture(fixture));
    question.rev = '1.1';
    expect(editedIds(parseFixture(fixture))).toEqual([]);
    question.prompt += ' Think twice.';
    expect(editedIds(parseFixture(fixture))).toEqual(['same-in-fog']);
  });
});

describe('a digest of the old kind', () => {
  function courseWith(digest: (card: object) => string): Course {
    const fixture = validFixture();
    fixture.released = { 'reply-is-lost': { kind: 'card', rev: '1.0', digest: digest(fixture.cards[1] ?? {}) } };
    return parseFixture(fixture);
  }

  test('gives no warning while it matches', () =>
    expect(findAdvisoryWarnings(courseWith(computeLegacyDigest))).toEqual([]));

  test('gives only a warning if it does not match', () => {
    const course = courseWith(() => '0123456789abcdef');
    expect(checkRevisions(course)).toEqual([]);
    expect(findAdvisoryWarnings(course)).toMatchObject([{ file: fixturePaths.cards, path: 'cards[1].rev' }]);
  });
});
