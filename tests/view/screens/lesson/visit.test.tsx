// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test, vi } from 'vitest';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { addDeeperSection } from '#tests/authoring/fixture.ts';
import { convertToStepsWithSummary } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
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
const ids = { section: 'two-harbours', module: '9.1' };

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

/** Opens the section anew without a screen. */
async function opened(from = content) {
  history.replaceState(null, '', '/');
  const module = (await from.module('9.1'))!;
  const model = createLessonModel(services, module, module.sections[0]!);
  await model.load('');
  await model.retry();
  return { model, state: model.state.value, steps: module.sections[0]!.steps };
}

/** Misses the first step with a try left, and marks something in the fourth. */
async function leaveHalfDone(): Promise<void> {
  const { model, steps } = await opened();
  model.answerStep(steps[0]!, { choice: 'one', isRight: false }, true);
  model.goTo(2);
  model.forward();
  model.keepDraft(steps[3]!, 'north');
  await model.retry();
}

test('misses and marks come back, and a question with a try left stays open', async () => {
  await leaveHalfDone();
  const { state } = await opened();
  expect(state).toMatchObject({
    at: 3,
    records: { 'how-many': { misses: ['one'] }, 'who-has-a-quay': { draft: 'north' } },
  });
  expect(Object.values(state.records).filter(({ answer }) => answer)).toEqual([]);
});

test('a visit is dropped when its section has changed, and the log’s place and answers remain', async () => {
  await leaveHalfDone();
  const edited = fixtureContent((fixture) => {
    convertToStepsWithSummary(fixture);
    fixture.section.steps![0]!.text = 'A ferry leaves at noon.';
  });
  const { state } = await opened(edited);
  expect(state).toMatchObject({ at: 3, records: { 'how-many': { answer: { isRight: false } } } });
  expect(state.records['who-has-a-quay']?.draft).toBeUndefined();
});

test('a damaged record is ignored', async () => {
  await leaveHalfDone();
  const key = 'quorum.visit.section two-harbours';
  localStorage.setItem(key, localStorage.getItem(key)!.slice(0, -9));
  expect((await opened()).state.records['who-has-a-quay']?.draft).toBeUndefined();
});

test('a later place of another device counts, and its finish drops the visit even on a reload', async () => {
  await leaveHalfDone();
  await appendTestEvents(services, { kind: 'sectionReached', ...ids, screen: 3, step: 'how-deep', stepIndex: 4 });
  expect((await opened()).state).toMatchObject({ at: 4, records: { 'who-has-a-quay': { draft: 'north' } } });
  await appendTestEvents(services, { kind: 'sectionRead', ...ids });
  await reloadSection(services);
  await findStepIndicator(1);
  expect(document.querySelector('[data-hollow]')).toBeNull();
});

test('the cards go on where they were left, without Undo, and the ending survives a reload', async () => {
  await openInNewHistoryEntry(services);
  await press('Go to wrap-up');
  await gradeCards(services, 'Missed it');
  await press('Show answer');
  await openInNewHistoryEntry(services);
  await screen.findByText('From memory · 2 of 2');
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
])('a card that was turned two weeks ago is asked again in a section that is %s', async (_, comeBack) => {
  await openInNewHistoryEntry(services);
  await press('Go to wrap-up');
  await gradeCards(services, 'Got it');
  await press('Show answer');
  services.advanceTime({ days: 14 });
  await comeBack();
  await screen.findByText('From memory · 2 of 2');
  await screen.findByRole('button', { name: 'Show answer' });
  expect(screen.queryByRole('button', { name: 'Got it' })).toBeNull();
});

test('a second reading survives a reload, but not opening the section anew', async () => {
  await appendTestEvents(services, { kind: 'sectionRead', ...ids });
  await openInNewHistoryEntry(services);
  await press('Go to step 4');
  await reloadSection(services);
  await findStepIndicator(4);
  await openInNewHistoryEntry(services);
  await findStepIndicator(1);
  await reloadSection(services);
  await findStepIndicator(1);
});

test('the missed steps come back, on the ending and in their round', async () => {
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

test('the one page comes back at the step that was at its top', async () => {
  await openInNewHistoryEntry(services);
  await press('Read as one page');
  await screen.findByRole('button', { name: 'Step by step' });
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: Element) {
    return new DOMRect(0, this.id === 'how-deep' ? 0 : 5000);
  });
  fireEvent.scroll(window);
  vi.restoreAllMocks();
  for (const comeBack of [reloadSection, openInNewHistoryEntry]) {
    await comeBack(services);
    await screen.findByRole('button', { name: 'Step by step' });
    await waitFor(() => expect(document.activeElement?.id).toBe('how-deep'));
  }
});

test('looking up a step neither moves the visit nor answers the step', async () => {
  await leaveHalfDone();
  await openInNewHistoryEntry(services, '#how-deep');
  await findStepIndicator(5);
  cleanup();
  const { state } = await opened();
  expect(state).toMatchObject({ at: 3, records: { 'who-has-a-quay': { draft: 'north' } } });
  expect(state.records['how-deep']?.answer).toBeUndefined();
});

test('the points that were ticked in one’s own words come back', async () => {
  await openInNewHistoryEntry(services);
  await press('Go to step 7', 'Show answer', 'Next', 'Show a model answer');
  fireEvent.click(await screen.findByRole('checkbox', { name: 'Mind the tide' }));
  await openInNewHistoryEntry(services);
  await screen.findByRole('checkbox', { name: 'Mind the tide', checked: true });
});

test('the questions of a deeper section come back with their answer, although the section is read by then', async () => {
  services = fakeServices(fixtureContent(addDeeperSection));
  await openInNewHistoryEntry(services, '', 'in-the-fog');
  await press('Finish with 2 flashcards');
  await gradeCards(services, 'Got it', 'Got it');
  fireEvent.click((await screen.findAllByRole('radio'))[0]!);
  const question = screen.getByRole('article').textContent;
  await openInNewHistoryEntry(services, '', 'in-the-fog');
  await screen.findByRole('radio', { checked: true });
  expect(screen.getByRole('article').textContent).toBe(question);
  await press('Submit');
  await reloadSection(services, 'in-the-fog');
  await press('Next');
  await openInNewHistoryEntry(services, '', 'in-the-fog');
  await screen.findByText(/^Question 2 of/);
});
