// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { rowsToNotes } from '#view/features/notes/note.ts';
import { searchScreen } from '#view/screens/search/search-screen.tsx';
import { notesScreen } from '#view/screens/progress/notes-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';
import { openInNewHistoryEntry } from './reader.ts';

let services: FakeServices;
beforeEach(() => {
  services = fakeServices();
});

const read = (hash = '') => openInNewHistoryEntry(services, hash);
const press = async (name: string | RegExp) =>
  fireEvent.click((await screen.findAllByRole('button', { name }))[0] as Element);
const section = () => unwrapValue(services.progress.row('section', 'two-harbours'));
const notes = async () => rowsToNotes(await unwrapValue(services.progress.rows('note')));
const hasNotes = (...texts: string[]) =>
  waitFor(async () => expect((await notes()).map(({ text }) => text)).toEqual(texts));

async function write(label: RegExp, value: string) {
  const field = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: label });
  await waitFor(() => expect(field.readOnly).toBe(false));
  fireEvent.input(field, { target: { value } });
  fireEvent.blur(field);
}

async function bookmark(text: string) {
  await read();
  await press('Bookmark a paragraph');
  fireEvent.click(document.querySelector('button[aria-describedby=two-are-enough]')!);
  await hasNotes('');
  await write(/Your note/, text);
  await hasNotes(text);
}

test('"Skip section" finishes a section at once, and can be undone', async () => {
  await read();
  await press('Skip section');
  expect(screen.getByText(/^You marked this section as known/)).toBeTruthy();
  await waitFor(async () => expect(await section()).toMatchObject({ isRead: true, isSkipped: true }));
  await press('Undo and read it');
  expect(screen.getByRole('navigation', { name: 'Contents' })).toBeTruthy();
  await waitFor(async () => expect((await section())?.isRead).toBe(false));
});

test('a bookmark keeps its note beside the paragraph, and its removal can be undone', async () => {
  await bookmark('Ask the pilot');
  await read(`#${(await notes())[0]?.key.split('#')[1]}`);
  expect(await screen.findByDisplayValue('Ask the pilot')).toBeTruthy();
  await press('Remove');
  await hasNotes();
  await press('Undo');
  await hasNotes('Ask the pilot');
});

test('the question about the learner’s own system is answered in place, and an emptied answer is no note', async () => {
  await read();
  await press('Skip section');
  await write(/Your answer/, 'We have one quay');
  await hasNotes('We have one quay');
  await read('#your-system');
  expect(await screen.findByDisplayValue('We have one quay')).toBeTruthy();
  await write(/Your answer/, '');
  await hasNotes();
});

test('a note is found by the search, and exported as Markdown in which its text stays text', async () => {
  await bookmark('Zanzibar <img src=x>');
  const [note] = await notes();
  cleanup();
  history.replaceState(null, '', '/search/?q=zanz');
  await renderScreen(searchScreen, {}, services);
  const result = (await screen.findByText('Zanzibar', { selector: 'mark' })).closest('li');
  expect(result?.textContent).toContain('Zanzibar <img src=x>');
  expect(result?.querySelector('a')?.getAttribute('href')).toBe(note?.path);
  fireEvent.input(screen.getByRole('searchbox'), { target: { value: 'zanzibar submarine' } });
  await screen.findByText('“submarine” was not found anywhere. The results are only for “zanzibar”.');
  cleanup();
  await renderScreen(notesScreen, {}, services);
  await press('Export as Markdown');
  await waitFor(() => expect(services.savedFiles).toHaveLength(1));
  const text = services.savedFiles[0]?.text ?? '';
  expect(text).toMatch(/^# Notes on Ferries\n\n## 9\\?\.1 Two harbours\n\n> .+\n\nZanzibar /);
  expect(text).not.toContain(' <img');
});
