// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/preact';
import { afterEach, expect, test } from 'vitest';
import { arrangeParts } from '#assessment/arrange-parts.ts';
import { mark } from '#assessment/mark.ts';
import type { Grid, Item } from '#content/item.ts';
import { AskedItem } from '#features/item/asked-item.tsx';
import { type AnswerDraft, emptyDraft } from '#features/item/draft.ts';
import { samples } from '#tests/assessment/sample-items.ts';
import { responseTo } from '#tests/support/responses.ts';

afterEach(cleanup);

const grid: Grid = {
  caption: 'Their logs',
  columns: ['First'],
  rows: ['A', 'B', 'C', 'D'].map((name) => ({ name, cells: [{ text: '7' }] })),
};
const solved: Grid = { caption: 'The newest log', rows: [{ name: 'A', cells: [{ text: '7', mark: 'current' }] }] };
const withGrid: Item = { ...samples.single, grid, solution: { text: 'Compare the terms.', grid: solved } };
const options = ['D', 'B', 'C'].map((text) => ({ id: text.toLowerCase(), text, why: 'So it is.' }));

/** Draws the item, and returns the list into which the changes of the answer go. */
function ask(item: Item, isAnswered = false) {
  const changes: Partial<AnswerDraft>[] = [];
  const response = responseTo(item, true);
  const given = isAnswered ? { response, ...mark(item, response), confidence: null } : null;
  const open = { item, shown: arrangeParts(item, 1), draft: emptyDraft, given, comesBack: null };
  render(<AskedItem open={open} onChange={(change) => changes.push(change)} />);
  return changes;
}

test('a grid is a table with headings, and the solution stays hidden until the answer', () => {
  ask(withGrid);
  expect(screen.getByRole('table', { name: 'Their logs' }).querySelector('input')).toBeNull();
  expect(screen.getAllByRole('rowheader')).toHaveLength(4);
  expect(screen.queryByText('Compare the terms.')).toBeNull();
});

test('the solution is read out with the verdict, and its grid replaces that of the question', () => {
  ask(withGrid, true);
  expect(document.activeElement?.textContent).toBe('Right. Compare the terms.');
  expect(screen.getByRole('table').textContent).toBe('The newest logA 7 (highlighted)');
});

test.each([
  ['single', 'radio'],
  ['multiple', 'checkbox'],
] as const)('if the options of a %s item name rows, the rows are the options, in their own order', (kind, role) => {
  const item = { ...samples[kind], grid, options };
  const changes = ask(item);
  expect(screen.getAllByRole(role).map((input) => input.closest('table'))).not.toContain(null);
  expect(arrangeParts(item, 1).parts.map(({ id }) => id)).toEqual(['b', 'c', 'd']);
  fireEvent.click(screen.getByRole(role, { name: 'C' }));
  expect(changes).toEqual([{ chosen: ['c'] }]);
});
