/** One run of the check names every fault that stands on its own, and nothing that only follows from another. */
import { expect, test } from 'vitest';
import { findContentIssues } from '#authoring/build-content.ts';
import { formatIssue } from '#authoring/issue.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import { runSimulation } from '#authoring/parse/run-simulation.ts';
import { buildNextLedger } from '#authoring/release/releases.ts';
import { parseFixture, toContentFiles, getFixtureItem, fixturePaths, type CourseFixture } from './fixture.ts';
import { getFixtureAsk, getFixtureStep, stepsFixture } from './steps-fixture.ts';

function check(plant: (fixture: CourseFixture) => unknown, faults: readonly string[], unreadable?: string): void {
  const fixture = stepsFixture();
  plant(fixture);
  const files = toContentFiles(fixture).map((file) => (file.path === unreadable ? { ...file, text: '{' } : file));
  expect(findContentIssues(parseCourse(files, runSimulation)).map(formatIssue)).toEqual(
    faults.map((fault) => expect.stringContaining(fault)),
  );
}

const set = (target: object | undefined, keys: object): object => Object.assign(target ?? {}, keys);

const table = (column: object = {}, cell = 'open') => ({
  kind: 'table',
  meaning: 'The quays.',
  columns: [
    { id: 'north', label: 'N', ...column },
    { id: 'south', label: 'S' },
  ],
  rows: [{ id: 'quay', label: 'quay', cells: [cell, 'open'] }],
});
const WIDE = 'incomprehensibilitiesandmoreofthem';
/** No other picture is based on this one, and its action changes nothing in it. */
const draw = (fixture: CourseFixture, keys: object): object =>
  set(getFixtureStep(fixture, 'who-has-a-quay'), { ask: getFixtureAsk(fixture, 'choose'), ...keys });

test('a misspelt row, an invalid state and a wide word in one step', () => {
  const after = { meaning: 'Later.', set: { 'qauy.north': 'shut' } };
  check(
    (fixture) => draw(fixture, { picture: table({ state: 'dead' }, WIDE), after }),
    ['“state” must be', 'no part “qauy”', 'the table needs'],
  );
});

test('the same three in one change', () => {
  const after = { meaning: 'Later.', set: { 'qauy.north': 'shut', 'north.state': 'dead', 'quay.south': WIDE } };
  check(
    (fixture) => draw(fixture, { picture: table(), after }),
    ['no part “qauy”', '“state” must be', 'the table needs'],
  );
});

test('a message to nowhere does not hide a label that is too long', () => {
  const lanes = table().columns;
  const events = [
    { from: 'north', to: 'suoth', label: 'ferry' },
    { at: 'north', label: 'a far too long remark '.repeat(3) },
  ];
  check(
    (fixture) => draw(fixture, { picture: { kind: 'sequence', meaning: 'A crossing.', lanes, events } }),
    ['no lane “suoth”', 'leaves the picture'],
  );
});

test('a picture that is based on a faulty one adds only its own faults', () => {
  const picture = { basedOn: 'who-has-a-quay', meaning: 'Then.', set: { 'qauy.north': 'shut' } };
  check(
    (fixture) => {
      draw(fixture, { picture: table({}, WIDE) });
      set(getFixtureStep(fixture, 'why-wait'), { picture });
    },
    ['in “who-has-a-quay”: the table needs', 'in “why-wait”: the picture has no part “qauy”'],
  );
});

test('a picture that cannot be read is not missed by its changes, nor by those that are based on it', () => {
  check(
    (fixture) => set(getFixtureStep(fixture, 'how-many').picture, { nodes: 'north and south' }),
    ['“nodes” must be'],
  );
});

test('a misspelt key is read as the key that was meant', () => {
  check(
    (fixture) => {
      set(getFixtureStep(fixture, 'how-many'), { text: undefined, txet: 'It sails [@gossip].' });
    },
    ['Did you mean “text”?', 'steps[0].text: there is no source gossip'],
  );
});

test('a schema error hides neither the rest of its entry, nor its file, nor other files', () => {
  check(
    (fixture) => {
      set(fixture.cards[0], { prompt: undefined, concept: 'no-such-concept' });
      set(fixture.cards[1], { paragraph: 'two-harbours#nowhere' });
      fixture.module.summary = 'It works [@gossip].';
    },
    ['“prompt” is missing', 'no concept no-such-concept', 'no paragraph', 'no source gossip'],
  );
});

test('an answer that cannot be read is not also said to be missing', () => {
  check(
    (fixture) => {
      set(getFixtureAsk(fixture, 'choose').options[1], { isRight: 'yes' });
      set(getFixtureAsk(fixture, 'dial').positions[1], { values: [] });
    },
    ['“isRight” must be true or false', 'needs a value for each reading'],
  );
});

test('references to a step that has lost its id wait until it has one again', () => {
  check((fixture) => set(getFixtureStep(fixture, 'two-are-enough'), { id: undefined }), ['“id” is missing']);
});

test('a file that is no JSON holds back the references, but not what is wrong inside other files', () => {
  check(
    (fixture) => set(fixture.cards[0], { prompt: 'A ferry needs {{two}} {{harbours}}.' }),
    ['line 1', 'a cloze hides one thing'],
    fixturePaths.section,
  );
});

test('a simulation that fails and a repeated id hide nothing', () => {
  check(
    (fixture) => {
      set(getFixtureAsk(fixture, 'predict'), { run: { simulation: { protocol: 'pigeons', moves: ['A crashes'] } } });
      set(getFixtureItem(fixture, 'numeric'), { id: getFixtureItem(fixture, 'single').id });
      getFixtureStep(fixture, 'how-many').why = undefined;
    },
    ['there is no protocol pigeons', 'is also used', 'add a “why”'],
  );
});

test('a new card that takes the id of a later, released one isn’t told to raise its revision', () => {
  check(
    (fixture) => {
      const released = set(fixture.cards[1], { rev: '1.2' }) as CourseFixture['cards'][number];
      fixture.released = buildNextLedger(parseFixture(fixture));
      fixture.cards.unshift({ ...released, rev: undefined });
    },
    ['is also used'],
  );
});
