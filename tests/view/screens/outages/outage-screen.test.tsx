import { cleanup, fireEvent, screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { outageScreen } from '#view/screens/outages/outage-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { buildOutageFinishEvents } from '#study/progress/course/outages.ts';
import { outagesScreen } from '#view/screens/outages/outages-screen.tsx';
import { appendTestEvents } from '#tests/support/studying.ts';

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

test('a half-played outage starts again once another device has finished it', async () => {
  await openOutage();
  await press(/^(Look around|Next)$/);
  await expect.poll(() => localStorage.getItem('quorum.visit.outage gitlab-2017')).toContain('wasFinished');
  await appendTestEvents(services, ...buildOutageFinishEvents('gitlab-2017', 0));
  await openOutage();
  await screen.findByRole('img', { name: /^Step 1 of/ });
});

test('playing an outage to its end marks it as finished in the list, and leads on to the day’s next task', async () => {
  await appendTestEvents(services, { kind: 'sectionRead', module: '5.1', section: 'two-machines-is-enough' });
  services.advanceTime({ days: 1 });
  await openOutage();
  while (!screen.queryByRole('link', { name: 'All outages' })) {
    const option = document.querySelector('[data-answered=false] [data-option] button');
    if (option) fireEvent.click(option);
    await press(/^(Next|Look around|Skip the card)$/);
  }
  await expect.poll(() => document.querySelector('[data-foot] a[data-primary]')?.getAttribute('href')).toBe('/review/');
  cleanup();
  await renderScreen(outagesScreen, {}, services);
  expect((await screen.findByRole('link', { name: /✓ finished/ })).getAttribute('href')).toBe('/outages/gitlab-2017/');
});

test('the options don’t repeat the question in their label', async () => {
  await openOutage();
  await press(/^(Look around|Next)$/);
  expect(document.querySelector('[data-option]')?.closest('[role=group]')).toBe(
    screen.getByRole('group', { name: 'Your answer' }),
  );
});
