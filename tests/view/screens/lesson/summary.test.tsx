// @vitest-environment happy-dom
import { cleanup, render, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { PrintedSection } from '#view/features/print/printed-reading.tsx';
import { checkScreen } from '#view/screens/check/check-screen.tsx';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { listStepsToRepeat } from '#view/screens/lesson/lesson-navigation.ts';
import { summaryScreen } from '#view/screens/lesson/summary-screen.tsx';
import { moduleScreen } from '#view/screens/module/module-screen.tsx';
import { revisionScreen } from '#view/screens/module/revision-screen.tsx';
import { validPuzzle } from '#tests/authoring/fixture.ts';
import { convertToStepsWithSummary } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { buildPuzzleSolved } from '#tests/support/puzzle-events.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { buildSearchDocuments } from '#study/text-search/search-documents.ts';
import {
  findStepIndicator,
  finishFixtureSection,
  followHashLink,
  openInNewHistoryEntry,
  expandDetails,
} from './reader.ts';

const content = fixtureContent((fixture) => {
  convertToStepsWithSummary(fixture);
  fixture.puzzles.push(
    { ...validPuzzle(), id: 'aside', title: 'Two tides', isExtra: true },
    { ...validPuzzle(), number: 2 },
  );
});
const module = (await content.module('9.1'))!;
const section = module.sections[0]!;
const first = section.steps[0]!;
const TAKEAWAY = 'A ferry joins two harbours.';
const wrong = { choice: 'one', isRight: false };
const right = { choice: 'two', isRight: true };

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

const events = () => unwrapValue(services.progress.events());
const logged = async () =>
  (await events()).flatMap((event) => ('prompt' in event && 'isRight' in event ? event.isRight : []));

async function loadedModel() {
  const model = createLessonModel(services, module, section);
  await model.load('');
  return model;
}

const idea = () => screen.findByRole('heading', { level: 1, name: TAKEAWAY });
const pathOf = (name: string | RegExp) => screen.getByRole('link', { name }).getAttribute('href');

test('the cards lead to one ending, with the whole idea, its offers and the way on, but without marks', async () => {
  await openInNewHistoryEntry(services);
  await press('One', 'Go to step 8', 'Next');
  await screen.findByText('From memory · 1 of 2');
  expect(screen.queryByText(TAKEAWAY)).toBeNull();
  await finishFixtureSection(services);
  await waitFor(async () => expect(document.activeElement).toBe(await idea()));
  expect(location.hash).toBe('#summary');
  const { textContent } = screen.getByRole('article');
  expect(textContent).toMatch(/crosses the sound.*Retry what you missed.*Go deeper.*Undo.*The Harbour Book/s);
  expect(textContent).not.toMatch(/\d of|\bright\b|recalled/);
  await waitFor(() => expect(pathOf('Take check 9.1')).toBe('/check/9.1/'));
  expect(expandDetails('Go deeper').textContent).toMatch(/Read as one page.*At work.*Who waits in your harbour\?/s);
  await press('Share');
  expect((await screen.findByRole('dialog')).textContent).toContain('/learn/9.1/two-harbours/summary/');
});

test('an ending offers its core puzzle by name and goal, and moves it under Go deeper once it’s solved', async () => {
  const { id: puzzle, title, rounds } = (await content.puzzles()).puzzles.find(({ isExtra }) => !isExtra)!;
  await openInNewHistoryEntry(services);
  await finishFixtureSection(services);
  const tile = await screen.findByRole('link', { name: `Puzzle: ${title} ${rounds[0]!.ask}` });
  expect([tile.getAttribute('href'), tile.closest('details')]).toEqual([`/puzzles/${puzzle}/?from=lesson`, null]);
  expect(expandDetails('Go deeper').textContent).not.toContain(title);
  await appendTestEvents(services, buildPuzzleSolved(puzzle, rounds[0]!.id));
  const row = await screen.findByRole('link', { name: new RegExp(`${title}\\s+solved$`) });
  expect([tile.isConnected, row.closest('details') !== null]).toEqual([false, true]);
});

test('Go deeper links to the section’s extra puzzles and outages, and says which is which', async () => {
  const outage = { kind: 'outage', id: 'fog', title: 'The night of the fog', section: section.id } as const;
  const practice = [...module.practice, outage];
  services = fakeServices({ ...content, module: () => Promise.resolve({ ...module, practice }) });
  await openInNewHistoryEntry(services);
  await finishFixtureSection(services);
  expandDetails('Go deeper');
  expect(pathOf('Puzzle: Two tides')).toBe('/puzzles/aside/?from=lesson');
  expect(pathOf('Outage: The night of the fog')).toBe('/outages/fog/');
});

test('an ending with a concept card drops the takeaway and the points that repeat it, and the summary page keeps them', async () => {
  const points = ['The card says this too.', 'Only the section says this.'];
  services = fakeServices(
    fixtureContent((fixture) => {
      convertToStepsWithSummary(fixture);
      Object.assign(fixture.section.summary!, { points, repeatsCard: [1] });
      const summary = { problem: 'A sound.', remedy: 'A ferry.', catch: 'Fog.' };
      Object.assign(fixture.concepts[0]!, { summary, endsSection: 'two-harbours' });
    }),
  );
  const shown = () => [TAKEAWAY, ...points].map((text) => screen.queryByText(text) !== null);
  await openInNewHistoryEntry(services);
  await press('Skip section');
  await screen.findByRole('heading', { level: 1, name: 'Crossing' });
  expect(shown()).toEqual([false, false, true]);
  cleanup();
  await renderScreen(summaryScreen, { module: '9.1', section: 'two-harbours' }, services);
  expect(shown()).toEqual([true, true, true]);
});

test('the browser’s Back leads from the one page to the ending again', async () => {
  await openInNewHistoryEntry(services);
  await press('Skip section');
  followHashLink('#one-page');
  await screen.findByRole('button', { name: 'Step by step' });
  followHashLink('#summary');
  await idea();
});

test('the page of a summary is described by the takeaway, stores nothing, and leads into the lesson', async () => {
  expect(summaryScreen.description?.({ content: module, section })).toBe(TAKEAWAY);
  await renderScreen(summaryScreen, { module: '9.1', section: section.id }, services);
  await idea();
  expect(screen.getByRole('article').textContent).toMatch(/crosses the sound.*The Harbour Book/s);
  expect(pathOf('Open the lesson')).toBe('/learn/9.1/two-harbours/');
  expect(await events()).toEqual([]);
});

test('a missed step has a hollow bead, and is offered until it is right at once', async () => {
  const hollow = () =>
    within(screen.getByRole('navigation', { name: 'Steps in this section' })).queryAllByRole('button', {
      description: 'Missed on the first try',
    });
  await openInNewHistoryEntry(services);
  await press('One', 'Go to step 3', 'Show answer');
  expect(hollow(), 'asking for the answer is no mistake').toHaveLength(1);
  expect(document.querySelectorAll('[data-hollow]')).toHaveLength(1);
  expect(document.querySelector('[data-missed]')).toBeNull();
  await finishFixtureSection(services);
  await press(/^Try again on your own\s+2 steps$/);
  await screen.findByText('Retry: 1 of 2', { selector: 'header *' });
  await press('One', 'Next');
  await findStepIndicator(3);
  await press('South', 'Next');
  expect(hollow()).toHaveLength(1);
  await press(/^Retry what you missed\s+1 step$/, 'Two', 'Next');
  await idea();
  expect(hollow()).toEqual([]);
  expect(screen.queryByRole('button', { name: /^Retry what you missed/ })).toBeNull();
  expect(await logged()).toEqual([false]);
});

test('a second try mends nothing, and neither it nor asking again hides a miss from the log', async () => {
  const model = await loadedModel();
  model.answerStep(first, wrong, true);
  model.answerStep(first, right);
  expect(listStepsToRepeat(model.state.value)).toEqual([0]);
  model.askAgain(first);
  model.answerStep(first, right);
  await model.retry();
  expect(await logged()).toEqual([false]);
});

test('knowing an answer that was shown is not logged as right', async () => {
  const model = await loadedModel();
  model.showAnswer(first);
  model.askAgain(first);
  model.answerStep(first, right);
  await model.retry();
  expect(await logged()).toEqual([]);
});

test('a miss that only the log has is a finished step, and a tap before the log is read does not replace it', async () => {
  const missed = { kind: 'promptAnswered', prompt: 'two-harbours#step:how-many', ...wrong } as const;
  await services.progress.append([missed], services.clock.now());
  expect((await loadedModel()).state.value.records[first.id]?.answer).toEqual(wrong);
  const model = createLessonModel(services, module, section);
  model.answerStep(first, right);
  await model.load('');
  await model.retry();
  expect(await logged()).toEqual([false]);
  expect(listStepsToRepeat(model.state.value)).toEqual([0]);
});

test('a first try before the log is read is logged afterwards', async () => {
  const model = createLessonModel(services, module, section);
  model.answerStep(first, wrong);
  await model.load('');
  await expect.poll(logged).toEqual([false]);
});

test('the summary heads the one page and the printout, and the search finds it', async () => {
  const headsTheText = /A ferry joins two harbours\..*crosses the sound.*A ferry leaves the quay/s;
  await openInNewHistoryEntry(services, '#one-page');
  await waitFor(() => expect(screen.getByRole('article').textContent).toMatch(headsTheText));
  cleanup();
  render(<PrintedSection content={module} section={section} />);
  expect(document.body.textContent).toMatch(headsTheText);
  const entry = { kind: 'section', title: '', path: '/learn/9.1/two-harbours/', words: '', about: '' } as const;
  const [found] = buildSearchDocuments([entry], { sections: [section], concepts: [], cards: [] });
  expect(found?.passages.find(({ id }) => id === 'summary')?.text).toContain('crosses the sound');
});

test('the revision sheet takes the place of the takeaways, and is offered before the check', async () => {
  await renderScreen(moduleScreen, { module: '9.1' }, services);
  expect(screen.getByRole('link', { name: /Revision sheet/ }).getAttribute('href')).toBe('/revise/9.1/');
  expect(screen.queryByText('Key takeaways')).toBeNull();
  cleanup();
  await renderScreen(checkScreen, { module: '9.1' }, services);
  await screen.findByRole('link', { name: /Revision sheet/ });
  cleanup();
  await renderScreen(revisionScreen, { module: '9.1' }, services);
  expect(document.body.textContent).toMatch(/Two harbours.*A ferry joins.*crosses the sound.*The Harbour Book/s);
  expect(screen.getByRole('link', { name: 'Take the check' }).getAttribute('href')).toBe('/check/9.1/');
  expect(await events()).toEqual([]);
});
