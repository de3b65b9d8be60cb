import { describe, expect, test } from 'vitest';
import { getActionRules } from '#content/actions/actions.ts';
import { applyPictureChange } from '#content/figures/picture-changes.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import type { PixelPicture } from '#content/figures/pixel-picture.ts';
import { buildAnsweredPicture, buildOpeningPicture } from '#content/lessons/step-pictures.ts';
import type { Step } from '#content/lessons/step.ts';
import { describeStepAnswer } from '#content/lessons/step-answers.ts';
import { getFixtureAsk, getFixtureStep, stepsFixture } from '#tests/authoring/steps-fixture.ts';

const fixture = stepsFixture();
const { steps = [] } = fixture.section;
const listNodeIds = (pixels: StepPicture | undefined) => (pixels as PixelPicture).nodes?.map(({ id }) => id);
const getAnsweredPicture = (step: Step) => buildAnsweredPicture(buildOpeningPicture(steps, step)!, step);

describe('a change to a picture with pixel coordinates', () => {
  test.each(['nodes', 'wires', 'notes', 'bars', 'charts', 'logs', 'crosses'])(
    'replaces, removes and adds %s',
    (kind) => {
      const before = { meaning: 'Before', height: 90, [kind]: [{ id: 'a', was: 1 }, { id: 'b' }, { id: 'c' }, {}] };
      const original = structuredClone(before);
      const after = applyPictureChange(before, {
        meaning: 'After',
        without: ['b'],
        [kind]: [{ id: 'a' }, {}, { id: 'd' }],
      });
      expect(after).toMatchObject({ meaning: 'After', height: 90 });
      expect(after).toHaveProperty(kind, [{ id: 'c' }, {}, { id: 'a' }, {}, { id: 'd' }]);
      expect(before).toEqual(original);
    },
  );

  test('builds on an earlier step’s opening picture, and ignores the changes made by that step’s answer', () => {
    const pixels = buildOpeningPicture(steps, getFixtureStep(fixture, 'where-it-lands'));
    expect(pixels).toMatchObject({ meaning: 'The ferry heads south.', height: 120, notes: [] });
    expect(listNodeIds(pixels)).toEqual(['north', 'south', 'island']);
  });

  test('cannot be based on itself', () => {
    const step = { id: 'loop', picture: { meaning: 'A loop', basedOn: 'loop' } };
    expect(buildOpeningPicture([step], step)).toBe(step.picture);
  });

  test('shows the dial at its first correct position once the step is answered', () => {
    expect(listNodeIds(getAnsweredPicture(getFixtureStep(fixture, 'where-it-lands')))).toEqual(['north', 'south']);
    expect(getAnsweredPicture(getFixtureStep(fixture, 'how-deep'))).toMatchObject({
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
])('in step %s, the choice %j is marked with isRight = %s', (id, chosenIds, isRight) => {
  const ask = getFixtureStep(fixture, id).ask!;
  expect(getActionRules(ask).marking?.isRight(ask, chosenIds)).toBe(isRight);
});

test('the correct answer is described with one full stop, using “and” if every part is needed and “or” if any will do', () => {
  const descriptions = ['how-many', 'who-has-a-quay', 'how-deep'].map((id) =>
    describeStepAnswer(getFixtureStep(fixture, id).ask!),
  );
  expect(descriptions).toEqual(['Two.', 'North and South.', '4 m or 5 m.']);
  const phraseOptions = ['The tide turns', 'Fog'].map((text) => ({ id: 'any', text, isRight: true }));
  expect(describeStepAnswer({ ...getFixtureAsk(fixture, 'choose'), options: phraseOptions })).toBe(
    '“The tide turns” and “Fog”.',
  );
  const options = [{ id: 'quoted', text: '“Land ahoy.”', isRight: true }];
  expect(describeStepAnswer({ ...getFixtureAsk(fixture, 'choose'), options })).toBe('“Land ahoy.”');
});
