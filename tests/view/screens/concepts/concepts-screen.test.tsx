import { fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { conceptsScreen } from '#view/screens/concepts/concepts-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { appendTestEvents } from '#tests/support/studying.ts';

const renderConcepts = (services = fakeServices()) => renderScreen(conceptsScreen, {}, services);
const getSearchField = () => screen.getByRole('searchbox', { name: 'Find a concept' });
const searchFor = (query: string) => fireEvent.input(getSearchField(), { target: { value: query } });
const listLinkPaths = () =>
  within(screen.getByRole('main'))
    .getAllByRole('link')
    .map((link) => link.getAttribute('href'));
const getEntry = (name: string) => screen.getByRole('link', { name: new RegExp(name) }).closest('li');

test('key concepts are visible and the others are in the collapsed glossary, each with its meaning', async () => {
  await renderConcepts();
  expect(screen.getByRole('heading', { level: 1, name: 'Key concepts' })).toBeTruthy();
  expect(getEntry('Bridge')?.closest('details')?.open).toBe(false);
  expect(getEntry('Crossing')?.textContent).toContain('Going over water');
  expect(getEntry('Bridge')?.textContent).toContain('Going over water on foot');
  expect(getEntry('Bridge')?.textContent).toContain('Listed under\u00A0Crossing');
  expect(listLinkPaths()).toEqual(expect.arrayContaining(['/concepts/crossing/', '/concepts/bridge/']));
});

test('typing filters the concepts, and the page says how many are left', async () => {
  await renderConcepts();
  searchFor('foot');
  expect(screen.queryByRole('link', { name: /Crossing/ })).toBeNull();
  expect(getEntry('Bridge')?.closest('details')?.open).toBe(true);
  expect(screen.getByText('1 of 2')).toBeTruthy();
  await waitFor(() => expect(screen.getByRole('status').textContent).toBe('1 concept'));
});

test('if no concept matches, the page offers to search the whole course', async () => {
  await renderConcepts();
  searchFor('submarine ');
  expect(screen.getByText('No matching concepts')).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Search the whole course' }).getAttribute('href')).toBe(
    '/search/?q=submarine',
  );
});

test('the slash key moves the focus to the search field', async () => {
  await renderConcepts();
  fireEvent.keyDown(document.body, { key: '/' });
  expect(document.activeElement).toBe(getSearchField());
});

test('a glossary term shows that it’s been added to the reviews as soon as it is', async () => {
  const services = fakeServices();
  await renderConcepts(services);
  await appendTestEvents(services, { kind: 'conceptKept', concept: 'bridge' });
  await waitFor(() => expect(getEntry('Bridge')?.textContent).toContain('kept'));
});

test('the concepts are also shown if the log cannot be read', async () => {
  const services = fakeServices();
  services.breakStorage({ kind: 'denied' });
  await renderConcepts(services);
  expect(screen.getByRole('link', { name: /Crossing/ })).toBeTruthy();
});
