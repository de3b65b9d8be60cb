import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test, vi } from 'vitest';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { addDeeperSection } from '#tests/authoring/fixture.ts';
import { convertToStepsWithSummary } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { spendTimeHidden } from '#tests/support/hidden-page.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import {
  findStepIndicator,
  finishFixtureSection,
  gradeCards,
  openInNewHistoryEntry,
  reloadSection,
  waitForSectionSaved,
} from './reader.ts';

const content = fixtureContent(convertToStepsWithSummary);
const lessonIds = { section: 'two-harbours', module: '9.1' };

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

/** Opens the section in a new visit, using only the model, without rendering it. */
async function loadModel(contentService = content) {
  history.replaceState(null, '', '/');
  const module = (await contentService.module('9.1'))!;
  const model = createLessonModel(services, module, module.sections[0]!);
  await model.load('');
  // `retry` flushes the write queue, so this waits for any pending writes.
  await model.retry();
  return { model, state: model.state.value, steps: module.sections[0]!.steps };
}

/** Misses the first step with a try left, and enters a draft answer in the fourth step. */
async function leaveHalfDone(): Promise<void> {
  const { model, steps } = await loadModel();
  model.answerStep(steps[0]!, { choice: 'one', isRight: false }, true);
  model.goTo(2);
  model.forward();
  model.saveDraft(steps[3]!, 'north');
  await model.retry();
}

test('misses and draft answers are restored, and a question with a try left stays open', async () => {
  await leaveHalfDone();
  const { state } = await loadModel();
  expect(state).toMatchObject({
    at: 3,
    records: { 'how-many': { misses: ['one'] }, 'who-has-a-quay': { draft: 'north' } },
  });
  expect(Object.values(state.records).filter(({ answer }) => answer)).toEqual([]);
});

test('a visit is discarded if its section has changed, but the position and answers in the log remain', async () => {
  await leaveHalfDone();
  const editedContent = fixtureContent((fixture) => {
    convertToStepsWithSummary(fixture);
    fixture.section.steps![0]!.text = 'A ferry leaves at noon.';
  });
  const { state } = await loadModel(editedContent);
  expect(state).toMatchObject({ at: 3, records: { 'how-many': { answer: { isRight: false } } } });
  expect(state.records['who-has-a-quay']?.draft).toBeUndefined();
});

test('a corrupt visit record is ignored', async () => {
  await leaveHalfDone();
  const key = 'quorum.visit.section two-harbours';
  // Cut off the end of the saved JSON.
  localStorage.setItem(key, localStorage.getItem(key)!.slice(0, -9));
  expect((await loadModel()).state.records['who-has-a-quay']?.draft).toBeUndefined();
});

test('another device’s later position wins, and finishing there discards the visit, even on a reload', async () => {
  await leaveHalfDone();
  await appendTestEvents(services, { kind: 'sectionReached', ...lessonIds, screen: 3, step: 'how-deep', stepIndex: 4 });
  expect((await loadModel()).state).toMatchObject({ at: 4, records: { 'who-has-a-quay': { draft: 'north' } } });
  await appendTestEvents(services, { kind: 'sectionRead', ...lessonIds });
  await reloadSection(services);
  await findStepIndicator(1);
  expect(document.querySelector('[data-hollow]')).toBeNull();
});

test('the cards resume where they were left, without Undo, and the wrap-up survives a reload', async () => {
  await openInNewHistoryEntry(services);
  await press('Go to wrap-up');
  await gradeCards(services, 'Missed it');
  await press('Show answer');
  await openInNewHistoryEntry(services);
  await screen.findByText('Flashcard 2 of 2');
  expect(screen.queryByRole('button', { name: /Undo/ })).toBeNull();
  await press('Got it');
  await waitForSectionSaved();
  await reloadSection(services);
  await waitForSectionSaved();
  await openInNewHistoryEntry(services);
  await findStepIndicator(1);
});

test.each([
  ['opened again', () => openInNewHistoryEntry(services)],
  ['still open', async () => void fireEvent(document, new Event('visibilitychange'))],
])('a card that was revealed two weeks ago is asked again in a section that is %s', async (_, returnToSection) => {
  await openInNewHistoryEntry(services);
  await press('Go to wrap-up');
  await gradeCards(services, 'Got it');
  await press('Show answer');
  services.advanceTime({ days: 14 });
  await returnToSection();
  await screen.findByText('Flashcard 2 of 2');
  await screen.findByRole('button', { name: 'Show answer' });
  expect(screen.queryByRole('button', { name: 'Got it' })).toBeNull();
});

test('rereading a section survives a reload, but not opening the section again', async () => {
  await appendTestEvents(services, { kind: 'sectionRead', ...lessonIds });
  await openInNewHistoryEntry(services);
  await press('Go to step 4');
  await reloadSection(services);
  await findStepIndicator(4);
  await openInNewHistoryEntry(services);
  await findStepIndicator(1);
  await reloadSection(services);
  await findStepIndicator(1);
});

test('a half-done redo resumes at its step, and a finished one starts again', async () => {
  await appendTestEvents(services, { kind: 'sectionRead', ...lessonIds });
  const { model, steps } = await loadModel();
  model.answerStep(steps[0]!, { choice: 'one', isRight: false });
  model.forward();
  await model.retry();
  await openInNewHistoryEntry(services);
  await findStepIndicator(2);
  await press('Go to wrap-up');
  await openInNewHistoryEntry(services);
  await findStepIndicator(1);
});

test('time in another app isn’t counted as time spent on a section’s card', async () => {
  await openInNewHistoryEntry(services);
  await press('Go to wrap-up');
  spendTimeHidden(services, 120_000);
  await gradeCards(services, 'Got it', 'Got it');
  await expect
    .poll(async () => (await unwrapValue(services.progress.events())).filter(({ kind }) => kind === 'cardGraded'))
    .toMatchObject([{ elapsedMs: MIN_READING_MS }, { elapsedMs: MIN_READING_MS }]);
});

test('missed steps are restored, both in the wrap-up and during their retry round', async () => {
  await openInNewHistoryEntry(services);
  await press('One');
  await finishFixtureSection(services);
  await reloadSection(services);
  await press(/^Retry what you missed/);
  await openInNewHistoryEntry(services);
  await screen.findByText('Retry: 1 of 1', { selector: 'header *' });
  await press('Two', 'Next');
  await waitForSectionSaved();
});

test('the one-page view resumes at the step that was at the top of the viewport', async () => {
  await openInNewHistoryEntry(services);
  await press('Read as one page');
  await screen.findByRole('button', { name: 'Step by step' });
  // Put 'how-deep' at the top of the viewport, and every other element far below it.
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: Element) {
    return new DOMRect(0, this.id === 'how-deep' ? 0 : 5000);
  });
  fireEvent.scroll(window);
  vi.restoreAllMocks();
  for (const returnToSection of [reloadSection, openInNewHistoryEntry]) {
    await returnToSection(services);
    await screen.findByRole('button', { name: 'Step by step' });
    await waitFor(() => expect(document.activeElement?.id).toBe('how-deep'));
  }
});

test('following a link to a step doesn’t change the visit’s position or answer the step', async () => {
  await leaveHalfDone();
  await openInNewHistoryEntry(services, '#how-deep');
  await findStepIndicator(5);
  cleanup();
  const { state } = await loadModel();
  expect(state).toMatchObject({ at: 3, records: { 'who-has-a-quay': { draft: 'north' } } });
  expect(state.records['how-deep']?.answer).toBeUndefined();
});

test('the points that were ticked in an "in your own words" question are restored', async () => {
  await openInNewHistoryEntry(services);
  await press('Go to step 7', 'Show answer', 'Next', 'Compare my answer');
  fireEvent.click(await screen.findByRole('checkbox', { name: 'Mind the tide' }));
  await openInNewHistoryEntry(services);
  await screen.findByRole('checkbox', { name: 'Mind the tide', checked: true });
});

test('a deeper section’s questions are restored with their answer, even though the section is already read', async () => {
  services = fakeServices(fixtureContent(addDeeperSection));
  await openInNewHistoryEntry(services, '', 'in-the-fog');
  await press('Finish with 2 flashcards');
  await gradeCards(services, 'Got it', 'Got it');
  fireEvent.click((await screen.findAllByRole('radio'))[0]!);
  const questionText = screen.getByRole('article').textContent;
  await openInNewHistoryEntry(services, '', 'in-the-fog');
  await screen.findByRole('radio', { checked: true });
  expect(screen.getByRole('article').textContent).toBe(questionText);
  await press('Submit');
  await reloadSection(services, 'in-the-fog');
  await press('Next');
  await openInNewHistoryEntry(services, '', 'in-the-fog');
  await screen.findByText(/^Question 2 of/);
});

test('a deeper section’s questions can be skipped', async () => {
  services = fakeServices(fixtureContent(addDeeperSection));
  await openInNewHistoryEntry(services, '', 'in-the-fog');
  await press('Finish with 2 flashcards');
  await gradeCards(services, 'Got it', 'Got it');
  await press('Skip', 'Skip');
  await waitForSectionSaved();
});
