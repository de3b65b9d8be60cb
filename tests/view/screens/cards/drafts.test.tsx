/** Text that's typed into a card's form is kept until it's saved or deliberately discarded. */
import { cleanup, fireEvent, screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { computeChecksum } from '#base/checksum.ts';
import { buildTextsWrittenEvents, buildWritingEdit } from '#study/progress/writing/writing-edits.ts';
import { cardsScreen } from '#view/screens/cards/cards-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { importCards, incomingCard } from '#tests/support/own-cards.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

let services: FakeServices;
beforeEach(async () => {
  services = fakeServices();
  await importCards(services, [incomingCard({ prompt: 'What is a witness?', answer: 'A server.' })]);
});

/** Opens Flashcards as if the app had been closed, and presses these buttons. */
async function openForm(query: string, ...buttonNames: (string | RegExp)[]): Promise<void> {
  cleanup();
  history.replaceState(null, '', `/cards/?${query}`);
  await renderScreen(cardsScreen, {}, services);
  await press(...buttonNames);
  await screen.findByLabelText('Answer');
}
const editOwnCard = () => openForm('from=mine', /^What is a witness/, 'Edit');
const getValue = (label: string | RegExp) => screen.getByLabelText<HTMLInputElement>(label).value;
const typeInto = (label: string | RegExp, value: string) =>
  fireEvent.input(screen.getByLabelText(label), { target: { value } });

async function saveCard(): Promise<void> {
  await press('Save');
  await expect.poll(() => screen.queryByLabelText('Answer')).toBeNull();
}

test.each([
  ['a new card', () => openForm('from=mine', 'New card'), [/^Continue/]],
  ['an edit', editOwnCard, []],
  ['a rewording', () => openForm('card=ferry-needs-two', 'Edit'), []],
])('%s survives closing its dialog and the app, until it’s discarded', async (_, open, resumeButtonNames) => {
  await open();
  const savedAnswer = getValue('Answer');
  typeInto('Answer', 'A voter.');
  fireEvent(screen.getByLabelText('Answer').closest('dialog')!, new Event('cancel'));
  expect(screen.queryByLabelText('Answer')).toBeNull();
  await open();
  await press(...resumeButtonNames);
  screen.getByText(/your unsaved draft/);
  await press('Discard');
  expect(getValue('Answer')).toBe(savedAnswer);
  await press('Undo');
  expect(getValue('Answer')).toBe('A voter.');
  await press('Discard');
  await open();
  expect([getValue('Answer'), screen.queryByText(/unsaved draft/i)]).toEqual([savedAnswer, null]);
});

test('a blank card form offers a draft with its tags, but copies nothing from it unless asked', async () => {
  await openForm('tag=networks', 'New card');
  typeInto('Question', 'What is a subnet?');
  await openForm('tag=databases', 'New card');
  expect([getValue('Question'), getValue(/^Tags/)]).toEqual(['', 'databases']);
  screen.getByText(/^Unsaved draft.*a subnet.*networks/);
  for (const label of ['Question', 'Answer']) typeInto(label, 'A table.');
  await saveCard();

  await openForm('tag=databases', 'New card');
  typeInto('Question', 'What is an index?');
  await press(/^Continue/);
  expect(document.activeElement).toHaveProperty('value', 'What is a subnet?');
  typeInto('Answer', 'A part of a network.');
  await saveCard();
  await openForm('tag=networks', 'New card');
  screen.getByText('What is a subnet?');
  expect(screen.getByText(/^Unsaved draft/).textContent).toMatch(/an index.*databases/);
});

test('closing the file chooser leaves the editor open', async () => {
  await editOwnCard();
  fireEvent(document.querySelector('dialog input[type=file]')!, new Event('cancel', { bubbles: true }));
  expect(getValue('Answer')).toBe('A server.');
});

test('a draft doesn’t overwrite what another tab has saved since, and the card shows both versions', async () => {
  await editOwnCard();
  typeInto('Answer', 'A voter.');
  const [row] = await unwrapValue(services.progress.rows('ownCard'));
  const otherEdit = buildWritingEdit(row!.key, row, { answer: 'A tiebreaker.' });
  await appendTestEvents(services, ...buildTextsWrittenEvents('ownCard', [otherEdit], 'other-tab'));
  await editOwnCard();
  await saveCard();
  for (const answer of ['A voter.', 'A tiebreaker.']) {
    await expect.poll(() => screen.getByRole('dialog').textContent).toContain(answer);
  }
});

test('an unsaved card that an earlier release kept in session storage becomes a draft', async () => {
  const legacyDraft = { card: `new ${computeChecksum('')}`, prompt: 'Who?', answer: 'A voter.', tags: 'raft' };
  sessionStorage.setItem('quorum.typed', JSON.stringify(legacyDraft));
  for (const _visit of [1, 2]) {
    await openForm('from=mine', 'New card', /^Continue/);
    expect([getValue('Question'), getValue('Answer')]).toEqual(['Who?', 'A voter.']);
  }
});

test('tags that exceed the limit stay in the editor, which says why it can’t save them', async () => {
  await editOwnCard();
  typeInto(/^Tags/, 'a'.repeat(5001));
  await press('Save');
  screen.getAllByText(/tags.*5000.*5001/);
  // A browser would truncate pasted text to a field's `maxlength`.
  expect([getValue(/^Tags/).length, screen.getByLabelText(/^Tags/).getAttribute('maxlength')]).toEqual([5001, null]);
});
