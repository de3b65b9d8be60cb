import { act, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { learnScreen } from '#view/screens/learn/learn-screen.tsx';
import { ContentUnavailable } from '#device/services/content/content-service.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const appendEvents = (services: FakeServices, ...bodies: EventBody[]) =>
  act(async () => void (await unwrapValue(services.progress.append(bodies, services.clock.now()))));

test('the track page says what the track is about, where it leads and what to read', async () => {
  await renderScreen(learnScreen, {}, fakeServices());
  expect(screen.getByRole('heading', { level: 1, name: 'Ferries' })).toBeTruthy();
  expect(screen.getByRole('link', { name: '9.1 Crossing' }).getAttribute('href')).toBe('/learn/9.1/');
  for (const text of ['Books', 'Papers', 'START', 'END', 'Next steps', 'Ships are safe in harbour.']) {
    expect(screen.getByText(text).closest('details')?.open, text).toBe(false);
  }
});

test('our course’s one collapsed row has its topics, its reading and where it leads', async () => {
  const content = createPinnedContent();
  const [{ track }, { modules }] = await Promise.all([content.front(), content.track()]);
  await renderScreen(learnScreen, {}, fakeServices(content));
  const { textContent } = screen.getByText('About this course').closest('details')!;
  const texts = [
    modules[1]!.topics[0],
    ...track.leadsTo.map(({ name }) => name),
    'Designing Data-Intensive',
    'Time, Clocks',
  ];
  for (const text of texts) expect(textContent).toContain(text);
});

test('a module goes from open to started, read and passed, which earns its badge', async () => {
  const services = fakeServices();
  await renderScreen(learnScreen, {}, services);
  expect(screen.getByRole('link', { name: /^Two harbours Next · \d+ min/ })).toBeTruthy();
  await appendEvents(services, { kind: 'sectionReached', section: 'two-harbours', module: '9.1', screen: 1 });
  expect(await screen.findByText('Next · in progress')).toBeTruthy();
  await appendEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  expect(await screen.findByText(/done · ready for the check/)).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Module check Next · 10 questions' })).toBeTruthy();
  await appendEvents(services, { kind: 'checkStarted', attempt: 'one', module: '9.1', items: [] });
  await appendEvents(services, {
    kind: 'checkFinished',
    attempt: 'one',
    module: '9.1',
    right: 6,
    of: 10,
    passed: false,
  });
  expect(await screen.findByText('best so far, 6 of 10')).toBeTruthy();
  expect(screen.queryByText(/done ·/)).toBeNull();
  expect(screen.queryByRole('img', { name: 'Module 9.1 badge' })).toBeNull();
  expect(screen.queryByRole('link', { name: /^END/ })).toBeNull();
  await appendEvents(services, { kind: 'checkStarted', attempt: 'two', module: '9.1', items: [] });
  await appendEvents(services, {
    kind: 'checkFinished',
    attempt: 'two',
    module: '9.1',
    right: 9,
    of: 10,
    passed: true,
  });
  expect(await screen.findByRole('link', { name: 'Module check passed, 9 of 10' })).toBeTruthy();
  expect(screen.getByRole('img', { name: 'Module 9.1 badge' })).toBeTruthy();
  expect(screen.getByRole('link', { name: /^END/ }).getAttribute('href')).toBe('/you/finished/');
});

test('the expanded module is the most recently read one that hasn’t been passed', async () => {
  const content = fixtureContent();
  const track = await content.track();
  const modules = track.modules.flatMap((module) => [
    module,
    { ...module, id: '9.2', sections: [{ ...module.sections[0]!, id: 'elsewhere' }] },
  ]);
  const services = fakeServices({ ...content, track: async () => ({ ...track, modules }) });
  const getOpenModulePath = () => document.querySelector('[data-open] h2 a')?.getAttribute('href');
  await renderScreen(learnScreen, {}, services);
  expect(getOpenModulePath()).toBe('/learn/9.1/');
  await appendEvents(services, { kind: 'sectionReached', section: 'elsewhere', module: '9.2', screen: 1 });
  await waitFor(() => expect(getOpenModulePath()).toBe('/learn/9.2/'));
  services.advanceTime({ ms: 60_000 });
  await appendEvents(services, { kind: 'checkStarted', attempt: 'one', module: '9.2', items: [] });
  await appendEvents(services, {
    kind: 'checkFinished',
    attempt: 'one',
    module: '9.2',
    right: 9,
    of: 10,
    passed: true,
  });
  await waitFor(() => expect(getOpenModulePath()).toBe('/learn/9.1/'));
});

test('reading progress is shown even if the cards can’t be loaded', async () => {
  const services = fakeServices();
  await appendEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  const content = { ...services.content, deck: () => Promise.reject(new ContentUnavailable('cards.json')) };
  await renderScreen(learnScreen, {}, { ...services, content });
  expect(await screen.findByText(/done · ready for the check/)).toBeTruthy();
});

test('a module that’s only an outline says so, and lists no sections', async () => {
  const content = fixtureContent((fixture) => void (fixture.module.status = 'outline'));
  await renderScreen(learnScreen, {}, fakeServices(content));
  expect(screen.getByText(/concepts and cards only/)).toBeTruthy();
  expect(screen.queryByRole('link', { name: /Two harbours/ })).toBeNull();
});
