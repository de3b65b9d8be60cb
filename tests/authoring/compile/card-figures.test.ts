import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadParsedCourse } from '#build/compiled-content.ts';
import { compileFiles } from '#authoring/compile/compile.ts';
import type { CardFigures, Deck } from '#content/compiled.ts';

test('at least 40 core cards have a figure, and the figures file has exactly the deck’s figures', () => {
  const course = loadParsedCourse(join(import.meta.dirname, '../../..'));
  const files = compileFiles(course);
  const cardsWithFigures = (files.get('cards') as Deck).cards.filter(({ figureId }) => figureId !== undefined);
  expect(cardsWithFigures.filter(({ isDeeper }) => !isDeeper).length).toBeGreaterThanOrEqual(40);
  expect(Object.keys(files.get('card-figures') as CardFigures).toSorted()).toEqual(
    cardsWithFigures.map(({ id }) => id).toSorted(),
  );
});
