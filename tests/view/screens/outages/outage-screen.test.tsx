import { cleanup, screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { outageScreen } from '#view/screens/outages/outage-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const content = createPinnedContent();
let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

/** Opens the outage in a new history entry. */
async function openOutage(hash = ''): Promise<void> {
  cleanup();
  history.replaceState(null, '', `/outages/gitlab-2017/${hash}`);
  await renderScreen(outageScreen, { id: 'gitlab-2017' }, services);
}

test('stepping back from a link to the lesson and forward again doesn’t finish the outage', async () => {
  await openOutage('#lesson');
  await press('Back', 'Next', 'Next');
  // The ending only offers its main button once it has read the log.
  await expect.poll(() => document.querySelector('[data-foot] a[data-primary]')).not.toBeNull();
  expect(await unwrapValue(services.progress.events())).toEqual([]);
});

test('looking up the lesson keeps the place in a half-played outage', async () => {
  await openOutage();
  await press(/^(Look around|Next)$/);
  await openOutage('#lesson');
  await press('Next');
  await openOutage();
  expect(screen.getByRole('img', { name: /^Step 2 of/ })).toBeTruthy();
});
