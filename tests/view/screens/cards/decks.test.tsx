import { cleanup, fireEvent, screen, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { buildDeckNamedEvent } from '#study/progress/decks/deck-naming.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { cardsScreen } from '#view/screens/cards/cards-screen.tsx';
import { reviewScreen } from '#view/screens/review/review-screen.tsx';
import { filterCards, emptyCardFilter } from '#study/cards/card-filter.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { countCardsByDeck, importDeckId } from '#study/cards/decks.ts';
import { readFilteredReview } from '#device/services/cards/read-filtered-review.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { deleteCard, editCard, importCards, numberedCards, writeCardInDeck } from '#tests/support/own-cards.ts';
import { press } from '#tests/support/press.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';

const content = fixtureContent(withManyCards(3));
let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
  localStorage.clear();
});

const openPath = (path: string) => {
  cleanup();
  history.replaceState(null, '', path);
  return path.startsWith('/review/')
    ? renderScreen(reviewScreen, {}, services)
    : renderScreen(cardsScreen, {}, services);
};
const getNormalisedText = ({ textContent }: Element) => textContent.replaceAll(/\s+/g, ' ').replace(' ,', ',').trim();
const findDeckLines = async () =>
  within(await screen.findByRole('group', { name: 'Decks' }))
    .getAllByRole('link')
    .map(getNormalisedText);
const findLinkPath = async (name: string | RegExp) =>
  (await screen.findByRole('link', { name })).getAttribute('href') ?? '';
const findCounts = async () =>
  within(await screen.findByRole('list', { name: 'Counts' }))
    .getAllByRole('listitem')
    .map(getNormalisedText);
const markSectionRead = () =>
  appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
/** Grades every card in today's review that matches the filter query. */
const completeReview = async (query: string) => {
  for (const { card } of (await unwrapValue(readFilteredReview(services, query))).entries) {
    await appendGrade(services, card);
  }
};

test('each deck shows its share of the review, and its page has a button that reviews that share and links back', async () => {
  await openPath('/cards/');
  expect(await findDeckLines()).toEqual([
    'Crossing 3 cards · not seen yet',
    'Browse all cards Search and filter 3 cards',
  ]);
  await importCards(services, numberedCards(2), 'mine', 'on_call.txt');
  await markSectionRead();
  services.advanceTime({ days: 1 });
  await openPath('/cards/');
  expect(await findDeckLines()).toEqual([
    'On call Imported · 2 cards, 2 today',
    'Crossing 3 cards · not seen yet, 3 today',
    'Browse all cards Search and filter 5 cards',
  ]);
  expect([await findLinkPath('Review 5 cards'), await findLinkPath('Cram')]).toEqual(['/review/', '/cards/cram/']);
  const deckPath = await findLinkPath(/^Crossing/);
  await openPath(deckPath);
  await screen.findByRole('heading', { level: 1, name: 'Crossing' });
  expect([await findCounts(), screen.queryByLabelText('Search cards')]).toEqual([
    ['3 today', '0 started', '3 cards'],
    null,
  ]);
  await openPath(await findLinkPath('Review 3 cards'));
  await screen.findByText('1 of 3');
  expect(await findLinkPath('The deck')).toBe(deckPath);
});

test('once the day’s review is done, no deck has cards for today, and the button offers to study more', async () => {
  await importCards(services, numberedCards(15), 'mine', 'queues.txt');
  await importCards(services, numberedCards(30).slice(15), 'mine', 'caches.txt');
  await completeReview('');
  await openPath('/cards/');
  await screen.findByText('Done for today');
  screen.getByText(/^Tomorrow takes about \d+ minutes\.$/);
  expect((await findDeckLines()).join()).not.toContain('today');
  await openPath(await findLinkPath(/^Queues/));
  // The default limit of 10 new cards a day is shared between the two decks.
  expect(await findCounts()).toEqual(['0 today', '5 started', '15 cards']);
  await findLinkPath('Study 5 more cards');
});

test('reviewing one import’s share finishes that deck for the day, and leaves the other’s share alone', async () => {
  const queues = await importCards(services, numberedCards(15), 'mine', 'queues.txt');
  const caches = await importCards(services, numberedCards(30).slice(15), 'mine', 'caches.txt');
  await completeReview(`?deck=${importDeckId(queues.import)}`);
  const countsByDeck = countCardsByDeck(await unwrapValue(readCardList(services)));
  expect([queues, caches].map((plan) => countsByDeck.get(importDeckId(plan.import))?.today)).toEqual([0, 5]);
});

test('a card in two imports is listed in both but counts in the older one, even after that import is updated', async () => {
  const older = await importCards(services, numberedCards(3), 'mine', 'older.csv');
  services.advanceTime({ days: 1 });
  await importCards(services, numberedCards(4).slice(2), 'mine', 'newer.csv');
  services.advanceTime({ days: 1 });
  await importCards(services, numberedCards(3), 'mine', 'older.csv', older.import.id);
  await openPath('/cards/');
  expect((await findDeckLines()).slice(0, 2).sort()).toEqual([
    'Newer Imported · 1 card, 1 today',
    'Older Imported · 3 cards, 3 today',
  ]);
  await openPath(await findLinkPath(/^Newer/));
  await screen.findByText(/^Plus 1 card .*older deck/);
  expect(within(screen.getByRole('list', { name: 'Cards' })).getAllByRole('listitem')).toHaveLength(2);
  await findLinkPath('Review 1 card');
});

test('a card written in a concept’s deck says which deck it went to, and links to it', async () => {
  await openPath('/cards/?deck=concept:crossing');
  await findCounts();
  await press('Deck options');
  await press('New card');
  fireEvent.input(await screen.findByLabelText('Question'), { target: { value: 'Where?' } });
  fireEvent.input(screen.getByLabelText('Answer'), { target: { value: 'Here' } });
  await press('Save');
  await screen.findByText(/^Added 1 card.*“Cards you wrote”/);
  await openPath(await findLinkPath('Open deck'));
  expect(await findCounts()).toEqual(['1 today', '0 started', '1 card']);
  screen.getByRole('button', { name: /^Where\? Crossing/ });
});

test.each([
  ['deck', ['Deck options', 'New card']],
  ['from', ['New card']],
])('a card written while “%s” names an imported deck goes into that deck', async (parameter, buttons) => {
  const deckId = importDeckId((await importCards(services, numberedCards(2))).import);
  await openPath(`/cards/?${parameter}=${deckId}`);
  await screen.findByRole('button', { name: /^Mine 1/ });
  await press(...buttons);
  fireEvent.input(await screen.findByLabelText('Question'), { target: { value: 'Where?' } });
  fireEvent.input(screen.getByLabelText('Answer'), { target: { value: 'Here' } });
  await press('Save');
  await screen.findByText('Added 1 card to the deck “Team”.');
  await screen.findByRole('button', { name: /^Where\?/ });
  const counts = countCardsByDeck(await unwrapValue(readCardList(services)));
  expect([counts.get(deckId)?.cards, counts.get('written')]).toEqual([3, undefined]);
});

test('a deck’s cards can be selected and exported from its page', async () => {
  const { import: importRecord } = await importCards(services, numberedCards(2));
  await openPath(`/cards/?deck=${importDeckId(importRecord)}`);
  await findCounts();
  await press('Deck options', 'Export for Anki', 'Export 2 cards');
  await screen.findByText(/^Saved 2 cards/);
  await press('Deck options', 'Select cards', 'All', 'Actions', 'Suspend (2 cards)');
  await screen.findByText('Suspended 2 cards.');
});

test('an export that’s going back to Anki leaves out the unedited cards that came from there', async () => {
  const { import: deck } = await importCards(services, numberedCards(3), 'mine', 'birds.apkg');
  await editCard(services, 'Mine 2?', { answer: 'Edited' });
  await writeCardInDeck(services, deck, { prompt: 'Written?', answer: 'Yes' });
  await openPath(`/cards/?deck=${importDeckId(deck)}`);
  await findCounts();
  await press('Deck options', 'Export for Anki');
  const question = await screen.findByRole('group', { name: /Anki.*going back/ });
  await press('Export 4 cards');
  expect(screen.queryByRole('button', { name: /^Exporting/ })).toBeNull();
  fireEvent.click(within(question).getByRole('radio', { name: /^Yes/ }));
  await press('Export 2 cards');
  await screen.findByText(/^Saved 2 cards as Birds\.txt.*Anki.*“Basic”/);
  expect(services.savedFiles[0]?.text.match(/(?<=\tBirds\t)[^\t]+/g)?.toSorted()).toEqual(['Mine 2?', 'Written?']);
});

test('an export that isn’t going back to Anki has every card, and says that it leaves out the course’s diagrams', async () => {
  services = fakeServices(createPinnedContent());
  await importCards(services, numberedCards(2), 'mine', 'birds.apkg');
  await openPath('/cards/?all');
  await press('Select', 'All', 'Actions', 'Export for Anki');
  fireEvent.click(await screen.findByRole('radio', { name: /^No/ }));
  expect(screen.getByRole('button', { name: 'Export 2 cards' }).getAttribute('aria-disabled')).toBeNull();
  fireEvent.click(screen.getByLabelText(/^Include \d+ course cards/));
  screen.getByText(/leaves out the diagrams of \d+/);
});

test('a removed deck comes back under its name when its cards are restored', async () => {
  const plan = await importCards(services, numberedCards(2));
  await appendTestEvents(services, buildDeckNamedEvent(plan.import, 'Locks', 'named'));
  await openPath(`/cards/?deck=${importDeckId(plan.import)}`);
  await findCounts();
  await press('Deck options', 'Remove deck', 'Remove');
  await screen.findByText(/^Removed “Locks”/);
  await openPath('/cards/');
  await openPath(await findLinkPath(/^Deleted cards/));
  await press('Select', 'All', 'Actions', 'Restore (2 cards)');
  await screen.findByText('Restored 2 cards.');
  await openPath('/cards/');
  expect((await findDeckLines())[0]).toMatch(/^Locks Imported · 2 cards/);
  for (const prompt of ['Mine 1?', 'Mine 2?']) await deleteCard(services, prompt);
  await openPath(`/cards/?deck=${importDeckId(plan.import)}`);
  await screen.findByRole('heading', { level: 1, name: 'Locks' });
});

test('a deck whose cards have all been deleted is still on this device, and links to them', async () => {
  const plan = await importCards(services, numberedCards(1));
  await deleteCard(services, 'Mine 1?');
  await openPath(`/cards/?deck=${importDeckId(plan.import)}`);
  await screen.findByRole('heading', { level: 1, name: 'Team' });
  await openPath(await findLinkPath('See deleted cards'));
  await screen.findByText('Mine 1?');
});

test('a link to a deck that isn’t here says so', async () => {
  await openPath('/cards/?deck=import:gone');
  await screen.findByText('This deck isn’t on this device');
  expect(await findLinkPath('See all decks')).toBe('/cards/');
});

test('a deck says how many of its cards haven’t been seen, so that they don’t read as forgotten', async () => {
  await appendGrade(services, 'watch-1', 'again');
  services.advanceTime({ days: 1 });
  await openPath('/cards/');
  expect((await findDeckLines())[0]).toBe('Crossing 3 cards · 2 not seen yet, 1 today');
});

test('a suspended card still counts as started if it has been reviewed, but is no longer in the reviews', async () => {
  await appendGrade(services, 'watch-1');
  await appendTestEvents(
    services,
    { kind: 'cardSuspended', card: 'watch-1' },
    { kind: 'cardSuspended', card: 'watch-2' },
  );
  await openPath('/cards/');
  await openPath(await findLinkPath(/^Crossing/));
  expect(await findCounts()).toEqual(['0 today', '1 started', '3 cards']);
  expect(filterCards(await unwrapValue(readCardList(services)), { ...emptyCardFilter, show: 'started' })).toEqual([]);
});

test('deleted cards don’t count in their deck, and a deck with no other cards isn’t listed', async () => {
  const { import: importRecord } = await importCards(services, numberedCards(2));
  await completeReview('');
  await deleteCard(services, 'Mine 1?');
  expect(countCardsByDeck(await unwrapValue(readCardList(services))).get(importDeckId(importRecord))).toMatchObject({
    started: 1,
    cards: 1,
  });
  await deleteCard(services, 'Mine 2?');
  await openPath('/cards/');
  // Without a file name, `importCards` uses team.csv, so the deck would be called "Team".
  expect((await findDeckLines()).join()).not.toContain('Team');
});

test.each([
  ['Cards you wrote', '1 card'],
  ['Queues', '2 cards'],
  ['Crossing', '3 cards'],
])('searching the deck “%s” finds only its %s', async (name, countHeading) => {
  await importCards(services, numberedCards(2), 'mine', 'queues.txt');
  await importCards(services, numberedCards(7).slice(2), 'mine', 'caches.txt');
  const texts = { prompt: 'Where?', answer: 'Here', concept: 'crossing' };
  await appendTestEvents(services, ...buildTextsWrittenEvents('ownCard', [{ key: 'where', texts }], 'typed'));
  await openPath('/cards/');
  await openPath(await findLinkPath(new RegExp(`^${name}`)));
  await findCounts();
  await press('Deck options');
  await openPath(await findLinkPath('Search and filter'));
  await screen.findByRole('heading', { name: countHeading });
  screen.getByRole('button', { name, pressed: true });
});

const findHeading = (name: string) => screen.findByRole('heading', { level: 1, name });
const typeDeckName = (value: string) => fireEvent.input(screen.getByLabelText('Deck name'), { target: { value } });

test('a deck can be renamed, but not to an empty or overlong name, and the rename can be undone', async () => {
  const { import: importRecord } = await importCards(services, numberedCards(2));
  await openPath(`/cards/?deck=${importDeckId(importRecord)}`);
  await findCounts();
  await press('Deck options', 'Rename deck');
  typeDeckName('x'.repeat(81));
  await press('Save');
  screen.getByText(/81 characters and the limit is 80/, { selector: 'p' });
  typeDeckName('  ');
  await press('Save');
  within(screen.getByRole('dialog')).getByText('Enter a name for the deck.', { selector: 'p' });
  typeDeckName(' etcd_v3  <b>.md ');
  await press('Save');
  await findHeading('etcd_v3 <b>.md');
  await press('Undo');
  // "Team" is the original name, from the default file name team.csv.
  await findHeading('Team');
});

test('a deck that two devices named differently shows both names until the learner picks one', async () => {
  const { import: importRecord } = await importCards(services, numberedCards(2));
  await appendTestEvents(
    services,
    ...['Locks', 'Leases'].map((name) => buildDeckNamedEvent({ id: importRecord.id, names: [] }, name, name)),
  );
  await openPath(`/cards/?deck=${importDeckId(importRecord)}`);
  await findHeading('Leases');
  await press('Keep “Locks”');
  await findHeading('Locks');
  expect(screen.queryByRole('button', { name: /^Keep/ })).toBeNull();
});

test('search results replace the decks until the search is cleared, and the field keeps the focus', async () => {
  await openPath('/cards/');
  await findDeckLines();
  const field = screen.getByLabelText('Search cards');
  field.focus();
  fireEvent.input(field, { target: { value: 'watch-2' } });
  await screen.findByRole('heading', { name: '1 card' });
  fireEvent.input(field, { target: { value: '' } });
  await findDeckLines();
  expect(document.activeElement).toBe(field);
});

test('a deck’s name finds its cards, and is shown in their details', async () => {
  const { import: importRecord } = await importCards(services, numberedCards(2));
  await appendTestEvents(services, buildDeckNamedEvent(importRecord, 'Field Botany', 'named'));
  const list = await unwrapValue(readCardList(services));
  const queries = ['botany', 'botany 2?', 'deck:"field botany"', '-deck:field*', 'tag:field*'];
  // The deck has 2 cards, "Mine 1?" and "Mine 2?", and the course has 3.
  expect(queries.map((query) => filterCards(list, { ...emptyCardFilter, q: query }).length)).toEqual([2, 1, 2, 3, 0]);
  await openPath('/cards/?q=botany');
  fireEvent.click(await screen.findByRole('button', { name: /^Mine 1/ }));
  expect((await screen.findByRole('dialog')).textContent).toContain('Deck: Field Botany');
});

test('a deck’s button prefers a section in the concept’s own module to an earlier one that prepares for it', async () => {
  services = fakeServices(createPinnedContent());
  await openPath('/cards/');
  await openPath(await findLinkPath(/^Version Vectors/));
  expect(await findLinkPath(/^Read “/)).toBe('/learn/5.3/counting-instead-of-clocks/');
});
