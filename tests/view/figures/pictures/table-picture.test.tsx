import { render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import type { StructuredPicture } from '#content/figures/picture.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';

/** Returns the non-blank text nodes that a screen reader can reach. Moving to each one costs a key press. */
function listSpokenTexts(node: Node): readonly string[] {
  if (node instanceof Element && node.getAttribute('aria-hidden') === 'true') return [];
  if (node.nodeType === Node.TEXT_NODE) return node.textContent?.trim() ? [node.textContent.trim()] : [];
  return [...node.childNodes].flatMap(listSpokenTexts);
}

const logs: StructuredPicture = {
  kind: 'logs',
  meaning: 'S1 is down.',
  rows: [
    { id: 's1', label: 'S1', state: 'down', cells: ['1', '2', '4'], committed: 1, note: 'was leader' },
    { id: 's2', label: 'S2', hasCrown: true, cells: [{ label: '3', tone: 'struck' }] },
    { id: 's3', label: 'S3', cells: [] },
  ],
};

test('a screen reader gets the meaning of a logs picture once, and then each log as one sentence', () => {
  const { container } = render(<PictureView picture={logs} />);
  expect(listSpokenTexts(container)).toEqual([
    'S1 is down.',
    'S1, down: 1 committed, 2, 4 (was leader).',
    'S2, in charge: 3 discarded.',
    'S3: empty.',
  ]);
  expect(screen.queryByRole('table')).toBeNull();
});

test('a log’s sentence includes its cells’ headings, and its targets are still buttons', () => {
  const picture: StructuredPicture = {
    ...{ kind: 'logs', meaning: 'A vector.', columns: ['A', 'B', 'C'].map((id) => ({ id, label: id })) },
    rows: [{ id: 'x', label: 'x', cells: ['2', '', '1'] }],
  };
  const targets = ['x', 'x.2', 'A'].map((id) => ({
    ...{ id, name: `Part ${id}`, look: 'open' as const },
    ...{ isPressed: undefined, onTap: () => {} },
  }));
  const { container } = render(<PictureView picture={picture} targets={targets} />);
  expect(listSpokenTexts(container)).toEqual(['A vector.', 'x: A 2, B empty, C 1.']);
  expect(screen.getAllByRole('button')).toHaveLength(3);
});

test('a table’s meaning is only used as its accessible name, and each cell is one piece of text', () => {
  const picture: StructuredPicture = {
    ...{ kind: 'table', meaning: 'A is down.', columns: [{ id: 'a', label: 'A', state: 'down' }] },
    rows: [{ id: 'vote', label: 'vote', cells: [{ label: 'B', tone: 'bad' }] }],
  };
  render(<PictureView picture={picture} />);
  expect(listSpokenTexts(screen.getByRole('table', { name: 'A is down.' }))).toEqual(['A, down', 'vote', 'B bad']);
});
