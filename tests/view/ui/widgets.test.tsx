import { fireEvent, render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { GradeButtons } from '#view/ui/answers/grade-buttons.tsx';
import { announce, LiveRegion } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { ProgressBar } from '#view/ui/charts/progress-bar.tsx';
import { ProgressDots } from '#view/ui/drawing/progress-dots.tsx';

test('a disabled button keeps the focus, but does nothing and submits no form', () => {
  const calls: string[] = [];
  render(
    <form onSubmit={() => calls.push('submitted')}>
      <Button type="submit" isDisabled onClick={() => calls.push('clicked')}>
        Run it
      </Button>
    </form>,
  );
  const button = screen.getByRole('button', { name: 'Run it' });
  button.focus();
  fireEvent.click(button);
  expect(calls).toEqual([]);
  expect(document.activeElement).toBe(button);
  expect(button.getAttribute('aria-disabled')).toBe('true');
});

test('each of the four grades says when the card returns', () => {
  const grades: string[] = [];
  render(
    <GradeButtons
      due={{ again: '10 min', hard: 'in 4 days', good: 'in 9 days', easy: '3 weeks' }}
      onGrade={(grade) => grades.push(grade)}
    />,
  );
  fireEvent.click(screen.getByRole('button', { name: 'Good in 9 days' }));
  fireEvent.click(screen.getByRole('button', { name: 'Again 10 min' }));
  expect(grades).toEqual(['good', 'again']);
  expect(screen.getAllByRole('button').map((button) => button.getAttribute('aria-keyshortcuts'))).toEqual([
    '1',
    '2',
    '3',
    '4',
  ]);
});

test('progress is also described in text', () => {
  render(
    <>
      <ProgressDots dots={[{ isLit: true }]} label="Screen 3 of 5" />
      <ProgressBar value={1.4} label="Read of 5.2" />
    </>,
  );
  expect(screen.getByRole('img', { name: 'Screen 3 of 5' })).toBeTruthy();
  // The value 1.4 is clamped to 1.
  expect(screen.getByRole('progressbar', { name: 'Read of 5.2' }).getAttribute('value')).toBe('1');
});

test('if the same sentence is announced twice, a screen reader speaks it twice', async () => {
  render(<LiveRegion />);
  announce('Saved');
  const firstText = (await screen.findByText('Saved')).textContent;
  announce('Saved');
  // The repeat gets a trailing no-break space, so that the live region's text changes.
  await screen.findByText((text) => text === 'Saved\u00a0', { normalizer: (text) => text });
  expect(screen.getByRole('status').textContent).not.toBe(firstText);
});

test('a dialog notices when the browser closes it, but ignores a stale close event', () => {
  const closeCalls: string[] = [];
  render(
    <Dialog title="Hints" isOpen onClose={() => closeCalls.push('closed')}>
      Text
    </Dialog>,
  );
  const dialog = screen.getByRole<HTMLDialogElement>('dialog');
  // The dialog is still open, so this event counts as stale.
  dialog.dispatchEvent(new Event('close'));
  expect(closeCalls).toEqual([]);
  dialog.close();
  expect(closeCalls).toEqual(['closed']);
});

test('a click on the backdrop closes a dialog, but a drag across its edge doesn’t', () => {
  let closeCount = 0;
  render(
    <Dialog title="Source" isOpen closesOnBackdropClick onClose={() => closeCount++}>
      <p>Text</p>
    </Dialog>,
  );
  // The browser reports a click on the backdrop as a click on the dialog element.
  const backdrop = screen.getByRole('dialog');
  const text = screen.getByText('Text');
  /** Presses the mouse on `from` and releases it on `to`. Returns how often the dialog has asked to close so far. */
  const dragAndCountCloses = (from: Element, to: Element) => {
    fireEvent.mouseDown(from);
    fireEvent.mouseUp(to);
    fireEvent.click(backdrop);
    return closeCount;
  };
  expect([
    dragAndCountCloses(text, backdrop),
    dragAndCountCloses(backdrop, text),
    dragAndCountCloses(backdrop, backdrop),
  ]).toEqual([0, 0, 1]);
});

test('a notice can only be dismissed if it has an onDismiss handler', () => {
  const { rerender } = render(<Notice>Kept</Notice>);
  expect(screen.queryByRole('button')).toBeNull();
  rerender(<Notice onDismiss={() => {}}>Kept</Notice>);
  expect(screen.getByRole('button', { name: 'Dismiss' })).toBeTruthy();
});
