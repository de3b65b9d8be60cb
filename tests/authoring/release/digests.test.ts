import { describe, expect, test } from 'vitest';
import type { Course } from '#authoring/course.ts';
import { issueLine } from '#authoring/issue.ts';
import { warningsOf } from '#authoring/lint/warnings.ts';
import { parse } from '#authoring/parse/parse.ts';
import type { RunSimulation } from '#authoring/parse/expand-runs.ts';
import { digestOf, oldDigestOf } from '#authoring/release/digests.ts';
import { nextLedger, releaseIssues, unmarkedEdits } from '#authoring/release/releases.ts';
import { ok } from '#base/result.ts';
import { addTwin, courseOf, filesOf, item, paths, soundFixture, soundRecord, type Fixture } from '../fixture.ts';

function released(prepare: (fixture: Fixture) => void, read = courseOf): Fixture {
  const fixture = soundFixture();
  prepare(fixture);
  fixture.released = nextLedger(read(fixture));
  return fixture;
}

const editedIds = (course: Course) => unmarkedEdits(course).map(({ value }) => value.id);

/** Reads a course with a simulator whose runs end in this sentence. */
const simulatedAs =
  (text: string) =>
  (fixture: Fixture): Course => {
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
    const course = parse(filesOf(fixture), runSimulation);
    if (!course.ok) throw new Error(course.error.map(issueLine).join('\n'));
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
    const record = soundRecord();
    const fixture = released(({ records, cards }) => {
      records.push(record);
      Object.assign(cards[1] ?? {}, { answer: `{record:${record.id}/write}` });
    });
    record.facts = [{ id: 'write', text: 'The lonely write failed.' }];
    expect(editedIds(courseOf(fixture))).toEqual([]);
  });

  test('what a command writes into the file is left out', () => {
    const ran = (version: string, how = 'run') => digestOf('section', { blocks: [{ checked: { how, version } }] });
    expect(ran('etcd 3.4')).toBe(ran('etcd 3.6'));
    expect(ran('etcd 3.4', 'read')).not.toBe(ran('etcd 3.6', 'read'));
    const proven = (states: number) =>
      digestOf('puzzle', { repair: { choices: [{ goodTruth: { states } }], kit: { proofs: { [states]: {} } } } });
    expect(proven(1)).toBe(proven(2));
  });

  test('a twin is edited with its question, but the question is not edited with its twin', () => {
    const fixture = released(addTwin);
    const question = item(fixture, 'single');
    Object.assign(question.twin ?? {}, { instead: 'There is thick fog.' });
    expect(editedIds(courseOf(fixture))).toEqual(['same-in-fog']);
    fixture.released = nextLedger(courseOf(fixture));
    question.rev = '1.1';
    expect(editedIds(courseOf(fixture))).toEqual([]);
    question.prompt += ' Think twice.';
    expect(editedIds(courseOf(fixture))).toEqual(['same-in-fog']);
  });
});

describe('a digest of the old kind', () => {
  function courseWith(digest: (card: object) => string): Course {
    const fixture = soundFixture();
    fixture.released = { 'reply-is-lost': { kind: 'card', rev: '1.0', digest: digest(fixture.cards[1] ?? {}) } };
    return courseOf(fixture);
  }

  test('gives no warning while it matches', () => expect(warningsOf(courseWith(oldDigestOf))).toEqual([]));

  test('gives only a warning if it does not match', () => {
    const course = courseWith(() => '0123456789abcdef');
    expect(releaseIssues(course)).toEqual([]);
    expect(warningsOf(course)).toMatchObject([{ file: paths.cards, path: 'cards[1].rev' }]);
  });
});
