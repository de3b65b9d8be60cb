import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/preact';
import { afterEach, expect, test } from 'vitest';
import { Prose } from '#view/figures/prose.tsx';
import { CardFace } from '#view/features/cards/card-face.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { describeStorageError } from '#view/features/saving/describe-storage-error.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import type { StorageError } from '#device/storage/progress-store.ts';
import { ServicesContext } from '#device/services/services.ts';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';
import { LiveRegion } from '#view/ui/layout/live-region.tsx';

afterEach(() => {
  cleanup();
  localStorage.clear();
});

test('the header has a title, and links to the parent page and to search', () => {
  renderWithServices(
    fakeServices(),
    <PageHeader title="Leases" back={{ path: '/learn/', name: 'Learn' }} end="4 min" />,
  );
  expect(screen.getByRole('heading', { level: 1, name: 'Leases' })).toBeTruthy();
  expect(screen.getByRole('link', { name: /Learn/ }).getAttribute('href')).toBe('/learn/');
  expect(screen.getByRole('link', { name: 'Search' }).getAttribute('href')).toBe('/search/');
  cleanup();
  renderWithServices(fakeServices(), <PageHeader title="Leases" isHeading={false} />);
  expect(screen.queryByRole('heading')).toBeNull();
});

test('a cloze hides its words until the answer is shown', () => {
  const cloze = { prompt: 'A crossing needs {{two}} harbours.' };
  const { container, rerender } = render(<CardFace card={cloze} isShown={false} />);
  expect(container.textContent).toBe('A crossing needs blank harbours.');
  rerender(<CardFace card={cloze} isShown />);
  expect(container.textContent).toBe('A crossing needs two harbours.');
  expect(container.querySelector('hr')).toBeNull();
});

test('prose links to its concepts, and numbers its sources as the page does', () => {
  const source = {
    id: 'book',
    title: 'Book',
    author: 'A',
    year: 1999,
    kind: 'book',
    checked: '2026-11-22',
    provenance: 'primary',
  } as const;
  render(
    <ReferencesProvider sources={[source]}>
      <Prose text="A [lease](concept:lease) ends [@book] [@other]." />
    </ReferencesProvider>,
  );
  expect(screen.getByRole('link', { name: 'lease' }).getAttribute('href')).toBe('/concepts/lease/');
  expect(screen.getByRole('link', { name: 'Source 1' }).getAttribute('href')).toBe('#source-book');
  // The links are the concept and `book`. `other` isn't one of the page's sources.
  expect(screen.getAllByRole('link')).toHaveLength(2);
});

test('a paragraph’s path points to its section or to its concept’s page', () => {
  expect(getParagraphPath('leases#expiry', '5.2')).toBe('/learn/5.2/leases/#expiry');
  expect(getParagraphPath('concept/lease#expiry', '5.2')).toBe('/concepts/lease/#expiry');
});

const errorCases: readonly [StorageError, RegExp][] = [
  [{ kind: 'blocked' }, /Close any other Quorum tabs/],
  [{ kind: 'newer', found: 3, known: 2 }, /Reload to get that version/],
  [{ kind: 'quota' }, /is out of space/],
  [{ kind: 'denied' }, /private window/],
  [{ kind: 'lost' }, /connection to this device’s storage was lost/],
  [{ kind: 'unknown', message: 'Odd' }, /Couldn’t save: Odd/],
];

test.each(errorCases)('a storage error’s message says what to do: %o', async (error, messagePattern) => {
  expect(describeStorageError(error)).toMatch(messagePattern);
  expect(describeStorageError(error)).not.toContain('!');
  let retryCount = 0;
  const services = fakeServices();
  const buildNotice = (currentError: StorageError | null) => (
    <ServicesContext.Provider value={services}>
      <StorageNotice error={currentError} onRetry={() => void retryCount++} />
      <LiveRegion />
    </ServicesContext.Provider>
  );
  const { rerender } = render(buildNotice(error));
  // Trying again can't help if the database is newer than this version of the app, but a reload can.
  if (error.kind === 'newer') await screen.findByRole('button', { name: 'Reload' });
  else fireEvent.click(await screen.findByRole('button', { name: 'Try again' }));
  expect(retryCount).toBe(error.kind === 'newer' ? 0 : 1);
  await waitFor(() => expect(screen.getByRole('status').textContent).toMatch(messagePattern));
  rerender(buildNotice(null));
  expect(screen.queryByRole('button')).toBeNull();
});

test('if a reload would lose answers, the notice warns against it', async () => {
  const services = fakeServices();
  const journal = { ...services.journal, survivesReload: () => false };
  renderWithServices(
    { ...services, journal },
    <StorageNotice error={{ kind: 'newer', found: 3, known: 2 }} onRetry={() => {}} />,
  );
  expect(await screen.findByText(/Don’t reload.*space/)).toBeTruthy();
  expect(screen.getByRole('button', { name: /Try again|Reload|backups/ }).textContent).toBe('Try again');
});
