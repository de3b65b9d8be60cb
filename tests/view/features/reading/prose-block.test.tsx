// @vitest-environment happy-dom
import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { ProseBlock } from '#view/features/reading/prose-block.tsx';

const crowded = ['Short', 'A dead node is noticed within a second or two', 'A slow node is often taken for a dead one'];

/** The headings that stand in the cells of the first row. */
function headingsInCells(head: string[], row: string[]): readonly string[] {
  render(<ProseBlock block={{ kind: 'table', id: 'timeouts', head, rows: [row, row] }} records={[]} />);
  return [...document.querySelectorAll('tbody tr:first-child small')].map(({ textContent }) => textContent);
}

test('when the cells of a table are stacked, each keeps its heading, and so does the first', () => {
  expect(headingsInCells(['*Timeout*', 'Gain', 'Price'], crowded)).toEqual(['Timeout', 'Gain', 'Price']);
});

test('a table that fits has its headings only once', () => {
  expect(headingsInCells(['Timeout', 'Gain', 'Price'], ['Short', 'Speed', 'Errors'])).toEqual([]);
});
