import { describe, expect, test } from 'vitest';
import { getActionRules } from '#content/actions/actions.ts';
import { applyPictureChange } from '#content/figures/picture-changes.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import type { Scene } from '#content/figures/scene.ts';
import { buildAnsweredPicture, buildOpeningPicture } from '#content/lessons/step-pictures.ts';
import type { Step } from '#content/lessons/step.ts';
import { describeStepAnswer } from '#content/lessons/step-answers.ts';
import { getFixtureAsk, getFixtureStep, stepsFixture } from '#tests/authoring/steps-fixture.ts';

const fixture = stepsFixture();
const { steps = [] } = fixture.section;
const nodesOf = (scene: StepPicture | undefined) => (scene as Scene).nodes?.map(({ id }) => id);
const answered = (step: Step) => buildAnsweredPicture(buildOpeningPicture(steps, step)!, step);

describe('a change of a picture in pixels', () => {
  test.each(['nodes', 'wires', 'notes', 'bars', 'charts', 'logs', 'crosses'])(
    'replaces, removes and adds %s',
    (kind) => {
      const before = { meaning: 'Before', height: 90, [kind]: [{ id: 'a', was: 1 }, { id: 'b' }, { id: 'c' }, {}] };
      const untouched = structuredClone(before);
      const after = applyPictureChange(before, {
        meaning: 'After',
        without: ['b'],
        [kind]: [{ id: 'a' }, {}, { id: 'd' }],
      });
      expect(after).toMatchObject({ meaning: 'After', height: 90 });
      expect(after).toHaveProperty(kind, [{ id: 'c' }, {}, { id: 'a' }, {}, { id: 'd' }]);
      expect(before).toEqual(untouched);
    },
  );

  test('builds on how earlier steps open, and not on what their answers change', () => {
    const scene = buildOpeningPicture(steps, getFixtureStep(fixture, 'where-it-lands'));
    expect(scene).toMatchObject({ meaning: 'The ferry heads south.', height: 120, notes: [] });
    expect(nodesOf(scene)).toEqual(['north', 'south', 'island']);
  });

  test('cannot build on itself', () => {
    const step = { id: 'loop', picture: { meaning: 'A loop', basedOn: 'loop' } };
    expect(buildOpeningPicture([step], step)).toBe(step.picture);
  });

  test('after the answer has the dial at its first right position', () => {
    expect(nodesOf(answered(getFixtureStep(fixture, 'where-it-lands')))).toEqual(['north', 'south']);
    expect(answered(getFixtureStep(fixture, 'how-deep'))).toMatchObject({
      meaning: 'The ferry floats.',
      bars: [{ size: [320, 4] }],
      nodes: [{ id: 'ferry' }],
    });
  });
});

test.each([
  ['how-many', ['two'], true],
  ['how-many', ['one'], false],
  ['how-many', [], false],
  ['who-has-a-quay', ['south', 'north'], true],
  ['who-has-a-quay', ['north'], false],
  ['who-has-a-quay', ['north', 'buoy'], false],
  ['who-has-a-quay', ['north', 'south', 'buoy'], false],
  ['how-deep', ['depth-3'], false],
  ['how-deep', ['depth-4'], true],
  ['how-deep', ['depth-5'], true],
])('in the step %s, the choice %j is right: %s', (id, chosen, isRight) => {
  const ask = getFixtureStep(fixture, id).ask!;
  expect(getActionRules(ask).marking?.isRight(ask, chosen)).toBe(isRight);
});

test('the right answer is told with one full stop, and says whether all of its parts are needed', () => {
  const told = ['how-many', 'who-has-a-quay', 'how-deep'].map((id) =>
    describeStepAnswer(getFixtureStep(fixture, id).ask!),
  );
  expect(told).toEqual(['Two.', 'North and South.', '4 m or 5 m.']);
  const phrases = ['The tide turns', 'Fog'].map((text) => ({ id: 'any', text, isRight: true }));
  expect(describeStepAnswer({ ...getFixtureAsk(fixture, 'choose'), options: phrases })).toBe(
    '“The tide turns” and “Fog”.',
  );
  const options = [{ id: 'quoted', text: '“Land ahoy.”', isRight: true }];
  expect(describeStepAnswer({ ...getFixtureAsk(fixture, 'choose'), options })).toBe('“Land ahoy.”');
});
