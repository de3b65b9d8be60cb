import { expect, test } from 'vitest';
import { compileLesson } from '#authoring/compile/lessons.ts';
import { findStepByBlockId, type Lesson } from '#content/lessons/lesson.ts';
import { validFixture, type CourseFixture } from '../fixture.ts';
import { stepsFixture } from '../steps-fixture.ts';

const compileFixtureLesson = ({ section, module }: CourseFixture): Lesson => compileLesson(section, module);

/** Returns the screen number that each step is saved under, followed by the number of the cards screen. */
const getScreenNumbers = ({ steps, cardsScreen }: Lesson): readonly number[] => [
  ...steps.map(({ screen }) => screen),
  cardsScreen,
];

test('a text section becomes a guess plus one step per screen, and an inserted screen shares the previous number', () => {
  const fixture = validFixture();
  fixture.section.guess!.prompt = 'A ferry leaves. How many harbours does it need?';
  fixture.section.screens.splice(1, 0, { ...fixture.section.screens[1]!, id: 'inserted', isInserted: true });
  const lesson = compileFixtureLesson(fixture);
  expect(lesson.steps).toMatchObject([
    {
      text: 'A ferry leaves.',
      ask: { kind: 'choose', prompt: 'How many harbours does it need?' },
      why: 'One at each end.',
    },
    { page: { title: 'At the quay' } },
    { id: 'inserted' },
    { page: { title: 'On the water' } },
  ]);
  expect(getScreenNumbers(lesson)).toEqual([0, 1, 1, 2, 3]);
});

test('a text section keeps its numbers after screens are removed, and replaced block IDs lead to their replacement', () => {
  const fixture = validFixture();
  fixture.section.savedScreens = 4;
  Object.assign(fixture.section.screens[1]!, { savedAs: 3, replaces: ['gone'] });
  const lesson = compileFixtureLesson(fixture);
  expect(getScreenNumbers(lesson)).toEqual([0, 1, 3, 5]);
  expect(findStepByBlockId(lesson, 'gone')?.id).toBe('on-the-water');
});

test('a new step takes its neighbour’s screen number', () => {
  const fixture = stepsFixture();
  // `screen` is the number that a step's progress is saved under. The final 5 is the cards screen, which follows the
  // fixture's four saved screens.
  fixture.section.steps = [{ id: 'a' }, { id: 'b', screen: 1 }, { id: 'c' }, { id: 'd', screen: 3 }, { id: 'e' }];
  expect(getScreenNumbers(compileFixtureLesson(fixture))).toEqual([1, 1, 1, 3, 3, 5]);
});

test('steps that don’t replace a text section are saved under their indexes', () => {
  const fixture = stepsFixture();
  Object.assign(fixture.section, { steps: [{ id: 'a' }, { id: 'b' }], savedScreens: undefined });
  expect(getScreenNumbers(compileFixtureLesson(fixture))).toEqual([0, 1, 2]);
});
