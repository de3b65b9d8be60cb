import { fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { saveReadingPart } from '#view/screens/lesson/lesson-navigation.ts';
import { createInitialLessonState } from '#view/screens/lesson/lesson-state.ts';
import { restoreLessonVisit, toLessonVisit } from '#view/screens/lesson/lesson-visit.ts';
import { clearWebStorage } from '#device/services/browser/web-storage.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { gradeCards, readLogLines, openInNewHistoryEntry, waitForSectionSaved } from './reader.ts';

const content = fixtureContent(({ section }) => {
  section.guess!.options.push({ id: 'nine', text: 'Nine', why: 'That is a cruise.' });
  section.screens[1]!.replaces = ['gone', 'also-gone'];
});
const section = (await content.module('9.1'))!.sections[0]!;
const [, quayStepId, waterStepId] = section.steps.map(({ id }) => id);
const loadedState = { ...createInitialLessonState(section), isLoaded: true };

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

const getFocusedText = () => document.activeElement?.textContent;
const withinPrediction = () => within(screen.getByRole('group', { name: 'Who hears of it?' }));
const waitForLog = (...lines: string[]) => waitFor(async () => expect(await readLogLines(services)).toEqual(lines));

test('a miss gets another try, and only the first try is logged, under its original key', async () => {
  await openInNewHistoryEntry(services);
  await press('One');
  expect(getFocusedText()).toMatch(/^Not quite\. It has to land somewhere\. Try again/);
  await openInNewHistoryEntry(services);
  await press('Two');
  expect(getFocusedText()).toMatch(/^Correct\. One at each end\./);
  await press('South');
  await waitForLog('guess false', 'at guess', 'letter-and-reply true');
});

test('a miss ends a prediction that has only two options, and the verdict describes how the run ends', async () => {
  await openInNewHistoryEntry(services);
  expect(screen.getByRole('img', { name: /1 of 3 steps shown/ })).toBeTruthy();
  await press('North');
  expect(getFocusedText()).toBe('Not quite. It hears nothing.');
  const description = /^The answer is: South\..* The diagram now ends with: \w/;
  expect(screen.getByRole('generic', { description })).toBe(document.activeElement);
  await waitForLog('letter-and-reply false', 'at guess');
  clearWebStorage('localStorage');
  await openInNewHistoryEntry(services);
  expect(screen.getByRole('img', { name: /all 3 steps shown/ })).toBeTruthy();
  expect(withinPrediction().getByRole('button', { name: /^Wrong: ?North/ })).toBeTruthy();
  expect(getFocusedText()).toBe(section.title);
});

test('showing the answer completes the figure and logs no answer', async () => {
  await openInNewHistoryEntry(services);
  fireEvent.click(screen.getByRole('button', { name: 'Show answer', description: 'Who hears of it?' }));
  expect(getFocusedText()).toMatch(/^The answer is: South\./);
  expect(screen.getByRole('img', { name: /all 3 steps shown/ })).toBeTruthy();
  await waitForLog('at guess');
});

test.each([
  'one-page',
  'guess',
  quayStepId,
  'letter-and-reply',
  'what-to-watch',
  'gone',
  'also-gone',
  'source-harbour-1999',
])(
  'the link #%s opens its target without answering anything, even if the learner has reached the cards',
  async (id) => {
    await appendTestEvents(services, {
      kind: 'sectionReached',
      section: section.id,
      module: '9.1',
      screen: section.cardsScreen,
    });
    await openInNewHistoryEntry(services, `#${id}`);
    expect(document.activeElement?.id).toBe(id);
    expect(screen.getAllByRole('button', { name: 'Show answer' })).toHaveLength(2);
  },
);

test('the reading position is logged when it moves in either direction, unless the article is finished', () => {
  let state = loadedState;
  /** Moves to a part of the article, and returns the step IDs that were logged. */
  const readPart = (partIndex: number) => {
    const [nextState, ...events] = saveReadingPart(state, partIndex);
    state = nextState;
    return events.map((event) => 'step' in event && event.step);
  };
  // Staying on the same part logs nothing, so only the moves to parts 2, 1 and 0 are logged.
  expect([0, 2, 2, 1, 1, 0].flatMap(readPart)).toEqual([waterStepId, quayStepId, 'guess']);
  state = { ...state, isRead: true };
  expect(readPart(1)).toEqual([]);
});

test('scrolling before the saved heading is read doesn’t abandon it', async () => {
  const position = { section: section.id, module: '9.1', screen: section.steps[2]!.screen, stepIndex: 2 };
  await appendTestEvents(services, { kind: 'sectionReached', ...position, step: waterStepId! });
  scrollTo(0, 50);
  onTestFinished(() => scrollTo(0, 0));
  await openInNewHistoryEntry(services);
  await expect.poll(() => document.activeElement?.id).toBe(waterStepId);
});

test('a visit to the one-page view that an earlier release saved resumes at the same heading', () => {
  const visit = toLessonVisit({ ...loadedState, onePageAt: 'what-to-watch' });
  const arrival = { fragment: '', isReturn: false, isLogReadable: true };
  expect(restoreLessonVisit(loadedState, visit, arrival)).toMatchObject({ at: 2, onePageAt: null });
});

test('the wrap-up links back to the article, and a finished article links straight to the wrap-up', async () => {
  await openInNewHistoryEntry(services);
  await press('One', 'Finish with 2 flashcards');
  await gradeCards(services, 'Got it', 'Got it');
  await waitForSectionSaved();
  expect(screen.queryByRole('button', { name: /^Retry/ })).toBeNull();
  await press(/^Back to the article/);
  await screen.findByRole('navigation', { name: 'Contents' });
  await openInNewHistoryEntry(services);
  await press('Go to wrap-up');
  await waitForSectionSaved();
});

test('a card made from a selection has no stray space where two citations were', async () => {
  services = fakeServices(
    fixtureContent((fixture) => {
      fixture.sources.push({ ...fixture.sources[0]!, id: 'tides-2001' });
      const text = 'A ferry has to wait for the tide before it can leave the harbour [@harbour-1999] [@tides-2001].';
      fixture.section.screens[0]!.blocks.push({ kind: 'paragraph', id: 'cited', text });
    }),
  );
  await openInNewHistoryEntry(services);
  getSelection()!.selectAllChildren(document.querySelector('#cited sup + sup')!.closest('p')!);
  await press('Make a card');
  expect((await screen.findByLabelText<HTMLTextAreaElement>('Answer')).value).toMatch(/harbour\.$/);
});
