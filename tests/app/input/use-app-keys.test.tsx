import { fireEvent, render } from '@testing-library/preact';
import type { ComponentChildren } from 'preact';
import { expect, test, vi } from 'vitest';
import { useAppKeys } from '#app/input/use-app-keys.ts';

function Page({ children }: { readonly children: ComponentChildren }) {
  useAppKeys();
  return <main>{children}</main>;
}

function pressEnterOn(content: ComponentChildren): void {
  render(<Page>{content}</Page>);
  fireEvent.keyDown(document.body, { key: 'Enter' });
}

const buildPrimaryButton = (onClick: () => void) => (
  <button type="button" data-primary onClick={onClick}>
    Save
  </button>
);

test('Enter presses the primary button of a study screen', () => {
  const save = vi.fn<() => void>();
  // `data-frame` marks a study screen.
  pressEnterOn(<div data-frame>{buildPrimaryButton(save)}</div>);
  expect(save).toHaveBeenCalledOnce();
});

test('outside study screens, Enter follows the primary link but never presses a button', () => {
  const save = vi.fn<() => void>();
  const follow = vi.fn<() => void>();
  pressEnterOn(
    <>
      {buildPrimaryButton(save)}
      <a href="#next" data-primary onClick={follow}>
        Next
      </a>
    </>,
  );
  expect(save).not.toHaveBeenCalled();
  expect(follow).toHaveBeenCalledOnce();
});
