import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { TotalsRow } from '#view/features/memory/totals-row.tsx';

const wordsFor = (sections: number, puzzles: number, outages: number) =>
  renderToString(<TotalsRow totals={{ sections, puzzles, outages }} />)
    .replaceAll(/(<[^>]+>|\s)+/g, ' ')
    .trim();

test('the row leaves out what is still zero, and waits until it has two counts', () => {
  expect(wordsFor(24, 0, 1)).toBe('24 sections 1 outage');
  expect(wordsFor(24, 0, 0)).toBe('');
});
