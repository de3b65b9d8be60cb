import { render, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { StepList } from '#view/figures/run-player/step-list.tsx';

test('a long step list eventually renders in full, and adding a step keeps the existing items', async () => {
  const steps = Array.from({ length: 300 }, (_, index) => `Beat ${index}.`);
  const buildList = (until: number) => <StepList steps={steps} until={until} current={until - 1} onChoose={() => {}} />;
  const { rerender } = render(buildList(299));
  await waitFor(() => expect(screen.getAllByRole('listitem')).toHaveLength(299));
  const firstItem = screen.getAllByRole('listitem')[0];
  rerender(buildList(300));
  const items = screen.getAllByRole('listitem');
  expect(items).toHaveLength(300);
  expect(items[0]).toBe(firstItem);
  expect(items.map((item) => item.getAttribute('aria-current')).indexOf('step')).toBe(299);
});
