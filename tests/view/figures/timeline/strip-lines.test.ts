import { expect, test } from 'vitest';
import { buildStripLines } from '#view/figures/timeline/strip-lines.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';

const follower: BoardNode = {
  name: 'B',
  role: 'follower',
  status: 'up',
  troubles: [],
  summary: { facts: [{ name: 'log from', value: 'term 0' }], row: { name: 'log', cells: [] } },
};

/**
 * Returns the follower's lines in the status strip. Each phrase pairs a pattern for a fact with the text to show for
 * it.
 */
const buildStripTexts = (...phrases: readonly (readonly [when: string, says: string])[]): readonly string[] => {
  const strip = phrases.map(([when, says]) => ({ when: [when], says }));
  return buildStripLines(follower, undefined, { timelineOptions: { strip }, showsDisk: false }).map(({ text }) => text);
};

test('a phrase for one fact doesn’t match another fact whose name starts the same way', () => {
  expect(buildStripTexts(['log empty', 'empty log'], ['log {v}', 'has {v}'])).toEqual(['empty log']);
  expect(buildStripTexts(['log from term {n}', 'since {n}'])).toEqual(['since\u00A00']);
});
