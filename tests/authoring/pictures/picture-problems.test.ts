import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findPictureWarnings } from '#authoring/lint/picture-rules.ts';
import { findPictureProblems } from '#authoring/pictures/picture-problems.ts';
import { picture as pictureSchema } from '#content/figures/picture.ts';
import { step as stepSchema } from '#content/lessons/step.ts';
import { findCodeBlocks } from '#tests/docs/code-blocks.ts';
import { parseFixture, type CourseFixture } from '../fixture.ts';
import { getFixtureAsk, getFixtureStep, lintStepsAfter, stepsFixture } from '../steps-fixture.ts';

const examplesIn = (guide: string): Record<string, unknown>[] =>
  [...readFileSync(`docs/how-to/${guide}.md`, 'utf8').matchAll(/```json\n(.*?)```/gs)].map(([, json]) =>
    JSON.parse(json!),
  );
const examples = Object.fromEntries(examplesIn('draw-a-picture').map((each) => [each['kind'], each]));

function faultsOf(keys: object): readonly string[] {
  const step = stepSchema.parse({ id: 'step', ...keys });
  const { errors, flaws } = findPictureProblems([step], step);
  return [...errors, ...flaws];
}

const changed = (kind: string, change: object) => ({ picture: examples[kind], after: { meaning: 'Then.', ...change } });
const edited = (kind: string, keys: object) => ({ picture: { ...examples[kind], ...keys } });
const pointing = (picture: object, ...parts: string[]) => ({
  ...picture,
  ask: { kind: 'point', prompt: 'Which?', targets: parts.map((part, at) => ({ id: `t${at}`, name: part, part })) },
});
const servers = (...ids: string[]) => ids.map((id) => ({ id, label: id.toUpperCase() }));

test('the guides have a sound example of every kind, and of a step', () => {
  expect(Object.keys(examples)).toEqual(pictureSchema.options.map(({ shape }) => shape.kind.value));
  for (const picture of Object.values(examples)) expect(faultsOf({ picture })).toEqual([]);
  const section = findCodeBlocks(readFileSync('docs/writing-content.md', 'utf8')).find(
    ({ language }) => language === 'json',
  );
  const { steps } = JSON.parse(section!.text) as { steps: object[] };
  expect(steps.map(faultsOf)).toEqual([[], []]);
  const asks = examplesIn('write-a-step');
  expect(asks).toHaveLength(2);
  for (const ask of asks) {
    expect(
      faultsOf({
        picture: examples['chart'],
        ask,
        ...(ask['targets'] !== undefined && { picture: examples['table'] }),
      }),
    ).toEqual([]);
  }
});

test.each([
  ['no part “acepted”. Did you mean “accepted”?', changed('table', { set: { 'acepted.b': 'x' } })],
  ['there is no key “d” here', changed('table', { set: { 'accepted.d': 'x' } })],
  ['has 4 cells, but there are only 3 columns', changed('table', { set: { 'accepted.4': 'x' } })],
  ['“state” must be “filled”, “faint” or “down”', changed('table', { set: { 'b.state': 'dead' } })],
  ['no part “c”', changed('logs', { without: ['c'] })],
  ['there is no key “event” here', changed('sequence', { add: { event: [{ label: 'x' }] } })],
  ['uses “set”, “add”, “without” and “caption”', changed('network', { nodes: [{ id: 'x', at: [1, 1] }] })],
  ['no lane “shpo”. Did you mean “shop”?', changed('sequence', { set: { 'retry.to': 'shpo' } })],
  ['no later event “retry”', changed('sequence', { without: ['retry'] })],
  ['needs either two different lanes', changed('sequence', { set: { 'retry.to': null } })],
  ['ends before it begins', changed('timeline', { set: { 'pause.to': 5 } })],
  ['no row “jobs”', changed('timeline', { set: { 'write.row': 'jobs' } })],
  ['the value 120 is beyond “most”', edited('bars', { most: 100 })],
  ['two parts have the id “one”', changed('bars', { add: { bars: [{ id: 'one', label: 'x', value: 1 }] } })],
  ['has to stand in “places” exactly once', changed('network', { add: { nodes: servers('c') } })],
  ['needs a picture with a “kind”', { picture: { meaning: 'x' }, after: { meaning: 'y', set: { a: 'b' } } }],
  ['for the target “t1”, the picture has no column “z”', pointing(edited('table', {}), 'a', 'accepted.z')],
  [
    'a wire runs through the node “a”',
    edited('network', { places: 'row', zones: [], wires: [{ from: 'ann', to: 'b' }] }),
  ],
  [
    'also takes in the node “a”',
    edited('network', { places: 'row', zones: [{ id: 'z', label: 'z', nodes: ['ann', 'b'] }] }),
  ],
  ['the table needs', changed('table', { set: { 'accepted.b': 'incomprehensibilities' } })],
  [
    'leaves the picture',
    changed('sequence', { add: { events: [{ at: 'app', label: 'a far too long remark '.repeat(3) }] } }),
  ],
  [
    'collide. Shorten the words, or move one',
    changed('timeline', { add: { marks: [43, 44].map((at) => ({ row: 'job', at, label: `writes at ${at}` })) } }),
  ],
  [
    'too close for each to have 44 px',
    pointing(edited('chart', { series: [{ id: 's', label: 's', values: Array(12).fill(1) }] }), 's.1', 's.2'),
  ],
  [
    'with targets of 44 px',
    pointing(edited('logs', { rows: [{ id: 'a', label: 'A', cells: [...'1234567'] }] }), 'a.1', 'a.2'),
  ],
])('the check says: %s', (fault, step) => {
  expect(faultsOf(step)).toContainEqual(expect.stringContaining(fault));
});

test('a picture that is based on a network can give a new node its place', () => {
  const picture = { basedOn: 'first', meaning: 'Then.', add: { nodes: servers('c') }, places: ['ann . c', 'a . b'] };
  const steps = [
    { id: 'first', picture: examples['network'] },
    { id: 'second', picture },
  ].map((each) => stepSchema.parse(each));
  expect(findPictureProblems(steps, steps[1]!)).toMatchObject({ errors: [], flaws: [] });
});

describe('a picture in pixels with a log below its canvas, covered notes and close targets', () => {
  const plant = (fixture: CourseFixture): void => {
    Object.assign(getFixtureStep(fixture, 'where-it-lands').picture!, {
      logs: [{ at: [10, 200], cells: [{ text: '1' }] }],
      notes: ['high tide', 'low tide'].map((text, index) => ({ at: [160 + index * 10, 20], text })),
    });
    getFixtureAsk(fixture, 'point').targets.push({ id: 'rock', name: 'The rock', at: [244, 60], why: 'No quay.' });
  };
  const flaws = [
    '“1” leaves the picture',
    '“high tide” and “low tide” collide',
    '“south” and “rock” are too close',
  ].map((words) => expect.stringContaining(words));

  test('only gets warnings', () => {
    const fixture = stepsFixture();
    plant(fixture);
    expect(lintStepsAfter(plant)).toEqual([]);
    expect(findPictureWarnings(parseFixture(fixture)).map(({ reason }) => reason)).toEqual(flaws);
  });

  test('fails a strict course', () => {
    const issues = lintStepsAfter((fixture) => {
      plant(fixture);
      fixture.track.isStrict = true;
    });
    expect(issues.filter((issue) => issue.includes('.picture: '))).toEqual(flaws);
  });
});
