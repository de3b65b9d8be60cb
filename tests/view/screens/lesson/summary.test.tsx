import { cleanup, render, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { PrintedSection } from '#view/features/print/printed-reading.tsx';
import { checkScreen } from '#view/screens/attempt/check/check-screen.tsx';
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
const firstStep = section.steps[0]!;
const TAKEAWAY = 'A ferry joins two harbours.';
const wrongAnswer = { choice: 'one', isRight: false };
const correctAnswer = { choice: 'two', isRight: true };

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

const readEvents = () => unwrapValue(services.progress.events());
const readLoggedVerdicts = async () =>
  (await readEvents()).flatMap((event) => ('prompt' in event && 'isRight' in event ? event.isRight : []));

async function loadModel() {
  const model = createLessonModel(services, module, section);
  await model.load('');
  return model;
}

const findTakeawayHeading = () => screen.findByRole('heading', { level: 1, name: TAKEAWAY });
const getLinkPath = (name: string | RegExp) => screen.getByRole('link', { name }).getAttribute('href');

test('the cards lead to a single wrap-up, with the summary, optional extras and the next action, but no score', async () => {
  await appendTestEvents(services, { kind: 'settingChanged', name: 'minutesPerDay', value: 20 });
  await openInNewHistoryEntry(services);
  await press('One', 'Go to step 8', 'Next');
  await screen.findByText('Flashcard 1 of 2');
  expect(screen.queryByText(TAKEAWAY)).toBeNull();
  await finishFixtureSection(services);
  await waitFor(async () => expect(document.activeElement).toBe(await findTakeawayHeading()));
  expect(location.hash).toBe('#summary');
  const { textContent } = screen.getByRole('article');
  expect(textContent).toMatch(/crosses the sound.*Retry what you missed.*Go deeper.*Undo.*The Harbour Book/s);
  expect(textContent).not.toMatch(/\d of|\bright\b|recalled/);
  await waitFor(() => expect(getLinkPath('Take check 9.1')).toBe('/check/9.1/'));
  expect(expandDetails('Go deeper').textContent).toMatch(/Read as one page.*At work.*Who waits in your harbour\?/s);
  await press('Share');
  expect((await screen.findByRole('dialog')).textContent).toContain('/learn/9.1/two-harbours/summary/');
});

test('the wrap-up offers its core puzzle by name and goal, and moves it under Go deeper once it’s solved', async () => {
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
  expect(getLinkPath('Puzzle: Two tides')).toBe('/puzzles/aside/?from=lesson');
  expect(getLinkPath('Outage: The night of the fog')).toBe('/outages/fog/');
});

test('Go deeper ends with the further reading', async () => {
  const furtherReading = [{ source: 'harbour-1999', text: 'Chapter 6 is about tides.' }];
  services = fakeServices(
    fixtureContent((fixture) => {
      convertToStepsWithSummary(fixture);
      Object.assign(fixture.section, { furtherReading });
    }),
  );
  await openInNewHistoryEntry(services);
  await press('Skip section');
  await findTakeawayHeading();
  expect(expandDetails('Go deeper').textContent).toMatch(/Further reading.*The Harbour Book.*Chapter 6/s);
});

test('a wrap-up with a concept card omits the takeaway and the points that repeat the card, but the summary page has them', async () => {
  const points = ['The card says this too.', 'Only the section says this.'];
  services = fakeServices(
    fixtureContent((fixture) => {
      convertToStepsWithSummary(fixture);
      // `repeatsCard` counts from 1, so it's the first point that repeats the card.
      Object.assign(fixture.section.summary!, { points, repeatsCard: [1] });
      const summary = { problem: 'A sound.', remedy: 'A ferry.', catch: 'Fog.' };
      Object.assign(fixture.concepts[0]!, { summary, endsSection: 'two-harbours' });
    }),
  );
  const getVisibility = () => [TAKEAWAY, ...points].map((text) => screen.queryByText(text) !== null);
  await openInNewHistoryEntry(services);
  await press('Skip section');
  await screen.findByRole('heading', { level: 1, name: 'Crossing' });
  expect(getVisibility()).toEqual([false, false, true]);
  cleanup();
  await renderScreen(summaryScreen, { module: '9.1', section: 'two-harbours' }, services);
  expect(getVisibility()).toEqual([true, true, true]);
});

test('the browser’s Back button returns from the one-page view to the wrap-up', async () => {
  await openInNewHistoryEntry(services);
  await press('Skip section');
  followHashLink('#one-page');
  await screen.findByRole('button', { name: 'Step by step' });
  followHashLink('#summary');
  await findTakeawayHeading();
});

test('the summary page uses the takeaway as its description, stores nothing and links to the lesson', async () => {
  expect(summaryScreen.description?.({ content: module, section })).toBe(TAKEAWAY);
  await renderScreen(summaryScreen, { module: '9.1', section: section.id }, services);
  await findTakeawayHeading();
  expect(screen.getByRole('article').textContent).toMatch(/crosses the sound.*The Harbour Book/s);
  expect(getLinkPath('Open the section')).toBe('/learn/9.1/two-harbours/');
  expect(await readEvents()).toEqual([]);
});

test('a missed step has a hollow progress dot, and is offered again until it’s answered correctly first time', async () => {
  const queryMissedDots = () =>
    within(screen.getByRole('navigation', { name: 'Steps in this section' })).queryAllByRole('button', {
      description: 'Missed on the first try',
    });
  await openInNewHistoryEntry(services);
  await press('One', 'Go to step 3', 'Show answer');
  expect(queryMissedDots(), 'asking for the answer is no mistake').toHaveLength(1);
  expect(document.querySelectorAll('[data-hollow]')).toHaveLength(1);
  expect(document.querySelector('[data-missed]')).toBeNull();
  await finishFixtureSection(services);
  await press(/^Try again on your own\s+2 steps$/);
  await screen.findByText('Retry: 1 of 2', { selector: 'header *' });
  await press('One', 'Next');
  await findStepIndicator(3);
  await press('South', 'Next');
  expect(queryMissedDots()).toHaveLength(1);
  await press(/^Retry what you missed\s+1 step$/, 'Two', 'Next');
  await findTakeawayHeading();
  expect(queryMissedDots()).toEqual([]);
  expect(screen.queryByRole('button', { name: /^Retry what you missed/ })).toBeNull();
  expect(await readLoggedVerdicts()).toEqual([false]);
});

test('a correct second try doesn’t clear a miss, and the log keeps the miss even if the step is asked again', async () => {
  const model = await loadModel();
  // `true` means that the learner has another try.
  model.answerStep(firstStep, wrongAnswer, true);
  model.answerStep(firstStep, correctAnswer);
  expect(listStepsToRepeat(model.state.value)).toEqual([0]);
  model.askAgain(firstStep);
  model.answerStep(firstStep, correctAnswer);
  // `retry` flushes the write queue, so this waits for any pending writes.
  await model.retry();
  expect(await readLoggedVerdicts()).toEqual([false]);
});

test('repeating an answer that was revealed isn’t logged as correct', async () => {
  const model = await loadModel();
  model.showAnswer(firstStep);
  model.askAgain(firstStep);
  model.answerStep(firstStep, correctAnswer);
  await model.retry();
  expect(await readLoggedVerdicts()).toEqual([]);
});

test('a miss that’s only in the log counts as an answered step, and a tap before the log is read doesn’t replace it', async () => {
  const missEvent = { kind: 'promptAnswered', prompt: 'two-harbours#step:how-many', ...wrongAnswer } as const;
  await services.progress.append([missEvent], services.clock.now());
  expect((await loadModel()).state.value.records[firstStep.id]?.answer).toEqual(wrongAnswer);
  const model = createLessonModel(services, module, section);
  model.answerStep(firstStep, correctAnswer);
  await model.load('');
  await model.retry();
  expect(await readLoggedVerdicts()).toEqual([false]);
  expect(listStepsToRepeat(model.state.value)).toEqual([0]);
});

test('a first try before the log is read is logged afterwards', async () => {
  const model = createLessonModel(services, module, section);
  model.answerStep(firstStep, wrongAnswer);
  await model.load('');
  await expect.poll(readLoggedVerdicts).toEqual([false]);
});

test('the summary is at the top of the one-page view and the printout, and search finds it', async () => {
  const summaryFirstPattern = /A ferry joins two harbours\..*crosses the sound.*A ferry leaves the quay/s;
  await openInNewHistoryEntry(services, '#one-page');
  await waitFor(() => expect(screen.getByRole('article').textContent).toMatch(summaryFirstPattern));
  cleanup();
  render(<PrintedSection content={module} section={section} />);
  expect(document.body.textContent).toMatch(summaryFirstPattern);
  const entry = { kind: 'section', title: '', path: '/learn/9.1/two-harbours/', words: '', about: '' } as const;
  const [searchDocument] = buildSearchDocuments([entry], { sections: [section], concepts: [], cards: [] });
  expect(searchDocument?.passages.find(({ id }) => id === 'summary')?.text).toContain('crosses the sound');
});

test('the revision sheet replaces the takeaways, and is offered before the check', async () => {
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
  expect(await readEvents()).toEqual([]);
});
