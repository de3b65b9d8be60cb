import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadParsedCourse } from '#build/content/compiled-content.ts';
import { compileFiles } from '#authoring/compile/compile.ts';
import type { CardFigures, Deck } from '#content/compiled.ts';
import { compileFixture } from '../compiled-fixture.ts';
import { stepsFixture } from '../steps-fixture.ts';

test('at least 40 core cards have a figure, and the figures file has exactly the deck’s figures', () => {
  const course = loadParsedCourse(join(import.meta.dirname, '../../..'));
  const files = compileFiles(course);
  const cardsWithFigures = (files.get('cards') as Deck).cards.filter(({ figureId }) => figureId !== undefined);
  expect(cardsWithFigures.filter(({ isDeeper }) => !isDeeper).length).toBeGreaterThanOrEqual(40);
  expect(Object.keys(files.get('card-figures') as CardFigures).toSorted()).toEqual(
    cardsWithFigures.map(({ id }) => id).toSorted(),
  );
});

/** Compiles a course in which one card shows the picture of this step. */
function compileStepPicture(stepId: string) {
  const fixture = stepsFixture();
  const { id } = Object.assign(fixture.cards[0]!, { paragraph: `two-harbours#${stepId}`, hasStepPicture: true });
  const files = compileFixture(fixture);
  const card = (files.get('cards') as Deck).cards.find((candidate) => candidate.id === id);
  return (files.get('card-figures') as CardFigures)[card?.figureId ?? ''];
}

test('a card gets its step’s answered picture, with a description of both the opening and the change', () => {
  expect(compileStepPicture('how-many')).toMatchObject({
    meaning: 'At first: North and South lie on two shores. In the end: Both shores have a harbour.',
    notes: [{ text: '2 harbours' }],
  });
});

test.each(['two-are-enough', 'long-way'])('the picture of %s includes the one that it’s based on', (stepId) => {
  expect(compileStepPicture(stepId)).toMatchObject({
    meaning: 'An island lies between.',
    nodes: [{ id: 'north' }, { id: 'south' }, { id: 'island' }],
  });
});
