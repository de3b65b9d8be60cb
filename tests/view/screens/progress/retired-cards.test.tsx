/** If the learner has reworded a retired card, every link to that card must lead to their wording on Progress. */
import { cleanup, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { cardsScreen } from '#view/screens/cards/cards-screen.tsx';
import { searchScreen } from '#view/screens/search/search-screen.tsx';
import { UpdateNotesPanel } from '#view/screens/today/update-notes.tsx';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { fakeServices, renderScreen, renderWithServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

let services: FakeServices;
beforeEach(async () => {
  const content = fixtureContent();
  const tombstones = ['zebra', 'okapi'].map((id) => ({ id, kind: 'card' as const, reason: 'A duplicate.' }));
  services = fakeServices({ ...content, deck: async () => ({ ...(await content.deck()), tombstones }) });
  for (const { id } of tombstones) {
    await appendTestEvents(services, {
      kind: 'cardReworded',
      card: id,
      prompt: `Can the ${id} swim?`,
      answer: `Not ${id}like.`,
    });
  }
});

const setUrl = (path: string): void => history.replaceState(null, '', path);
const findLinkPath = async (name: RegExp): Promise<string> =>
  (await screen.findByRole('link', { name })).getAttribute('href') ?? '';

/** Opens Progress at this path, and returns the text that gets the focus inside the opened row. */
async function followToRow(path: string): Promise<string | undefined> {
  cleanup();
  expect(path).toMatch(/^\/you\/#/);
  setUrl(path);
  await renderScreen(progressScreen, {}, services);
  await waitFor(() => expect(document.activeElement?.closest('details')?.open).toBe(true));
  return document.activeElement?.textContent;
}

test('the main search finds the wording', async () => {
  setUrl('/search/?q=okapilike');
  await renderScreen(searchScreen, {}, services);
  expect(await followToRow(await findLinkPath(/okapi swim/))).toContain('Can the okapi swim?');
});

test('the card search finds the wording, and no other retired card', async () => {
  setUrl('/cards/?q=SWIM+"not+okapilike"');
  await renderScreen(cardsScreen, {}, services);
  const path = await findLinkPath(/okapi swim/);
  expect(screen.queryByText(/zebra|No matching cards/)).toBeNull();
  expect(await followToRow(path)).toContain('Can the okapi swim?');
});

test('a link to the card leads to the wording', async () => {
  setUrl('/cards/?card=okapi');
  await renderScreen(cardsScreen, {}, services);
  await waitFor(() => expect(services.visitedPaths).toHaveLength(1));
  expect(await followToRow(services.visitedPaths[0] ?? '')).toContain('Can the okapi swim?');
});

test('an update note links to the retired cards, but only for a learner who has some', async () => {
  const notesPanel = <UpdateNotesPanel notes={[{ id: 'ferry', text: 'The ferry is back.' }]} />;
  renderWithServices(fakeServices(), notesPanel);
  await screen.findByText('The ferry is back.');
  expect(screen.queryByRole('link')).toBeNull();
  cleanup();
  renderWithServices(services, notesPanel);
  expect(await followToRow(await findLinkPath(/2 retired cards/))).toContain('removed 2 cards');
});
