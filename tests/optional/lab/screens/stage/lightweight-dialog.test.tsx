import { fireEvent, render, screen } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { LightweightDialog } from '#optional/lab/screens/stage/lightweight-dialog.tsx';

const renderDialog = (onClose = () => {}) =>
  render(
    <LightweightDialog title="A" onClose={onClose}>
      <p>On disk</p>
    </LightweightDialog>,
  );

test('Escape closes the dialog in a browser that has no CloseWatcher', () => {
  const onClose = vi.fn();
  renderDialog(onClose);
  fireEvent.keyDown(screen.getByText('On disk'), { key: 'Escape' });
  expect(onClose).toHaveBeenCalledOnce();
});

test('an element that appears behind the dialog is hidden from screen readers until it closes', async () => {
  const { unmount } = renderDialog();
  const notice = document.body.appendChild(document.createElement('button'));
  await expect.poll(() => notice.getAttribute('aria-hidden')).toBe('true');
  unmount();
  expect(notice.hasAttribute('aria-hidden')).toBe(false);
});
