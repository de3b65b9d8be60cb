import { cleanup, fireEvent, render, screen } from '@testing-library/preact';
import { afterEach, expect, test, vi } from 'vitest';
import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import { LiveRegion } from '#view/ui/layout/live-region.tsx';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

test.each([
  ['Copied', 'Copied.', { writeText: () => Promise.resolve() }],
  [
    'Couldn’t copy',
    'This browser doesn’t allow copying. Save it.',
    { writeText: () => Promise.reject(new Error('denied')) },
  ],
  ['Couldn’t copy', 'This browser doesn’t allow copying. Save it.', undefined],
])('the button shows "%s" and announces "%s"', async (label, announcement, clipboard) => {
  vi.stubGlobal('navigator', { clipboard });
  render(
    <>
      <CopyButton getText={() => 'code'} failureHint="Save it.">
        Copy the code
      </CopyButton>
      <LiveRegion />
    </>,
  );
  fireEvent.click(screen.getByRole('button'));
  expect((await screen.findByText(label)).closest('button')).toBe(
    screen.getByRole('button', { name: 'Copy the code' }),
  );
  expect(screen.getByRole('status').textContent.trim()).toBe(announcement);
});
