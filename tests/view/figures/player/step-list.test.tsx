// @vitest-environment happy-dom
import { render, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { StepList } from '#view/figures/player/step-list.tsx';

test('a long list of steps is complete after a moment, and one more step appears at once', async () => {
  const steps = Array.from({ length: 300 }, (_, index) => `Beat ${index}.`);
  const list = (until: number) => <StepList steps={steps} until={until} current={until - 1} onChoose={() => {}} />;
  const { rerender } = render(list(299));
  await waitFor(() => expect(screen.getAllByRole('listitem')).toHaveLength(299));
  const first = screen.getAllByRole('listitem')[0];
  rerender(list(300));
  const items = screen.getAllByRole('listitem');
  expect(items).toHaveLength(300);
  expect(items[0]).toBe(first);
  expect(items.map((item) => item.getAttribute('aria-current')).indexOf('step')).toBe(299);
});
