// @vitest-environment happy-dom
import { screen, waitFor, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { routes } from '#view/app/routes.ts';
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { CheckRow, SectionRow } from '#study/progress/projections/rows.ts';
import { courseRecordScreen } from '#view/screens/progress/course-record-screen.tsx';
import { describeSectionsRead } from '#view/screens/progress/progress-text.ts';
import { listUnreadSections } from '#view/screens/progress/unread-sections.ts';
import { addDeeperSection, lintFixtureAfter, fixturePaths, type CourseFixture } from '#tests/authoring/fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';
import { chooseDayOffers } from '#study/planner/offers.ts';
import { buildStandingFromRows } from '#tests/support/standing.ts';

const pass: EventBody = { kind: 'checkFinished', attempt: 'one', module: '9.1', right: 9, of: 10, passed: true };
const read = (section: string): EventBody => ({ kind: 'sectionRead', section, module: '9.1' });

async function showAfter(
  events: EventBody[],
  change: (fixture: CourseFixture) => void = addDeeperSection,
): Promise<FakeServices> {
  const services = fakeServices(fixtureContent(change));
  await appendTestEvents(services, ...events);
  await renderScreen(courseRecordScreen, {}, services);
  return services;
}

async function linksUnder(name: string): Promise<readonly (string | null)[]> {
  const part = (await screen.findByRole('heading', { name })).parentElement!;
  return within(part)
    .getAllByRole('link')
    .map((link) => link.getAttribute('href'));
}

test('somebody who passed without reading is credited with neither reading nor a memory', async () => {
  await showAfter([pass]);
  expect(await linksUnder('You’ve finished the course')).toEqual(['/check/9.1/#one']);
  expect(screen.getByText('You’ve passed every check, so the sections are optional for you.')).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Crossing Learning' })).toBeTruthy();
  expect(await linksUnder('New to you')).toEqual(['/learn/9.1/in-the-fog/', '/learn/9.1/two-harbours/']);
  expect(screen.getByText('Ships are safe in harbour.')).toBeTruthy();
  expect(screen.getByRole('heading', { name: 'sailing' })).toBeTruthy();
  await waitFor(() => expect(screen.getByRole('status').textContent).toMatch(/^You’ve finished.+9 of 10\.$/));
});

test('the concepts are shown as they stand now, and whoever has read everything is offered practice', async () => {
  const services = await showAfter([read('two-harbours'), read('in-the-fog'), pass]);
  expect(await linksUnder('Keep it fresh')).toEqual(['/practise/']);
  expect(screen.getByText('You’ve read every core section and passed every check.')).toBeTruthy();
  for (const days of [0, 2]) {
    services.advanceTime({ days });
    for (const { id } of (await services.content.deck()).cards) await appendGrade(services, id, 'easy');
  }
  await screen.findByRole('link', { name: /^Crossing\s.*Familiar$/ });
});

test.each([
  ['2026-11-01', 0],
  ['2026-12-01', 1],
])('of a section that was added on %s, %i tile says that it is newer than the pass', async (added, count) => {
  await showAfter([pass], (fixture) => {
    addDeeperSection(fixture);
    fixture.deeper[0]!.added = added;
  });
  await linksUnder('New to you');
  expect(screen.queryAllByText('Added since you finished')).toHaveLength(count);
});

test('before the last pass, the page lists each attempt with a link to its answers, and congratulates nobody', async () => {
  await showAfter([
    { kind: 'checkStarted', attempt: 'one', module: '9.1', items: [] },
    { ...pass, right: 5, passed: false },
  ]);
  const attempt = await screen.findByRole('link', { name: 'Crossing 5 of 10, not passed yet · 22 November 2026' });
  expect(attempt.getAttribute('href')).toBe('/check/9.1/#one');
  expect(screen.getByRole('button', { name: 'Print or save as PDF' })).toBeTruthy();
  expect(screen.queryByText('You’ve finished the course')).toBeNull();
});

test('a finished course keeps its date and its days of study, also in another time zone', async () => {
  const services = fakeServices(fixtureContent(addDeeperSection));
  const { at, offset } = services.clock.now();
  const on = (days: number, shift = 0): FakeServices => ({
    ...services,
    clock: { ...services.clock, now: () => ({ at: at + days * DAY_MS, offset: offset + shift }) },
  });
  await appendGrade(on(-3), 'ferry-needs-two', 'good');
  await appendGrade(services, 'reply-is-lost', 'good');
  await appendTestEvents(services, pass);
  await appendGrade(on(20), 'ferry-needs-two', 'good');
  await appendTestEvents(on(20), { ...pass, attempt: 'two' });
  await renderScreen(courseRecordScreen, {}, on(60, -720));
  expect(await screen.findByText('22 November 2026, after 2 days of study since 19 November 2026')).toBeTruthy();
});

test.each(['/you/record/', '/you/finished/'])('the released address %s opens the record', async (address) => {
  expect((await routes.find(({ path }) => path === address)?.open())?.View).toBe(courseRecordScreen.View);
});

test('the section on the topic of the first visit has to exist, and is marked as familiar', async () => {
  const plant = ({ track }: CourseFixture) => void (track.hook!.goesDeeperIn = 'in-the-fog');
  expect(lintFixtureAfter(plant)).toEqual([`${fixturePaths.track}: hook.goesDeeperIn: there is no section in-the-fog`]);
  const { modules } = await fixtureContent((fixture) =>
    [addDeeperSection, plant].forEach((change) => change(fixture)),
  ).track();
  expect(modules[0]?.deeper).toMatchObject([{ isFamiliar: true }]);
});

const sectionOf = (id: string, more: Partial<SectionSummary> = {}): SectionSummary => ({
  ...{ id, title: id, minutes: 4, steps: 3, cards: 2, endCards: 0 },
  ...(more !== inSteps && { isText: true }),
  ...more,
});
const moduleOf = (id: string, sections: SectionSummary[], deeper: SectionSummary[]): ModuleSummary => ({
  ...{ id, title: id, hue: 'teal', status: 'complete', topics: [], minutes: 10, keyConcepts: [], items: 20 },
  ...{ sections, deeper },
});
const DAY_MS = 86_400_000;
const inSteps = { steps: 2 };
const modules = [
  moduleOf(
    '1',
    [sectionOf('core', inSteps)],
    [
      sectionOf('first-visit', { isFamiliar: true }),
      sectionOf('text-a'),
      sectionOf('text-b', { addedAt: 50 * DAY_MS }),
    ],
  ),
  moduleOf(
    '2',
    [sectionOf('skipped', inSteps)],
    [sectionOf('text-c'), sectionOf('steps', inSteps), sectionOf('added', { addedAt: 200 * DAY_MS })],
  ),
];
const rowOf = (section: string): SectionRow => ({ section, module: '', screen: 0, isRead: true, lastAt: 0 });
const skipped: SectionRow = { ...rowOf('skipped'), isSkipped: true };

test('what was added comes first, then steps, then texts from each module in turn, and last the first visit’s topic', () => {
  const ids = listUnreadSections(modules, [skipped], 100 * DAY_MS).map(({ section }) => section.id);
  expect(ids).toEqual(['added', 'steps', 'core', 'text-a', 'text-c', 'text-b', 'first-visit']);
});

test('added sections come in the order of the course, even for somebody who finished on the day of their release', () => {
  const added = { addedAt: 200 * DAY_MS };
  const grown = [
    moduleOf('1', [], [sectionOf('old', inSteps), sectionOf('a', added), sectionOf('b', added)]),
    moduleOf('2', [], [sectionOf('c', added)]),
  ];
  const idsAfter = (day: number) => listUnreadSections(grown, [], day * DAY_MS).map(({ section }) => section.id);
  expect(idsAfter(199)).toEqual(['a', 'b', 'c', 'old']);
  expect(idsAfter(200.5)).toEqual(['a', 'b', 'c', 'old']);
  expect(idsAfter(201)[0]).toBe('old');
});

test('every added section is offered, even if there are more than three', async () => {
  const content = fixtureContent(addDeeperSection);
  const index = await content.track();
  const deeper = ['a', 'b', 'c', 'd'].map((id) => sectionOf(id, { addedAt: Date.UTC(2026, 11, 1) }));
  const track = async () => ({ ...index, modules: index.modules.map((module) => ({ ...module, deeper })) });
  const services = fakeServices({ ...content, track });
  await appendTestEvents(services, pass);
  await renderScreen(courseRecordScreen, {}, services);
  expect(await linksUnder('New to you')).toEqual(deeper.map(({ id }) => `/learn/9.1/${id}/`));
});

test('Today offers the deeper sections by the same rule, and a later pass does not make an added one old', () => {
  const passOf = (module: string, at: number): CheckRow => ({
    ...{ attempt: `${module}-${at}`, module, items: [], answers: [], startedAt: at },
    result: { right: 9, of: 10, passed: true, at },
  });
  const checks = [passOf('1', 300 * DAY_MS), passOf('2', 100 * DAY_MS), passOf('1', 90 * DAY_MS)];
  const plan = { tasks: [], open: [], step: null, laterMinutes: 0, isCourseAsked: true, deadline: null };
  const offered = (...read: string[]) =>
    chooseDayOffers({
      modules,
      standing: buildStandingFromRows(modules, read.map(rowOf), checks),
      plan,
      days: [],
      now: { at: 0, offset: 0 },
      newCards: 0,
      redo: undefined,
      unsolved: [],
      outage: undefined,
    });
  expect(offered()).toMatchObject([{ step: { section: { id: 'added' } } }]);
  expect(offered('added', 'steps')).toMatchObject([{ step: { section: { id: 'text-a' } } }]);
});

test('a section that was skipped does not count as read', () => {
  expect(describeSectionsRead(modules, [rowOf('core'), skipped, rowOf('text-a')])).toBe(
    'You’ve passed every check, and read 1 of the 2 core sections.',
  );
});
