import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/preact';
import type { ComponentChildren } from 'preact';
import { expect, test } from 'vitest';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { moveFocus, useFocus } from '#view/ui/layout/focus.ts';
import { announce, LiveRegion } from '#view/ui/layout/live-region.tsx';

const withLiveRegion = (content: ComponentChildren) => (
  <>
    {content}
    <LiveRegion />
  </>
);
const buildDialogPage = (isOpen: boolean) =>
  withLiveRegion(
    <Dialog title="Delete?" isOpen={isOpen} onClose={() => {}}>
      <p>This cannot be undone.</p>
    </Dialog>,
  );
const getAnnouncement = () => screen.getByRole('status').textContent?.trim();

test('a dialog opens with the focus on its text, and has its own live region that doesn’t repeat the page’s', async () => {
  announce('An old sentence.');
  render(buildDialogPage(true));
  expect(document.activeElement?.textContent).toBe('This cannot be undone.');
  expect(getAnnouncement()).toBe('');
  await act(() => announce('A hint.'));
  expect(within(screen.getByRole('dialog')).getByRole('status').textContent).toBe('A hint.');
});

test('an announcement made while a dialog closes goes to the page’s live region', async () => {
  const { rerender } = render(buildDialogPage(true));
  announce('Deleted.');
  rerender(buildDialogPage(false));
  await waitFor(() => expect(getAnnouncement()).toBe('Deleted.'));
});

test.each([
  ['Escape', () => fireEvent(screen.getByRole('dialog'), new Event('cancel'))],
  ['Close', () => fireEvent.click(screen.getByRole('button', { name: 'Close' }))],
])('screen readers are told when %s has closed a dialog', async (_, dismiss) => {
  const { rerender } = render(buildDialogPage(true));
  dismiss();
  rerender(buildDialogPage(false));
  await waitFor(() => expect(getAnnouncement()).toBe('Dialog closed.'));
});

test('a focused heading is read as one piece of text, whatever markup it contains', () => {
  render(
    <h1>
      What does <code>get</code> <em>not</em> return?
    </h1>,
  );
  moveFocus(screen.getByRole('heading'));
  expect([...screen.getByRole('heading').children].map((child) => child.getAttribute('role'))).toEqual([
    'none',
    'none',
  ]);
});

test('a row’s text doesn’t run into the text at its end', () => {
  render(
    <LinkRow href="/" end="puzzle">
      Play it
    </LinkRow>,
  );
  expect(screen.getByRole('link').textContent).toBe('Play it\u00A0puzzle');
});

function FocusedText({ text }: { readonly text: string | null }) {
  return <p ref={useFocus<HTMLParagraphElement>(text)}>{text}</p>;
}

test('new text takes the focus, and is only announced if its element already has the focus', () => {
  announce('');
  const { rerender } = render(withLiveRegion(<FocusedText text={null} />));
  expect(document.activeElement).toBe(document.body);
  rerender(withLiveRegion(<FocusedText text="The question" />));
  expect([document.activeElement?.textContent, getAnnouncement()]).toEqual(['The question', '']);
  rerender(withLiveRegion(<FocusedText text="The answer" />));
  expect(getAnnouncement()).toBe('The answer');
});
