import { act, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { moduleScreen } from '#view/screens/module/module-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const renderModule = async (services: FakeServices = fakeServices()) => {
  await renderScreen(moduleScreen, { module: '9.1' }, services);
  return services;
};
const appendEvents = (services: FakeServices, ...bodies: EventBody[]) =>
  act(async () => void (await unwrapValue(services.progress.append(bodies, services.clock.now()))));

test('there’s no page for an unknown module', async () => {
  expect(await moduleScreen.load({ module: '9.9' }, fixtureContent())).toBeUndefined();
});

test('the page says what the learner will learn, and groups everything but the sections into one fold', async () => {
  await renderModule();
  expect(screen.getByRole('heading', { level: 1, name: '9.1 Crossing' })).toBeTruthy();
  const listHeadings = (details: Element) =>
    [...details.querySelectorAll('h2, h3')].map(({ textContent }) => textContent);
  expect([...document.querySelectorAll('details')].map(listHeadings)).toEqual([
    [
      'About this module',
      'What you’ll learn',
      'Case study: A ferry in fog',
      'Key takeaways',
      'Common misconceptions',
      'Did you know?',
      'Further reading',
      'Sources',
    ],
  ]);
  expect(screen.getByRole('link', { name: 'Crossing' }).getAttribute('href')).toBe('/concepts/crossing/');
});

test('only sources that this page cites are numbered and listed', async () => {
  const content = fixtureContent((fixture) => {
    const [book] = fixture.sources;
    const [block] = fixture.section.screens[0]?.blocks ?? [];
    if (!book || block?.kind !== 'paragraph') throw new Error('the fixture has changed');
    fixture.sources.push({ ...book, id: 'locks-2001', title: 'On Locks' });
    block.text += ' So do ships [@locks-2001].';
  });
  expect((await content.module('9.1'))?.sources.map(({ id }) => id)).toContain('locks-2001');
  await renderModule(fakeServices(content));
  const sourceList = screen.getByRole('heading', { name: 'Sources' }).closest('details') as HTMLElement;
  expect(sourceList.textContent).toContain('The Harbour Book!');
  expect(sourceList.textContent).not.toContain('On Locks');
});

test('the main button leads to the first unread section, even if the log can’t be read', async () => {
  const services = fakeServices();
  services.breakStorage({ kind: 'lost' });
  await renderModule(services);
  expect(screen.getByRole('link', { name: 'Start: Two harbours' }).getAttribute('href')).toBe(
    '/learn/9.1/two-harbours/',
  );
});

test('each section shows whether it’s in progress or done, and the check comes after the last one', async () => {
  const services = await renderModule();
  await appendEvents(services, { kind: 'sectionReached', section: 'two-harbours', module: '9.1', screen: 1 });
  expect(await screen.findByText('Next · in progress')).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Continue: Two harbours' })).toBeTruthy();
  await appendEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  expect(await screen.findByRole('link', { name: /^Two harbours\s+done$/ })).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Take the check' }).getAttribute('href')).toBe('/check/9.1/');
});

test('a module that’s only an outline says that its sections aren’t written yet, and offers none', async () => {
  const content = fixtureContent((fixture) => void (fixture.module.status = 'outline'));
  await renderModule(fakeServices(content));
  expect(screen.getByText(/haven’t been written yet/)).toBeTruthy();
  expect(screen.queryByRole('link', { name: /Start:|Take the check/ })).toBeNull();
});
