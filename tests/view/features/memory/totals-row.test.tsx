import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { TotalsRow } from '#view/features/memory/totals-row.tsx';

const renderRowText = (sections: number, puzzles: number, outages: number) =>
  renderToString(<TotalsRow totals={{ sections, puzzles, outages }} />)
    .replaceAll(/(<[^>]+>|\s)+/g, ' ')
    .trim();

test('the row leaves out counts of zero, and is hidden until it has at least two counts', () => {
  expect(renderRowText(24, 0, 1)).toBe('24 sections 1 outage');
  expect(renderRowText(24, 0, 0)).toBe('');
});
