import { screen, waitFor, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { routes } from '#app/routes.ts';
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { CheckRow, SectionRow } from '#study/progress/projections/rows.ts';
import { courseEndScreen, courseRecordScreen } from '#view/screens/progress/course-record-screen.tsx';
import { describeSectionsRead } from '#view/screens/progress/progress-text.ts';
import { listSectionsLeftToRead } from '#study/progress/course/unread-sections.ts';
import { addDeeperSection, lintFixtureAfter, fixturePaths, type CourseFixture } from '#tests/authoring/fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { buildFinishedQuiz } from '#tests/support/quiz-events.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';
import { listDayOffers } from '#study/planner/offers.ts';
import { buildStandingFromRows } from '#tests/support/standing.ts';

const passEvent: EventBody = { kind: 'checkFinished', attempt: 'one', module: '9.1', right: 9, of: 10, passed: true };
const buildReadEvent = (section: string): EventBody => ({ kind: 'sectionRead', section, module: '9.1' });

/** Logs `events` and renders the course record. By default, the course also has the deeper section `in-the-fog`. */
async function renderRecordAfter(
  events: EventBody[],
  editFixture: (fixture: CourseFixture) => void = addDeeperSection,
): Promise<FakeServices> {
  const services = fakeServices(fixtureContent(editFixture));
  await appendTestEvents(services, ...events);
  await renderScreen(courseRecordScreen, {}, services);
  return services;
}

async function findLinkPathsUnder(name: string): Promise<readonly (string | null)[]> {
  const section = (await screen.findByRole('heading', { name })).parentElement!;
  return within(section)
    .getAllByRole('link')
    .map((link) => link.getAttribute('href'));
}

test('a learner who passed without reading isn’t credited with reading or remembering anything', async () => {
  await renderRecordAfter([passEvent]);
  expect(await findLinkPathsUnder('You’ve finished the course')).toEqual(['/check/9.1/#one']);
  expect(screen.getByText(/passed every check.*sections are optional/)).toBeTruthy();
  expect([...document.querySelectorAll('[data-done]')].map((cell) => cell.getAttribute('data-part'))).toEqual([
    'lesson',
  ]);
  expect(await findLinkPathsUnder('New to you')).toEqual(['/learn/9.1/in-the-fog/', '/learn/9.1/two-harbours/']);
  expect(screen.getByText('Ships are safe in harbour.')).toBeTruthy();
  expect(screen.getByRole('heading', { name: 'sailing' })).toBeTruthy();
  await waitFor(() => expect(screen.getByRole('status').textContent).toMatch(/^You’ve finished.+9 of 10\.$/));
});

test('concepts show their current status, and a learner who has read everything is offered practice', async () => {
  const services = await renderRecordAfter([buildReadEvent('two-harbours'), buildReadEvent('in-the-fog'), passEvent]);
  expect(await findLinkPathsUnder('Keep it fresh')).toEqual(['/practise/']);
  expect(screen.getByText(/read every core section.*every check/)).toBeTruthy();
  await appendTestEvents(services, ...buildFinishedQuiz('quiz-crossing', 5));
  for (const days of [0, 2]) {
    services.advanceTime({ days });
    for (const { id } of (await services.content.deck()).cards) await appendGrade(services, id, 'easy');
  }
  await screen.findByRole('row', { name: 'Crossing Mastered' });
});

// The check is passed on 22 November 2026, the fake clock's first day.
test.each([
  ['2026-11-01', 0],
  ['2026-12-01', 1],
])('for a section added on %s, %i tile says that it was added since the pass', async (added, count) => {
  await renderRecordAfter([passEvent], (fixture) => {
    addDeeperSection(fixture);
    fixture.deeper[0]!.added = added;
  });
  await findLinkPathsUnder('New to you');
  expect(screen.queryAllByText('Added since you finished')).toHaveLength(count);
});

test('until the last check is passed, the page lists each attempt with a link to its answers, without congratulations', async () => {
  await renderRecordAfter([
    { kind: 'checkStarted', attempt: 'one', module: '9.1', items: [] },
    { ...passEvent, right: 5, passed: false },
  ]);
  const attemptLink = await screen.findByRole('link', {
    name: 'Crossing 5 of 10, below the pass mark · 22 November 2026',
  });
  expect(attemptLink.getAttribute('href')).toBe('/check/9.1/#one');
  expect(screen.getByRole('button', { name: 'Print or save as PDF' })).toBeTruthy();
  expect(screen.queryByText('You’ve finished the course')).toBeNull();
});

test('a finished course keeps its date and its days of study, even in another time zone', async () => {
  const services = fakeServices(fixtureContent(addDeeperSection));
  const { at, offset } = services.clock.now();
  /** Returns the services with the clock moved by `days`, and the time zone by `offsetMinutes`. */
  const shiftClock = (days: number, offsetMinutes = 0): FakeServices => ({
    ...services,
    clock: { ...services.clock, now: () => ({ at: at + days * DAY_MS, offset: offset + offsetMinutes }) },
  });
  await appendGrade(shiftClock(-3), 'ferry-needs-two', 'good');
  await appendGrade(services, 'reply-is-lost', 'good');
  await appendTestEvents(services, passEvent);
  await appendGrade(shiftClock(20), 'ferry-needs-two', 'good');
  await appendTestEvents(shiftClock(20), { ...passEvent, attempt: 'two' });
  // View the record 60 days later, in a time zone that's 12 hours behind.
  await renderScreen(courseRecordScreen, {}, shiftClock(60, -720));
  expect(await screen.findByText('22 November 2026, after 2 days of study since 19 November 2026')).toBeTruthy();
});

test.each([
  ['/you/record/', courseRecordScreen],
  ['/you/finished/', courseEndScreen],
])('the released URL %s opens the record', async (url, { View }) => {
  expect((await routes.find(({ path }) => path === url)?.open())?.View).toBe(View);
});

test('the link to all attempts opens their list', async () => {
  history.replaceState(null, '', '/you/record/#attempts');
  await renderRecordAfter([{ kind: 'checkStarted', attempt: 'one', module: '9.1', items: [] }, passEvent]);
  await waitFor(() => expect(document.activeElement?.closest('details')?.open).toBe(true));
});

test('the section on the first-visit question’s topic must exist, and is marked as familiar', async () => {
  const linkHookToSection = ({ track }: CourseFixture) => void (track.hook!.goesDeeperIn = 'in-the-fog');
  expect(lintFixtureAfter(linkHookToSection)).toEqual([
    `${fixturePaths.track}: hook.goesDeeperIn: there is no section in-the-fog`,
  ]);
  const { modules } = await fixtureContent((fixture) =>
    [addDeeperSection, linkHookToSection].forEach((applyEdit) => applyEdit(fixture)),
  ).track();
  expect(modules[0]?.deeper).toMatchObject([{ isFamiliar: true }]);
});

/** Builds a text section, or a section of steps if `overrides` is the `stepLesson` object itself. */
const buildSection = (id: string, overrides: Partial<SectionSummary> = {}): SectionSummary => ({
  ...{ id, title: id, minutes: 4, steps: 3, cards: 2 },
  ...(overrides !== stepLesson && { isText: true }),
  ...overrides,
});
const buildModule = (id: string, sections: SectionSummary[], deeper: SectionSummary[]): ModuleSummary => ({
  ...{ id, title: id, hue: 'teal', status: 'complete', topics: [], minutes: 10, keyConcepts: [], checkItemCount: 20 },
  ...{ sections, deeper },
});
const DAY_MS = 86_400_000;
const stepLesson = { steps: 2 };
const modules = [
  buildModule(
    '1',
    [buildSection('core', stepLesson)],
    [
      buildSection('first-visit', { isFamiliar: true }),
      buildSection('text-a'),
      buildSection('text-b', { addedAt: 50 * DAY_MS }),
    ],
  ),
  buildModule(
    '2',
    [buildSection('skipped', stepLesson)],
    [buildSection('text-c'), buildSection('steps', stepLesson), buildSection('added', { addedAt: 200 * DAY_MS })],
  ),
];
const buildReadRow = (section: string): SectionRow => ({ section, module: '', screen: 0, isRead: true, lastDay: 0 });
const skippedRow: SectionRow = { ...buildReadRow('skipped'), isSkipped: true };

test('unread sections are ordered: newly added, then steps, then texts from each module in turn, then the first-visit topic', () => {
  // The learner finished on day 100, so `added` (day 200) is new to them, but `text-b` (day 50) isn't.
  const ids = listSectionsLeftToRead(modules, [skippedRow], 100 * DAY_MS).map(({ section }) => section.id);
  expect(ids).toEqual(['added', 'steps', 'core', 'text-a', 'text-c', 'text-b', 'first-visit']);
});

test('the closing section comes first, because finishing the course doesn’t include it', () => {
  const withClosing = [...modules, buildModule('3', [], [buildSection('closing', { isClosing: true })])];
  expect(listSectionsLeftToRead(withClosing, [], 100 * DAY_MS)[0]?.section.id).toBe('closing');
});

test('added sections are in course order, even for a learner who finished on the day they were released', () => {
  const addedOnDay200 = { addedAt: 200 * DAY_MS };
  const extendedModules = [
    buildModule(
      '1',
      [],
      [buildSection('old', stepLesson), buildSection('a', addedOnDay200), buildSection('b', addedOnDay200)],
    ),
    buildModule('2', [], [buildSection('c', addedOnDay200)]),
  ];
  const listUnreadIds = (finishDay: number) =>
    listSectionsLeftToRead(extendedModules, [], finishDay * DAY_MS).map(({ section }) => section.id);
  expect(listUnreadIds(199)).toEqual(['a', 'b', 'c', 'old']);
  expect(listUnreadIds(200.5)).toEqual(['a', 'b', 'c', 'old']);
  expect(listUnreadIds(201)[0]).toBe('old');
});

test('every added section is offered, even if there are more than three', async () => {
  const content = fixtureContent(addDeeperSection);
  const trackIndex = await content.track();
  const deeper = ['a', 'b', 'c', 'd'].map((id) => buildSection(id, { addedAt: Date.UTC(2026, 11, 1) }));
  const track = async () => ({ ...trackIndex, modules: trackIndex.modules.map((module) => ({ ...module, deeper })) });
  const services = fakeServices({ ...content, track });
  await appendTestEvents(services, passEvent);
  await renderScreen(courseRecordScreen, {}, services);
  expect(await findLinkPathsUnder('New to you')).toEqual(deeper.map(({ id }) => `/learn/9.1/${id}/`));
});

test('Today offers deeper sections in the same order, and a later pass doesn’t make an added section count as old', () => {
  const buildPassedCheck = (module: string, at: number): CheckRow => ({
    ...{ attempt: `${module}-${at}`, module, items: [], answers: [], startedAt: at, day: 0 },
    result: { right: 9, of: 10, passed: true, at },
  });
  // Both modules had been passed by day 100. The retake on day 300 comes after the section `added` (day 200).
  const checks = [
    buildPassedCheck('1', 300 * DAY_MS),
    buildPassedCheck('2', 100 * DAY_MS),
    buildPassedCheck('1', 90 * DAY_MS),
  ];
  const plan = { tasks: [], open: [], step: null, isDayOff: false, isBackFromBreak: false, deadline: null };
  const chooseOffers = (...readSectionIds: string[]) =>
    listDayOffers({
      modules,
      standing: buildStandingFromRows(modules, readSectionIds.map(buildReadRow), checks),
      plan,
      today: 0,
      redo: undefined,
      weakestIdeas: [],
      practice: undefined,
      unsolved: [],
      outage: undefined,
    }).map(([first]) => first);
  expect(chooseOffers()).toMatchObject([{ step: { section: { id: 'added' } } }]);
  expect(chooseOffers('added', 'steps')).toMatchObject([{ step: { section: { id: 'text-a' } } }]);
});

test('a skipped section doesn’t count as read', () => {
  expect(describeSectionsRead(modules, [buildReadRow('core'), skippedRow, buildReadRow('text-a')])).toMatch(
    /every check.*read 1 of the 2/,
  );
});
