import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { ProseBlock } from '#view/features/reading/prose-block.tsx';

/** A row that's too wide for a phone, so the table's cells get stacked. */
const wideRow = ['Short', 'A dead node is noticed within a second or two', 'A slow node is often taken for a dead one'];

/** Renders a table, and returns the column headings that are repeated inside its first row's cells. */
function renderCellHeadings(head: string[], row: string[]): readonly string[] {
  render(<ProseBlock block={{ kind: 'table', id: 'timeouts', head, rows: [row, row] }} records={[]} />);
  return [...document.querySelectorAll('tbody tr:first-child small')].map(({ textContent }) => textContent);
}

test('when a table’s cells are stacked, every cell shows its heading, including the first', () => {
  expect(renderCellHeadings(['*Timeout*', 'Gain', 'Price'], wideRow)).toEqual(['Timeout', 'Gain', 'Price']);
});

test('a table that fits has its headings only once', () => {
  expect(renderCellHeadings(['Timeout', 'Gain', 'Price'], ['Short', 'Speed', 'Errors'])).toEqual([]);
});
