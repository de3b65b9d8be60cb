/**
 * An option can list phrases instead of `isRight`. It's correct if the simulation's narration includes every phrase in
 * `said`, and none in `unsaid`.
 */
import { expect, test } from 'vitest';
import { resolveStepAnswers } from '#authoring/parse/resolve-step-answers.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import { runSimulation } from '#authoring/parse/run-simulation.ts';
import type { StepAction, StepActionOf } from '#content/lessons/step.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { toContentFiles, fixturePaths } from '../fixture.ts';
import { getFixtureAsk, getFixtureStep, stepsFixture } from '../steps-fixture.ts';

const buildCrashSimulation = (node: string) => ({ protocol: 'raft', moves: [`Crash ${node}`, `Restart ${node}`] });
const options: StepActionOf<'choose'>['options'] = [
  { id: 'first', text: 'A', said: ['A crashes'] },
  { id: 'second', text: 'B', said: ['B crashes'] },
  { id: 'both', text: 'Both', said: ['A crashes', 'B crashes'] },
  { id: 'neither', text: 'Neither', unsaid: ['A crashes', 'B crashes'] },
];
const chooseAsk = { kind: 'choose', prompt: 'Who is down?', options } as const;

const resolveAsk = (ask: StepAction) => resolveStepAnswers([{ id: 'first' }, { id: 'asked', ask }], runSimulation);

function getCorrectIds(ask: StepAction | undefined): readonly string[] {
  return ask ? listAskOptions(ask).flatMap(({ id, isRight }) => (isRight ? id : [])) : [];
}

test.each([
  ['A', 'first'],
  ['B', 'second'],
  ['C', 'neither'],
])('if %s crashes, the run marks the option “%s” as correct, and only that result reaches the app', (node, id) => {
  const targets = options.map(({ text, ...claim }) => ({ ...claim, name: text }));
  for (const ask of [chooseAsk, { kind: 'point', prompt: 'Who is down?', targets } as const]) {
    const { steps } = resolveAsk({ ...ask, decidedBy: buildCrashSimulation(node) });
    expect(getCorrectIds(steps[1]?.ask)).toEqual([id]);
    expect(JSON.stringify(steps)).not.toMatch(/said|decidedBy/);
  }
});

test('the author’s custom narration doesn’t affect which option is correct', () => {
  const { steps } = resolveAsk({
    ...chooseAsk,
    decidedBy: { ...buildCrashSimulation('A'), says: [{ of: 'A crashes.', text: 'B crashes.' }] },
  });
  expect(getCorrectIds(steps[1]?.ask)).toEqual(['first']);
});

test.each<[RegExp, StepAction]>([
  [/^said and unsaid need a simulation$/, chooseAsk],
  [
    /in place of isRight$/,
    { ...chooseAsk, decidedBy: buildCrashSimulation('A'), options: [...options, { id: 'odd', text: 'Odd' }] },
  ],
  [
    /in place of isRight$/,
    {
      ...chooseAsk,
      decidedBy: buildCrashSimulation('A'),
      options: options.map((option) => ({ ...option, isRight: true })),
    },
  ],
  [
    /no option right; its steps: C crashes/,
    { ...chooseAsk, decidedBy: buildCrashSimulation('C'), options: options.slice(0, 2) },
  ],
  [/^moves\[0\]: /, { ...chooseAsk, decidedBy: buildCrashSimulation('Z') }],
])('a step is rejected with %s', (reason, ask) => {
  expect(resolveAsk(ask).errors).toEqual([{ path: 'steps[1].ask', reason: expect.stringMatching(reason) }]);
});

test('a prediction’s answer comes from the run that it shows, and an error names the file', () => {
  const fixture = stepsFixture();
  const ask = getFixtureAsk(fixture, 'predict');
  Object.assign(ask, { options, run: { simulation: buildCrashSimulation('B') }, shownBefore: 0 });
  const course = parseCourse(toContentFiles(fixture), runSimulation, []);
  expect(course).not.toHaveProperty('error');
  const section = course.ok ? course.value.modules[0]?.sections[0]?.value : undefined;
  expect(section && getCorrectIds(getFixtureStep({ ...fixture, section }, 'letter-and-reply').ask)).toEqual(['second']);

  // Only “Both” and “Neither” are left, so no option is correct.
  ask.options = options.slice(2);
  expect(parseCourse(toContentFiles(fixture), runSimulation, [])).toMatchObject({
    error: [{ file: fixturePaths.section, path: 'steps[5].ask' }],
  });
});
