import { render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { layOutRing } from '#view/ui/drawing/ring-layout.ts';

test.each([0, 1, 2, 3, 6, 7, 8, 14, 40, 41, 99, 160, 161, 200, 1000])(
  'in a ring of %i nodes, none touches another, leaves the canvas or covers the centre',
  (count) => {
    const { points, radius, wires } = layOutRing(count);
    expect(points).toHaveLength(count);
    const nearestDistances = points.map(([x, y], index) =>
      Math.min(...points.slice(0, index).map(([otherX, otherY]) => Math.hypot(x - otherX, y - otherY))),
    );
    expect(Math.min(...nearestDistances)).toBeGreaterThan(2.5 * radius);
    // The canvas extends 120 units from the centre. With its stroke, a lit node reaches 1.8 times the radius.
    expect(points.every((point) => Math.hypot(...point) + 1.8 * radius <= 120)).toBe(true);
    expect(points.every((point) => Math.hypot(...point) - radius > 42)).toBe(true);
    // The paths contain only numbers and the commands M, L and A, so there's no NaN or `undefined`.
    expect(wires.map(({ path }) => path).join('')).toMatch(/^[-\d. MLA]+$/);
  },
);

test('a drawing has alt text, unless it’s decorative', () => {
  const drawing = { meaning: 'The ferry waits.', nodes: [] };
  render(<DrawingView drawing={drawing} />);
  render(<DrawingView drawing={drawing} isDecorative />);
  expect(screen.getAllByRole('img').map((image) => image.getAttribute('aria-label'))).toEqual(['The ferry waits.']);
});

test('nothing is rendered for a drawing that the course doesn’t have', () => {
  const { container } = render(<DrawingView drawing={undefined} />);
  expect(container.innerHTML).toBe('');
});
