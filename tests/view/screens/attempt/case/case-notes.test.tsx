/** What the learner types about a case is kept like any other note. */
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { selectOtherCourseEvents } from '#study/progress/log/other-course-events.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { getCasePath } from '#view/features/cases/case-links.ts';
import { rowsToNotes } from '#view/features/notes/note.ts';
import { caseScreen } from '#view/screens/attempt/case/case-screen.tsx';
import { notesScreen } from '#view/screens/progress/notes-screen.tsx';
import { searchScreen } from '#view/screens/search/search-screen.tsx';
import { addCase } from '#tests/authoring/case-fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const WORDS = 'Zanzibar pays twice';
const content = fixtureContent((fixture) => void addCase(fixture));
let services: FakeServices;
let caseId: string;

const readNotes = async (progress = services.progress) => rowsToNotes(await unwrapValue(progress.rows('note')));

beforeEach(async () => {
  services = fakeServices(content);
  history.replaceState(null, '', '/questions/cases/');
  await renderScreen(caseScreen, {}, services);
  fireEvent.click(await screen.findByRole('button', { name: 'Try it anyway' }));
  fireEvent.click(await screen.findByRole('radio', { name: /approve/i }));
  fireEvent.click(screen.getByRole('button', { name: 'Continue' }));
  fireEvent.input(await screen.findByRole('textbox'), { target: { value: WORDS } });
  fireEvent.click(screen.getByRole('button', { name: 'Submit' }));
  await expect.poll(() => readNotes()).toMatchObject([{ text: WORDS }]);
  await expect.poll(() => services.journal.entries()).toEqual([]);
  caseId = (await unwrapValue(services.progress.row('practice', 'all')))!.cases![0]!.latest.case;
  cleanup();
});

test('it’s in the list of notes, with a link to its case, and in their export', async () => {
  await renderScreen(notesScreen, {}, services);
  expect((await screen.findByRole('link', { name: /Ferry tickets/ })).getAttribute('href')).toBe(getCasePath(caseId));
  await screen.findByDisplayValue(WORDS);
  fireEvent.click(screen.getByRole('button', { name: 'Export as Markdown' }));
  await waitFor(() => expect(services.savedFiles).toHaveLength(1));
  expect(services.savedFiles[0]?.text).toMatch(new RegExp(`\n## \\S.*Ferry tickets\n\n> Nobody pays.+\n\n${WORDS}\n`));
});

test('search leads to it in the list of notes, because the case may have a later answer', async () => {
  history.replaceState(null, '', '/search/?q=zanzibar');
  await renderScreen(searchScreen, {}, services);
  const result = (await screen.findByText('Zanzibar', { selector: 'mark' })).closest('li');
  history.replaceState(null, '', result?.querySelector('a')?.getAttribute('href'));
  expect(location.pathname).toBe('/you/notes/');
  cleanup();
  await renderScreen(notesScreen, {}, services);
  const field = await screen.findByDisplayValue(WORDS);
  expect(document.activeElement).toBe(field.closest('section'));
});

test('a backup restores it, along with the answer', async () => {
  const { text } = await unwrapValue(createBackupService(services).exportBackup());
  let tokenCount = 0;
  const progress = createMemoryStore(() => `new${++tokenCount}`);
  await unwrapValue(createBackupService({ progress, clock: services.clock }).restore(text));
  expect(await readNotes(progress)).toMatchObject([{ text: WORDS, path: getCasePath(caseId) }]);
  expect(await progress.row('practice', 'all')).toEqual(await services.progress.row('practice', 'all'));
});

test('neither it nor the answer is taken for another course’s', async () => {
  const course = { id: 'ferries', title: 'Ferries', contentIds: ['two-harbours'] };
  expect(selectOtherCourseEvents(await unwrapValue(services.progress.events()), course)).toEqual([]);
});
