import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findPictureWarnings } from '#authoring/lint/picture-rules.ts';
import { findPictureProblems } from '#authoring/pictures/picture-problems.ts';
import { picture as pictureSchema } from '#content/figures/picture.ts';
import { step as stepSchema } from '#content/lessons/step.ts';
import { parseFixture, type CourseFixture } from '../fixture.ts';
import { getFixtureAsk, getFixtureStep, lintStepsAfter, stepsFixture } from '../steps-fixture.ts';

/** Returns the parsed JSON code blocks in a how-to guide. */
const readGuideExamples = (guide: string): Record<string, unknown>[] =>
  [...readFileSync(`docs/how-to/${guide}.md`, 'utf8').matchAll(/```json\n(.*?)```/gs)].map(([, json]) =>
    JSON.parse(json!),
  );
const examplesByKind = Object.fromEntries(
  readGuideExamples('draw-a-picture').map((example) => [example['kind'], example]),
);

function findStepProblems(fields: object): readonly string[] {
  const step = stepSchema.parse({ id: 'step', ...fields });
  const { errors, flaws } = findPictureProblems([step], step);
  return [...errors, ...flaws];
}

const buildStepWithChange = (kind: string, change: object) => ({
  picture: examplesByKind[kind],
  after: { meaning: 'Then.', ...change },
});
const buildStepWithPicture = (kind: string, fields: object) => ({ picture: { ...examplesByKind[kind], ...fields } });
const withPointAction = (step: object, ...parts: string[]) => ({
  ...step,
  ask: {
    kind: 'point',
    prompt: 'Which?',
    targets: parts.map((part, index) => ({ id: `t${index}`, name: part, part })),
  },
});
const buildServers = (...ids: string[]) => ids.map((id) => ({ id, label: id.toUpperCase() }));

test('the guides have a valid example of every kind of picture, and of a step', () => {
  expect(Object.keys(examplesByKind)).toEqual(pictureSchema.options.map(({ shape }) => shape.kind.value));
  for (const picture of Object.values(examplesByKind)) expect(findStepProblems({ picture })).toEqual([]);
  const sectionExample = readFileSync('examples/section/sections/one-day-each.json', 'utf8');
  const { steps } = JSON.parse(sectionExample) as { steps: object[] };
  expect(steps.map(findStepProblems)).toEqual([[], []]);
  const asks = readGuideExamples('write-a-step');
  expect(asks).toHaveLength(2);
  for (const ask of asks) {
    expect(
      findStepProblems({
        picture: examplesByKind['chart'],
        ask,
        ...(ask['targets'] !== undefined && { picture: examplesByKind['table'] }),
      }),
    ).toEqual([]);
  }
});

test.each([
  ['no part “acepted”. Did you mean “accepted”?', buildStepWithChange('table', { set: { 'acepted.b': 'x' } })],
  ['there is no key “d” here', buildStepWithChange('table', { set: { 'accepted.d': 'x' } })],
  ['has 4 cells, but there are only 3 columns', buildStepWithChange('table', { set: { 'accepted.4': 'x' } })],
  ['“state” must be “filled”, “faint” or “down”', buildStepWithChange('table', { set: { 'b.state': 'dead' } })],
  ['no part “c”', buildStepWithChange('logs', { without: ['c'] })],
  ['there is no key “event” here', buildStepWithChange('sequence', { add: { event: [{ label: 'x' }] } })],
  ['uses “set”, “add”, “without” and “caption”', buildStepWithChange('network', { nodes: [{ id: 'x', at: [1, 1] }] })],
  ['no lane “shpo”. Did you mean “shop”?', buildStepWithChange('sequence', { set: { 'retry.to': 'shpo' } })],
  ['no later event “retry”', buildStepWithChange('sequence', { without: ['retry'] })],
  ['needs either two different lanes', buildStepWithChange('sequence', { set: { 'retry.to': null } })],
  ['ends before it begins', buildStepWithChange('timeline', { set: { 'pause.to': 5 } })],
  ['no row “jobs”', buildStepWithChange('timeline', { set: { 'write.row': 'jobs' } })],
  ['the value 120 is beyond “most”', buildStepWithPicture('bars', { most: 100 })],
  [
    'two parts have the id “one”',
    buildStepWithChange('bars', { add: { bars: [{ id: 'one', label: 'x', value: 1 }] } }),
  ],
  ['has to stand in “places” exactly once', buildStepWithChange('network', { add: { nodes: buildServers('c') } })],
  ['needs a picture with a “kind”', { picture: { meaning: 'x' }, after: { meaning: 'y', set: { a: 'b' } } }],
  [
    'for the target “t1”, the picture has no column “z”',
    withPointAction(buildStepWithPicture('table', {}), 'a', 'accepted.z'),
  ],
  [
    'a wire runs through the node “a”',
    buildStepWithPicture('network', { places: 'row', zones: [], wires: [{ from: 'ann', to: 'b' }] }),
  ],
  [
    'also takes in the node “a”',
    buildStepWithPicture('network', { places: 'row', zones: [{ id: 'z', label: 'z', nodes: ['ann', 'b'] }] }),
  ],
  ['the table needs', buildStepWithChange('table', { set: { 'accepted.b': 'incomprehensibilities' } })],
  [
    'leaves the picture',
    buildStepWithChange('sequence', { add: { events: [{ at: 'app', label: 'a far too long remark '.repeat(3) }] } }),
  ],
  [
    'collide. Shorten the words, or move one',
    buildStepWithChange('timeline', {
      add: { marks: [43, 44].map((at) => ({ row: 'job', at, label: `writes at ${at}` })) },
    }),
  ],
  [
    'too close for each to have 44 px',
    withPointAction(
      buildStepWithPicture('chart', { series: [{ id: 's', label: 's', values: Array(12).fill(1) }] }),
      's.1',
      's.2',
    ),
  ],
  [
    'with targets of 44 px',
    withPointAction(
      buildStepWithPicture('logs', { rows: [{ id: 'a', label: 'A', cells: [...'1234567'] }] }),
      'a.1',
      'a.2',
    ),
  ],
])('the content check reports: %s', (message, step) => {
  expect(findStepProblems(step)).toContainEqual(expect.stringContaining(message));
});

test('a picture based on a network can position a new node', () => {
  const picture = {
    basedOn: 'first',
    meaning: 'Then.',
    add: { nodes: buildServers('c') },
    places: ['ann . c', 'a . b'],
  };
  const steps = [
    { id: 'first', picture: examplesByKind['network'] },
    { id: 'second', picture },
  ].map((step) => stepSchema.parse(step));
  expect(findPictureProblems(steps, steps[1]!)).toMatchObject({ errors: [], flaws: [] });
});

describe('a picture laid out in pixels, with a log below the canvas, overlapping notes and targets that are too close', () => {
  const addLayoutProblems = (fixture: CourseFixture): void => {
    Object.assign(getFixtureStep(fixture, 'where-it-lands').picture!, {
      logs: [{ at: [10, 200], cells: [{ text: '1' }] }],
      notes: ['high tide', 'low tide'].map((text, index) => ({ at: [160 + index * 10, 20], text })),
    });
    getFixtureAsk(fixture, 'point').targets.push({ id: 'rock', name: 'The rock', at: [244, 60], why: 'No quay.' });
  };
  const expectedProblems = [
    '“1” leaves the picture',
    '“high tide” and “low tide” collide',
    '“south” and “rock” are too close',
  ].map((message) => expect.stringContaining(message));

  test('only gets warnings', () => {
    const fixture = stepsFixture();
    addLayoutProblems(fixture);
    expect(lintStepsAfter(addLayoutProblems)).toEqual([]);
    expect(findPictureWarnings(parseFixture(fixture)).map(({ reason }) => reason)).toEqual(expectedProblems);
  });

  test('fails a strict course', () => {
    const issues = lintStepsAfter((fixture) => {
      addLayoutProblems(fixture);
      fixture.track.isStrict = true;
    });
    expect(issues.filter((issue) => issue.includes('.picture: '))).toEqual(expectedProblems);
  });
});
