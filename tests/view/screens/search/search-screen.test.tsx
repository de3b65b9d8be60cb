// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { SearchEntry } from '#content/compiled.ts';
import { searchScreen } from '#view/screens/search/search-screen.tsx';
import { ContentUnavailable, type ContentService } from '#device/services/content/content-service.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';

const at = (url: string) => history.replaceState(null, '', url);
beforeEach(() => at('/search/'));

const show = (content: ContentService = fixtureContent()) => renderScreen(searchScreen, {}, fakeServices(content));
const field = () => screen.getByRole<HTMLInputElement>('searchbox');
const find = (words: string) => fireEvent.input(field(), { target: { value: words } });
const said = () => screen.getByRole('status').textContent?.trim();

test('results of all kinds stand in one list, say their kind, and link to their pages', async () => {
  await show();
  find('cross');
  const link = await screen.findByRole('link', { name: 'Crossing' });
  expect(link.getAttribute('href')).toBe('/concepts/crossing/');
  expect(link.closest('li')?.lastElementChild?.textContent).toBe('Concept');
  const other = screen.getByRole('link', { name: '9.1 Crossing' });
  expect(other.closest('li')?.lastElementChild?.textContent).toBe('Module');
  expect(other.closest('ol')).toBe(link.closest('ol'));
});

test('typed text shows before its results are worked out', async () => {
  await show();
  find('bridge');
  const link = await screen.findByRole('link', { name: 'Bridge' });
  find('submarine');
  expect([field().value, link.isConnected]).toEqual(['submarine', true]);
  await screen.findByText('Nothing found for “submarine”');
});

test('with an empty query, the search field has the focus, and there is a link to the glossary', async () => {
  await show();
  await waitFor(() => expect(document.activeElement).toBe(field()));
  expect(screen.getByRole('link', { name: 'glossary' }).getAttribute('href')).toBe('/concepts/#glossary');
});

test('the address contains the query, so going back leads to the same results', async () => {
  await show();
  find('two harbours');
  expect(location.pathname + location.search).toBe('/search/?q=two%20harbours');
  find('');
  expect(location.search).toBe('');
  cleanup();
  at('/search/?q=bridge');
  await show();
  expect(field().value).toBe('bridge');
  expect(await screen.findByRole('link', { name: 'Bridge' })).toBeTruthy();
});

test('if nothing is found, the page says so and offers the glossary', async () => {
  await show();
  find('submarine');
  expect(await screen.findByText('Nothing found for “submarine”')).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Open the glossary' }).getAttribute('href')).toBe('/concepts/#glossary');
  await waitFor(() => expect(said()).toBe('“submarine” was not found anywhere. 0 results'));
});

test.each([
  ['Submarine bridge', '“Submarine” was not found anywhere. The results are only for “bridge”.'],
  ['yellow submarine bridge', '“yellow” and “submarine” were not found anywhere. The results are only for “bridge”.'],
  ['brigde', '“brigde” was not found anywhere. The results are for “bridge”.'],
])('for “%s”, the page shows and announces what its results are about', async (query, note) => {
  await show();
  find(query);
  await waitFor(() => expect(said()).toBe(`${note} 1 result`));
  expect(screen.getByText(note)).toBeTruthy();
  find('bridge');
  await waitFor(() => expect(said()).toBe('1 result'));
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
  await show({ ...content, deck, search: async () => ({ entries, synonyms: [] }) });
  find('tide');
  const more = await screen.findByRole('button', { name: 'Show 2 more' });
  expect(within(screen.getByRole('main')).queryByRole('link', { name: 'Tide 8' })).toBeNull();
  fireEvent.click(more);
  await waitFor(() => expect(document.activeElement?.textContent).toBe('Tide 8'));
  // Every query starts with eight again, even one that was asked before.
  for (const query of ['Tide', 'tide']) {
    find(query);
    fireEvent.click(await screen.findByRole('button', { name: 'Show 2 more' }));
  }
});

test('if the search index is not on the device, the page says so, and the learner can try again', async () => {
  let isHere = false;
  const content = fixtureContent();
  const search = () => (isHere ? content.search() : Promise.reject(new ContentUnavailable('search')));
  await show({ ...content, search });
  expect(await screen.findByText(/isn’t on this device yet/)).toBeTruthy();
  isHere = true;
  fireEvent.click(screen.getByRole('button', { name: 'Try again' }));
  await waitFor(() => expect(screen.queryByText(/isn’t on this device yet/)).toBeNull());
  find('bridge');
  expect(await screen.findByRole('link', { name: 'Bridge' })).toBeTruthy();
});

test('a result shows the sentence that matches, with the word marked', async () => {
  const texts = ['Wait first. Too many retries sink a ship.'];
  const entry: SearchEntry = { kind: 'record', title: 'Storms', path: '/s/', words: '', about: '', texts };
  await show({ ...fixtureContent(), search: async () => ({ entries: [entry], synonyms: [] }) });
  find('retr');
  const mark = await screen.findByText('retries', { selector: 'mark' });
  expect(mark.parentElement?.textContent).toBe('Too many retries sink a ship.');
});

test('a query that is typed before the index is ready shows that it was taken', async () => {
  await show({ ...fixtureContent(), search: () => new Promise(() => {}) });
  find('bridge');
  await screen.findByText('Searching…');
  expect(screen.queryByText(/Search the whole course/)).toBeNull();
});

test('an imported deck is found by its name', async () => {
  const services = fakeServices(fixtureContent());
  const { import: made } = await importCards(services, numberedCards(2), 'mine', 'botany.csv');
  await renderScreen(searchScreen, {}, services);
  find('botany');
  const link = await screen.findByRole('link', { name: 'Botany' });
  expect(link.getAttribute('href')).toBe(`/cards/?deck=import%3A${made.id}`);
  screen.getByRole('link', { name: '2 cards with these words' });
});
