import { screen, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { sourcesScreen } from '#view/screens/settings/sources-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';

const paper = {
  id: 'pilot-2001',
  title: 'On Fog',
  author: 'B. Pilot',
  year: 2001,
  kind: 'paper',
  url: 'https://example.org/fog',
  checked: '2026-11-20',
  provenance: 'secondary',
  note: 'Its text could not be opened.',
} as const;

test('sources are listed by kind, each with its provenance, the date it was last checked and a note', async () => {
  await renderScreen(sourcesScreen, {}, fakeServices(fixtureContent((fixture) => void fixture.sources.push(paper))));
  expect(screen.getAllByRole('heading', { level: 2 }).map((heading) => heading.textContent)).toEqual([
    'Papers',
    'Books',
    'Licence',
  ]);
  const entry = within(screen.getByText(/B. Pilot/).closest('li') as HTMLElement);
  expect(entry.getByRole('link', { name: 'On Fog' }).getAttribute('href')).toBe('https://example.org/fog');
  entry.getByText('not re-read here');
  entry.getByText(/Checked 20 November 2026\. Its text could not be opened\./);
});

test('the page names the app’s licence, and links to its packages’ licences', async () => {
  await renderScreen(sourcesScreen, {}, fakeServices());
  screen.getByText(/MIT licence/);
  expect(screen.getByRole('link', { name: /licence texts/ }).getAttribute('href')).toBe('/licences.txt');
});
