import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { SearchEntry } from '#content/compiled.ts';
import { searchScreen } from '#view/screens/search/search-screen.tsx';
import { ContentUnavailable, type ContentService } from '#device/services/content/content-service.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';

const setUrl = (url: string) => history.replaceState(null, '', url);
beforeEach(() => setUrl('/search/'));

const renderSearch = (content: ContentService = fixtureContent()) =>
  renderScreen(searchScreen, {}, fakeServices(content));
const getSearchField = () => screen.getByRole<HTMLInputElement>('searchbox');
const searchFor = (query: string) => fireEvent.input(getSearchField(), { target: { value: query } });
const getAnnouncement = () => screen.getByRole('status').textContent?.trim();

test('results of all kinds are in one list, show their kind, and link to their pages', async () => {
  await renderSearch();
  searchFor('cross');
  const conceptLink = await screen.findByRole('link', { name: 'Crossing' });
  expect(conceptLink.getAttribute('href')).toBe('/concepts/crossing/');
  expect(conceptLink.closest('li')?.lastElementChild?.textContent).toBe('Concept');
  const moduleLink = screen.getByRole('link', { name: '9.1 Crossing' });
  expect(moduleLink.closest('li')?.lastElementChild?.textContent).toBe('Module');
  expect(moduleLink.closest('ol')).toBe(conceptLink.closest('ol'));
});

test('typed text appears before its results are computed', async () => {
  await renderSearch();
  searchFor('bridge');
  const link = await screen.findByRole('link', { name: 'Bridge' });
  searchFor('submarine');
  expect([getSearchField().value, link.isConnected]).toEqual(['submarine', true]);
  await screen.findByText('Nothing found for “submarine”');
});

test('with an empty query, the search field has the focus, and there is a link to the glossary', async () => {
  await renderSearch();
  await waitFor(() => expect(document.activeElement).toBe(getSearchField()));
  expect(screen.getByRole('link', { name: 'glossary' }).getAttribute('href')).toBe('/concepts/#glossary');
});

test('the URL contains the query, so going back leads to the same results', async () => {
  await renderSearch();
  searchFor('two harbours');
  expect(location.pathname + location.search).toBe('/search/?q=two%20harbours');
  searchFor('');
  expect(location.search).toBe('');
  cleanup();
  setUrl('/search/?q=bridge');
  await renderSearch();
  expect(getSearchField().value).toBe('bridge');
  expect(await screen.findByRole('link', { name: 'Bridge' })).toBeTruthy();
});

test('if nothing is found, the page says so and offers the glossary', async () => {
  await renderSearch();
  searchFor('submarine');
  expect(await screen.findByText('Nothing found for “submarine”')).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Open the glossary' }).getAttribute('href')).toBe('/concepts/#glossary');
  await waitFor(() => expect(getAnnouncement()).toBe('“submarine” was not found anywhere. 0 results'));
});

test.each([
  ['Submarine bridge', '“Submarine” was not found anywhere. The results are only for “bridge”.'],
  ['yellow submarine bridge', '“yellow” and “submarine” were not found anywhere. The results are only for “bridge”.'],
  ['brigde', '“brigde” was not found anywhere. The results are for “bridge”.'],
])('for “%s”, the page shows and announces which words its results are for', async (query, note) => {
  await renderSearch();
  searchFor(query);
  await waitFor(() => expect(getAnnouncement()).toBe(`${note} 1 result`));
  expect(screen.getByText(note)).toBeTruthy();
  searchFor('bridge');
  await waitFor(() => expect(getAnnouncement()).toBe('1 result'));
  // The count appears once on the page and once in the live region.
  expect(screen.getAllByText('1 result')).toHaveLength(2);
  expect(screen.queryByText(/not found anywhere/)).toBeNull();
});

test('eight results are shown at first, and a button shows more and moves the focus there', async () => {
  const entries = [
    ...Array.from({ length: 9 }, (_, index): SearchEntry => ({
      kind: 'concept',
      title: `Tide ${index + 1}`,
      path: `/${index}/`,
      words: '',
      about: '',
    })),
    { kind: 'page', title: 'Tides', path: '/tides/', words: '', about: '' } satisfies SearchEntry,
  ];
  const content = fixtureContent();
  const deck = async () => ({ ...(await content.deck()), cards: [] });
  await renderSearch({ ...content, deck, search: async () => ({ entries, synonyms: [] }) });
  searchFor('tide');
  const moreButton = await screen.findByRole('button', { name: 'Show 2 more' });
  // "Tides" is among the first eight results, so "Tide 8" and "Tide 9" are the two that are hidden.
  expect(within(screen.getByRole('main')).queryByRole('link', { name: 'Tide 8' })).toBeNull();
  fireEvent.click(moreButton);
  await waitFor(() => expect(document.activeElement?.textContent).toBe('Tide 8'));
  // Every query starts with eight results again, even one that was entered before.
  for (const query of ['Tide', 'tide']) {
    searchFor(query);
    fireEvent.click(await screen.findByRole('button', { name: 'Show 2 more' }));
  }
});

test('if the search index is not on the device, the page says so, and the learner can try again', async () => {
  let isIndexAvailable = false;
  const content = fixtureContent();
  const search = () => (isIndexAvailable ? content.search() : Promise.reject(new ContentUnavailable('search')));
  await renderSearch({ ...content, search });
  expect(await screen.findByText(/isn’t on this device yet/)).toBeTruthy();
  isIndexAvailable = true;
  fireEvent.click(screen.getByRole('button', { name: 'Try again' }));
  await waitFor(() => expect(screen.queryByText(/isn’t on this device yet/)).toBeNull());
  searchFor('bridge');
  expect(await screen.findByRole('link', { name: 'Bridge' })).toBeTruthy();
});

test('a result shows the sentence that matches, with the word marked', async () => {
  const texts = ['Wait first. Too many retries sink a ship.'];
  const entry: SearchEntry = { kind: 'record', title: 'Storms', path: '/s/', words: '', about: '', texts };
  await renderSearch({ ...fixtureContent(), search: async () => ({ entries: [entry], synonyms: [] }) });
  searchFor('retr');
  const mark = await screen.findByText('retries', { selector: 'mark' });
  expect(mark.parentElement?.textContent).toBe('Too many retries sink a ship.');
});

test('a query that’s typed before the index is ready shows that the search is in progress', async () => {
  await renderSearch({ ...fixtureContent(), search: () => new Promise(() => {}) });
  searchFor('bridge');
  await screen.findByText('Searching…');
  expect(screen.queryByText(/Search the whole course/)).toBeNull();
});

test('an imported deck is found by its name', async () => {
  const services = fakeServices(fixtureContent());
  const { import: importRecord } = await importCards(services, numberedCards(2), 'mine', 'botany.csv');
  await renderScreen(searchScreen, {}, services);
  searchFor('botany');
  const link = await screen.findByRole('link', { name: 'Botany' });
  expect(link.getAttribute('href')).toBe(`/cards/?deck=import%3A${importRecord.id}`);
  screen.getByRole('link', { name: '2 cards with these words' });
});
