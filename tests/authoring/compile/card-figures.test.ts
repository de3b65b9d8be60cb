import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadParsedCourse } from '#build/compiled-content.ts';
import { compileFiles } from '#authoring/compile/compile.ts';
import type { CardFigures, Deck } from '#content/compiled.ts';

test('at least 40 cards of the core have a figure, and the file of figures has exactly those of the deck', () => {
  const course = loadParsedCourse(join(import.meta.dirname, '../../..'));
  const files = compileFiles(course);
  const drawn = (files.get('cards') as Deck).cards.filter(({ figureId }) => figureId !== undefined);
  expect(drawn.filter(({ isDeeper }) => !isDeeper).length).toBeGreaterThanOrEqual(40);
  expect(Object.keys(files.get('card-figures') as CardFigures).toSorted()).toEqual(
    drawn.map(({ id }) => id).toSorted(),
  );
});
