// @vitest-environment happy-dom
import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/preact';
import type { ComponentChildren } from 'preact';
import { expect, test } from 'vitest';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { moveFocus, useFocus } from '#view/ui/layout/focus.ts';
import { announce, LiveRegion } from '#view/ui/layout/live-region.tsx';

const page = (content: ComponentChildren) => (
  <>
    {content}
    <LiveRegion />
  </>
);
const dialog = (isOpen: boolean) =>
  page(
    <Dialog title="Delete?" isOpen={isOpen} onClose={() => {}}>
      <p>This cannot be undone.</p>
    </Dialog>,
  );
const spoken = () => screen.getByRole('status').textContent?.trim();

test('a dialog starts with the focus on its words, and announces in its own region without repeating the page', async () => {
  announce('An old sentence.');
  render(dialog(true));
  expect(document.activeElement?.textContent).toBe('This cannot be undone.');
  expect(spoken()).toBe('');
  await act(() => announce('A hint.'));
  expect(within(screen.getByRole('dialog')).getByRole('status').textContent).toBe('A hint.');
});

test('what is announced while a dialog closes is said in the page', async () => {
  const { rerender } = render(dialog(true));
  announce('Deleted.');
  rerender(dialog(false));
  await waitFor(() => expect(spoken()).toBe('Deleted.'));
});

test.each([
  ['Escape', () => fireEvent(screen.getByRole('dialog'), new Event('cancel'))],
  ['Close', () => fireEvent.click(screen.getByRole('button', { name: 'Close' }))],
])('a listener is told that %s has closed a dialog', async (_, dismiss) => {
  const { rerender } = render(dialog(true));
  dismiss();
  rerender(dialog(false));
  await waitFor(() => expect(spoken()).toBe('Dialog closed.'));
});

test('a focused heading is one piece of text, whatever is marked up in it', () => {
  render(
    <h1>
      What does <code>get</code> <em>not</em> return?
    </h1>,
  );
  moveFocus(screen.getByRole('heading'));
  expect([...screen.getByRole('heading').children].map((part) => part.getAttribute('role'))).toEqual(['none', 'none']);
});

test('the words of a row do not run into those at its end', () => {
  render(
    <LinkRow href="/" end="puzzle">
      Play it
    </LinkRow>,
  );
  expect(screen.getByRole('link').textContent).toBe('Play it\u00A0puzzle');
});

function Words({ text }: { readonly text: string | null }) {
  return <p ref={useFocus<HTMLParagraphElement>(text)}>{text}</p>;
}

test('new words take the focus, and are announced only if their element has the focus already', () => {
  announce('');
  const { rerender } = render(page(<Words text={null} />));
  expect(document.activeElement).toBe(document.body);
  rerender(page(<Words text="The question" />));
  expect([document.activeElement?.textContent, spoken()]).toEqual(['The question', '']);
  rerender(page(<Words text="The answer" />));
  expect(spoken()).toBe('The answer');
});
