// @vitest-environment happy-dom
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
const openList = () => renderScreen(recordsScreen, {}, fakeServices(content));
const open = (record: string) => renderScreen(recordsScreen, { record }, fakeServices(content));
const titles = () => screen.queryAllByRole('listitem').map((entry) => entry.querySelector('a')?.textContent);
const find = (words: string) => fireEvent.input(screen.getByRole('searchbox'), { target: { value: words } });

test('the runs are listed by system, with the version that they were seen on', async () => {
  await openList();
  expect(screen.getAllByRole('heading', { level: 2 }).map((heading) => heading.parentElement?.textContent)).toEqual([
    '2 runs etcd 3.4.23',
    '1 run PostgreSQL 15.18',
  ]);
  expect(titles()).toEqual(['An election', 'The harbour is cut off', 'A row is lost']);
});

test('a run is found by an error message, a command, or a word that people use for the problem', async () => {
  await openList();
  expect(document.querySelectorAll('details[open]')).toHaveLength(0);
  find('deadline exceeded');
  expect(document.querySelectorAll('details[open]')).toHaveLength(2);
  expect(titles()).toHaveLength(3);
  find('failover');
  expect(titles()).toEqual(['A row is lost']);
  expect(screen.getByRole('status').textContent).toBe('1 run');
  find('etcd split put');
  expect(titles()).toEqual(['An election', 'The harbour is cut off']);
  find('kafka');
  expect(titles()).toEqual([]);
  expect(screen.getByRole('link', { name: 'Search the whole course' }).getAttribute('href')).toBe('/search/?q=kafka');
});

test('the page of a run shows all of it, how long things took, and where the course explains it', async () => {
  await open('lost-row');
  expect(screen.getByText('Seen on PostgreSQL 15.18 · December 2026')).toBeTruthy();
  expect(screen.getByText('exceeded')).toBeTruthy();
  expect(screen.getByText('The lonely write timed out.')).toBeTruthy();
  expect(screen.getByRole('row', { name: 'Until there was a new leader 0.9 to 1.4' })).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Crossing' }).getAttribute('href')).toBe('/concepts/crossing/');
});

test('the messages of a run are drawn', async () => {
  await open('an-election');
  expect(
    await screen.findByRole('img', { name: /^Messages between the servers\. Timeline of New leader and Third/ }),
  ).toBeTruthy();
});

test('a run that does not exist has no page', async () => {
  expect(await recordsScreen.load({ record: 'lost' }, content)).toBeUndefined();
});
