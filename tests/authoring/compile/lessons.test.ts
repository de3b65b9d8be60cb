import { expect, test } from 'vitest';
import { compileLesson } from '#authoring/compile/lessons.ts';
import { findStepByBlockId, type Lesson } from '#content/lessons/lesson.ts';
import { validFixture, type CourseFixture } from '../fixture.ts';
import { stepsFixture } from '../steps-fixture.ts';

const lessonIn = ({ section, module }: CourseFixture): Lesson => compileLesson(section, module);

/** The numbers under which the steps are saved, and then that of the cards. */
const numbersOf = ({ steps, cardsScreen }: Lesson): readonly number[] => [
  ...steps.map(({ screen }) => screen),
  cardsScreen,
];

test('a text becomes its guess and one step for each screen, and an inserted screen shares the number before it', () => {
  const fixture = validFixture();
  fixture.section.guess!.prompt = 'A ferry leaves. How many harbours does it need?';
  fixture.section.screens.splice(1, 0, { ...fixture.section.screens[1]!, id: 'inserted', isInserted: true });
  const lesson = lessonIn(fixture);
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
  expect(numbersOf(lesson)).toEqual([0, 1, 1, 2, 3]);
});

test('a text that has lost screens keeps its numbers, and a screen stands for the blocks that it replaces', () => {
  const fixture = validFixture();
  fixture.section.savedScreens = 4;
  Object.assign(fixture.section.screens[1]!, { savedAs: 3, replaces: ['gone'] });
  const lesson = lessonIn(fixture);
  expect(numbersOf(lesson)).toEqual([0, 1, 3, 5]);
  expect(findStepByBlockId(lesson, 'gone')?.id).toBe('on-the-water');
});

test('a new step takes the number of its neighbour', () => {
  const fixture = stepsFixture();
  fixture.section.steps = [{ id: 'a' }, { id: 'b', screen: 1 }, { id: 'c' }, { id: 'd', screen: 3 }, { id: 'e' }];
  expect(numbersOf(lessonIn(fixture))).toEqual([1, 1, 1, 3, 3, 5]);
});

test('steps that have replaced no text are saved under their indexes', () => {
  const fixture = stepsFixture();
  Object.assign(fixture.section, { steps: [{ id: 'a' }, { id: 'b' }], savedScreens: undefined });
  expect(numbersOf(lessonIn(fixture))).toEqual([0, 1, 2]);
});
