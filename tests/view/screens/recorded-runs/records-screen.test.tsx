import { fireEvent, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { recordsScreen } from '#view/screens/recorded-runs/records-screen.tsx';
import { validRecord, validRecordWithMessages } from '#tests/authoring/fixture.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';

const content = fixtureContent(({ records, concepts }) => {
  records.push(
    validRecord(),
    {
      ...validRecord(),
      id: 'lost-row',
      title: 'A row is lost',
      system: 'PostgreSQL',
      version: '15.18',
      words: ['failover'],
    },
    { ...validRecordWithMessages(), id: 'an-election', title: 'An election' },
  );
  Object.assign(concepts[0] ?? {}, { records: ['lost-row'] });
});
const renderList = () => renderScreen(recordsScreen, {}, fakeServices(content));
const renderRun = (record: string) => renderScreen(recordsScreen, { record }, fakeServices(content));
const listTitles = () => screen.queryAllByRole('listitem').map((entry) => entry.querySelector('a')?.textContent);
const searchFor = (query: string) => fireEvent.input(screen.getByRole('searchbox'), { target: { value: query } });

test('the runs are listed by system, with the version that they were seen on', async () => {
  await renderList();
  expect(screen.getAllByRole('heading', { level: 2 }).map((heading) => heading.parentElement?.textContent)).toEqual([
    '2 runs etcd 3.4.23',
    '1 run PostgreSQL 15.18',
  ]);
  expect(listTitles()).toEqual(['An election', 'The harbour is cut off', 'A row is lost']);
});

test('a run is found by an error message, a command, or a word that people use for the problem', async () => {
  await renderList();
  expect(document.querySelectorAll('details[open]')).toHaveLength(0);
  searchFor('deadline exceeded');
  expect(document.querySelectorAll('details[open]')).toHaveLength(2);
  expect(listTitles()).toHaveLength(3);
  searchFor('failover');
  expect(listTitles()).toEqual(['A row is lost']);
  expect(screen.getByRole('status').textContent).toBe('1 run');
  searchFor('etcd split put');
  expect(listTitles()).toEqual(['An election', 'The harbour is cut off']);
  searchFor('kafka');
  expect(listTitles()).toEqual([]);
  expect(screen.getByRole('link', { name: 'Search the whole course' }).getAttribute('href')).toBe('/search/?q=kafka');
});

test('a run’s page shows the whole run, its timings and where the course explains it', async () => {
  await renderRun('lost-row');
  expect(screen.getByText('Seen on PostgreSQL 15.18 · December 2026')).toBeTruthy();
  expect(screen.getByText('exceeded')).toBeTruthy();
  expect(screen.getByText('The lonely write timed out.')).toBeTruthy();
  expect(screen.getByRole('row', { name: 'Until there was a new leader 0.9 to 1.4' })).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Crossing' }).getAttribute('href')).toBe('/concepts/crossing/');
});

test('the messages of a run are drawn', async () => {
  await renderRun('an-election');
  expect(
    await screen.findByRole('img', { name: /^Messages between the servers\. Timeline of New leader and Third/ }),
  ).toBeTruthy();
});

test('there’s no page for an unknown run', async () => {
  expect(await recordsScreen.load({ record: 'lost' }, content)).toBeUndefined();
});
