/**
 * A single run of the content check reports every independent error, and no error that's only caused by another one.
 */
import { expect, test } from 'vitest';
import { findContentIssues } from '#authoring/build-content.ts';
import { formatIssue } from '#authoring/issue.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import { runSimulation } from '#authoring/parse/run-simulation.ts';
import { buildNextLedger } from '#authoring/release/releases.ts';
import { parseFixture, toContentFiles, getFixtureItem, fixturePaths, type CourseFixture } from './fixture.ts';
import { getFixtureAsk, getFixtureStep, stepsFixture } from './steps-fixture.ts';

/**
 * Applies `editFixture` to the steps fixture, and expects one issue containing each of `expectedMessages`, in order. If
 * `invalidJsonPath` is given, that file's text is replaced with invalid JSON.
 */
function expectIssues(
  editFixture: (fixture: CourseFixture) => unknown,
  expectedMessages: readonly string[],
  invalidJsonPath?: string,
): void {
  const fixture = stepsFixture();
  editFixture(fixture);
  const files = toContentFiles(fixture).map((file) => (file.path === invalidJsonPath ? { ...file, text: '{' } : file));
  expect(findContentIssues(parseCourse(files, runSimulation)).map(formatIssue)).toEqual(
    expectedMessages.map((message) => expect.stringContaining(message)),
  );
}

const assignFields = (target: object | undefined, fields: object): object => Object.assign(target ?? {}, fields);

const buildTable = (firstColumnFields: object = {}, firstCell = 'open') => ({
  kind: 'table',
  meaning: 'The quays.',
  columns: [
    { id: 'north', label: 'N', ...firstColumnFields },
    { id: 'south', label: 'S' },
  ],
  rows: [{ id: 'quay', label: 'quay', cells: [firstCell, 'open'] }],
});
const TOO_WIDE_WORD = 'incomprehensibilitiesandmoreofthem';
/**
 * Sets `fields` on the step `who-has-a-quay`, which is safe to edit because no other picture is based on its picture.
 * Its action is replaced with a multiple-choice question, which doesn't change the picture.
 */
const editPictureStep = (fixture: CourseFixture, fields: object): object =>
  assignFields(getFixtureStep(fixture, 'who-has-a-quay'), { ask: getFixtureAsk(fixture, 'choose'), ...fields });

test('reports a misspelt row, an invalid state and a word that’s too wide in the same step', () => {
  const after = { meaning: 'Later.', set: { 'qauy.north': 'shut' } };
  expectIssues(
    (fixture) => editPictureStep(fixture, { picture: buildTable({ state: 'dead' }, TOO_WIDE_WORD), after }),
    ['“state” must be', 'no part “qauy”', 'the table needs'],
  );
});

test('reports a misspelt row, an invalid state and a word that’s too wide in the same picture change', () => {
  const after = {
    meaning: 'Later.',
    set: { 'qauy.north': 'shut', 'north.state': 'dead', 'quay.south': TOO_WIDE_WORD },
  };
  expectIssues(
    (fixture) => editPictureStep(fixture, { picture: buildTable(), after }),
    ['no part “qauy”', '“state” must be', 'the table needs'],
  );
});

test('a message to an unknown lane doesn’t hide a label that’s too long', () => {
  const lanes = buildTable().columns;
  const events = [
    { from: 'north', to: 'suoth', label: 'ferry' },
    { at: 'north', label: 'a far too long remark '.repeat(3) },
  ];
  expectIssues(
    (fixture) => editPictureStep(fixture, { picture: { kind: 'sequence', meaning: 'A crossing.', lanes, events } }),
    ['no lane “suoth”', 'leaves the picture'],
  );
});

test('a picture based on an invalid picture reports only its own errors', () => {
  const picture = { basedOn: 'who-has-a-quay', meaning: 'Then.', set: { 'qauy.north': 'shut' } };
  expectIssues(
    (fixture) => {
      editPictureStep(fixture, { picture: buildTable({}, TOO_WIDE_WORD) });
      assignFields(getFixtureStep(fixture, 'why-wait'), { picture });
    },
    ['in “who-has-a-quay”: the table needs', 'in “why-wait”: the picture has no part “qauy”'],
  );
});

test('an unparsable picture causes no further errors in its changes or in pictures based on it', () => {
  expectIssues(
    (fixture) => assignFields(getFixtureStep(fixture, 'how-many').picture, { nodes: 'north and south' }),
    ['“nodes” must be'],
  );
});

test('a misspelt key is checked as if it were the intended key', () => {
  expectIssues(
    (fixture) => {
      assignFields(getFixtureStep(fixture, 'how-many'), { text: undefined, txet: 'It sails [@gossip].' });
    },
    ['Did you mean “text”?', 'steps[0].text: there is no source gossip'],
  );
});

test('a schema error doesn’t hide errors in the same entry, the same file or other files', () => {
  expectIssues(
    (fixture) => {
      assignFields(fixture.cards[0], { prompt: undefined, concept: 'no-such-concept' });
      assignFields(fixture.cards[1], { paragraph: 'two-harbours#nowhere' });
      fixture.module.summary = 'It works [@gossip].';
    },
    ['“prompt” is missing', 'no concept no-such-concept', 'no paragraph', 'no source gossip'],
  );
});

test('an unparsable answer isn’t also reported as missing', () => {
  expectIssues(
    (fixture) => {
      assignFields(getFixtureAsk(fixture, 'choose').options[1], { isRight: 'yes' });
      assignFields(getFixtureAsk(fixture, 'dial').positions[1], { values: [] });
    },
    ['“isRight” must be true or false', 'needs a value for each reading'],
  );
});

test('references to a step aren’t reported while its ID is missing', () => {
  expectIssues(
    (fixture) => assignFields(getFixtureStep(fixture, 'two-are-enough'), { id: undefined }),
    ['“id” is missing'],
  );
});

test('a file with invalid JSON suppresses reference errors, but not errors within other files', () => {
  expectIssues(
    (fixture) => assignFields(fixture.cards[0], { prompt: 'A ferry needs {{two}} {{harbours}}.' }),
    ['line 1', 'a cloze hides one thing'],
    fixturePaths.section,
  );
});

test('a failed simulation and a duplicate ID don’t hide other errors', () => {
  expectIssues(
    (fixture) => {
      assignFields(getFixtureAsk(fixture, 'predict'), {
        run: { simulation: { protocol: 'pigeons', moves: ['A crashes'] } },
      });
      assignFields(getFixtureItem(fixture, 'numeric'), { id: getFixtureItem(fixture, 'single').id });
      getFixtureStep(fixture, 'how-many').why = undefined;
    },
    ['there is no protocol pigeons', 'is also used', 'add a “why”'],
  );
});

test('a new card that duplicates the ID of a later, released card isn’t asked to increase its revision', () => {
  expectIssues(
    (fixture) => {
      const releasedCard = assignFields(fixture.cards[1], { rev: '1.2' }) as CourseFixture['cards'][number];
      fixture.released = buildNextLedger(parseFixture(fixture));
      fixture.cards.unshift({ ...releasedCard, rev: undefined });
    },
    ['is also used'],
  );
});
