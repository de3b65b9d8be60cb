import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { buildDeleteEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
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

const openLesson = (hash = '') => openInNewHistoryEntry(services, hash);
const clickFirstButton = async (name: string | RegExp) =>
  fireEvent.click((await screen.findAllByRole('button', { name }))[0] as Element);
const readSectionRow = () => unwrapValue(services.progress.row('section', 'two-harbours'));
const readNotes = async () => rowsToNotes(await unwrapValue(services.progress.rows('note')));
const waitForNotes = (...texts: string[]) =>
  waitFor(async () => expect((await readNotes()).map(({ text }) => text)).toEqual(texts));

async function typeInto(label: RegExp, value: string) {
  const field = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: label });
  await waitFor(() => expect(field.readOnly).toBe(false));
  fireEvent.input(field, { target: { value } });
  fireEvent.blur(field);
}

/** Opens the lesson, bookmarks a paragraph, types `text` as its note, and waits until the note is saved. */
async function addBookmark(text: string) {
  await openLesson();
  await clickFirstButton('Bookmark a paragraph');
  fireEvent.click(document.querySelector('button[aria-describedby=two-are-enough]')!);
  await waitForNotes('');
  await typeInto(/Your note/, text);
  await waitForNotes(text);
}

test('"Skip section" finishes a section at once, and can be undone', async () => {
  await openLesson();
  await clickFirstButton('Skip section');
  expect(screen.getByText(/^You marked this section as known/)).toBeTruthy();
  await waitFor(async () => expect(await readSectionRow()).toMatchObject({ isRead: true, isSkipped: true }));
  await clickFirstButton('Undo and read it');
  expect(screen.getByRole('navigation', { name: 'Contents' })).toBeTruthy();
  await waitFor(async () => expect((await readSectionRow())?.isRead).toBe(false));
});

test('a bookmark shows its note beside the paragraph, and removing it can be undone', async () => {
  await addBookmark('Ask the pilot');
  await openLesson(`#${(await readNotes())[0]?.key.split('#')[1]}`);
  expect(await screen.findByDisplayValue('Ask the pilot')).toBeTruthy();
  await clickFirstButton('Remove');
  await waitForNotes();
  await clickFirstButton('Undo');
  await waitForNotes('Ask the pilot');
});

test('the question about the learner’s own system is answered in place, and clearing the answer removes the note', async () => {
  await openLesson();
  await clickFirstButton('Skip section');
  await typeInto(/Your answer/, 'We have one quay');
  await waitForNotes('We have one quay');
  await openLesson('#your-system');
  expect(await screen.findByDisplayValue('We have one quay')).toBeTruthy();
  await typeInto(/Your answer/, '');
  await waitForNotes();
});

test('a note is found by search, and its text is escaped when it’s exported as Markdown', async () => {
  await addBookmark('Zanzibar <img src=x>');
  const [note] = await readNotes();
  cleanup();
  history.replaceState(null, '', '/search/?q=zanz');
  await renderScreen(searchScreen, {}, services);
  const result = (await screen.findByText('Zanzibar', { selector: 'mark' })).closest('li');
  expect(result?.textContent).toContain('Zanzibar <img src=x>');
  expect(result?.querySelector('a')?.getAttribute('href')).toBe(note?.path);
  fireEvent.input(screen.getByRole('searchbox'), { target: { value: 'zanzibar submarine' } });
  await screen.findByText(/“submarine” was not found.*only for “zanzibar”/);
  cleanup();
  await renderScreen(notesScreen, {}, services);
  await clickFirstButton('Export as Markdown');
  await waitFor(() => expect(services.savedFiles).toHaveLength(1));
  const markdown = services.savedFiles[0]?.text ?? '';
  expect(markdown).toMatch(/^# Notes on Ferries\n\n## 9\\?\.1 Two harbours\n\n> .+\n\nZanzibar /);
  expect(markdown).not.toContain(' <img');
});

test('a note that another device removes is shown as removed, and can be brought back', async () => {
  await addBookmark('Ask the pilot.');
  cleanup();
  await renderScreen(notesScreen, {}, services);
  await screen.findByText('Saved');
  const edits = (await readNotes()).map(({ row }) => buildDeleteEdit(row));
  await unwrapValue(
    services.progress.append(buildTextsWrittenEvents('note', edits, 'elsewhere'), services.clock.now()),
  );
  await screen.findByText('Removed');
  expect(screen.queryByRole('textbox')).toBeNull();
  await clickFirstButton('Undo');
  await waitForNotes('Ask the pilot.');
});
