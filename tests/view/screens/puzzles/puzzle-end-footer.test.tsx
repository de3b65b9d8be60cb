import { cleanup, render, screen } from '@testing-library/preact';
import { afterEach, expect, test } from 'vitest';
import { PuzzleEndFooter } from '#view/screens/puzzles/ending/puzzle-end-footer.tsx';

afterEach(cleanup);

test('Stop is in its place before a first solve creates the day’s overview, so that no button moves afterwards', () => {
  const nextAction = { label: 'All puzzles', href: '/puzzles/', continuesCourse: false, dayOverview: null };
  render(<PuzzleEndFooter nextAction={nextAction} extraAction={<a href="/retry/">Retry</a>} />);
  expect(screen.getAllByRole('link').map((link) => link.getAttribute('href'))).toEqual(['/', '/retry/', '/puzzles/']);
});
