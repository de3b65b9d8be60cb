import { expect, test } from 'vitest';
import { resolveStepAnswers } from '#authoring/parse/resolve-step-answers.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import { runSimulation } from '#authoring/parse/run-simulation.ts';
import type { StepAction, StepActionOf } from '#content/lessons/step.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { toContentFiles, fixturePaths } from '../fixture.ts';
import { getFixtureAsk, getFixtureStep, stepsFixture } from '../steps-fixture.ts';

const crashOf = (node: string) => ({ protocol: 'raft', moves: [`Crash ${node}`, `Restart ${node}`] });
const options: StepActionOf<'choose'>['options'] = [
  { id: 'first', text: 'A', said: ['A crashes'] },
  { id: 'second', text: 'B', said: ['B crashes'] },
  { id: 'both', text: 'Both', said: ['A crashes', 'B crashes'] },
  { id: 'neither', text: 'Neither', unsaid: ['A crashes', 'B crashes'] },
];
const choose = { kind: 'choose', prompt: 'Who is down?', options } as const;

const decided = (ask: StepAction) => resolveStepAnswers([{ id: 'first' }, { id: 'asked', ask }], runSimulation);

function rightIds(ask: StepAction | undefined): readonly string[] {
  return ask ? listAskOptions(ask).flatMap(({ id, isRight }) => (isRight ? id : [])) : [];
}

test.each([
  ['A', 'first'],
  ['B', 'second'],
  ['C', 'neither'],
])('if %s crashes, the run makes the option “%s” right, and the app gets nothing but that', (node, id) => {
  const targets = options.map(({ text, ...claim }) => ({ ...claim, name: text }));
  for (const ask of [choose, { kind: 'point', prompt: 'Who is down?', targets } as const]) {
    const { steps } = decided({ ...ask, decidedBy: crashOf(node) });
    expect(rightIds(steps[1]?.ask)).toEqual([id]);
    expect(JSON.stringify(steps)).not.toMatch(/said|decidedBy/);
  }
});

test('the author’s own wording of a run does not decide anything', () => {
  const { steps } = decided({
    ...choose,
    decidedBy: { ...crashOf('A'), says: [{ of: 'A crashes.', text: 'B crashes.' }] },
  });
  expect(rightIds(steps[1]?.ask)).toEqual(['first']);
});

test.each<[RegExp, StepAction]>([
  [/^said and unsaid need a simulation$/, choose],
  [/in place of isRight$/, { ...choose, decidedBy: crashOf('A'), options: [...options, { id: 'odd', text: 'Odd' }] }],
  [
    /in place of isRight$/,
    { ...choose, decidedBy: crashOf('A'), options: options.map((option) => ({ ...option, isRight: true })) },
  ],
  [/no option right; its steps: C crashes/, { ...choose, decidedBy: crashOf('C'), options: options.slice(0, 2) }],
  [/^moves\[0\]: /, { ...choose, decidedBy: crashOf('Z') }],
])('a step is refused with %s', (reason, ask) => {
  expect(decided(ask).errors).toEqual([{ path: 'steps[1].ask', reason: expect.stringMatching(reason) }]);
});

test('a prediction is decided by the run that it shows, and an error names the file', () => {
  const fixture = stepsFixture();
  const ask = getFixtureAsk(fixture, 'predict');
  Object.assign(ask, { options, run: { simulation: crashOf('B') }, shownBefore: 0 });
  const course = parseCourse(toContentFiles(fixture), runSimulation, []);
  expect(course).not.toHaveProperty('error');
  const section = course.ok ? course.value.modules[0]?.sections[0]?.value : undefined;
  expect(section && rightIds(getFixtureStep({ ...fixture, section }, 'letter-and-reply').ask)).toEqual(['second']);

  ask.options = options.slice(2);
  expect(parseCourse(toContentFiles(fixture), runSimulation, [])).toMatchObject({
    error: [{ file: fixturePaths.section, path: 'steps[5].ask' }],
  });
});
