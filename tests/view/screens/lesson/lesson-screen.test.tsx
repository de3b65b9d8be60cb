import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { ModelsBlock } from '#content/reference/models.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { addDeeperSection } from '#tests/authoring/fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { waitForSectionSaved } from './reader.ts';

const lessonPath = '/learn/9.1/two-harbours/';
let services: FakeServices;
beforeEach(() => {
  localStorage.clear();
  services = fakeServices();
  history.replaceState(null, '', lessonPath);
});

const renderLesson = () => renderScreen(lessonScreen, { module: '9.1', section: 'two-harbours' }, services);
const reopen = async (hash = '') => {
  cleanup();
  history.replaceState(null, '', lessonPath + hash);
  await renderLesson();
};
const getHeadingText = () => screen.getByRole('heading', { level: 1 }).textContent;
const clickButton = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));
const pressKey = (name: string) => fireEvent.keyDown(document.activeElement ?? document.body, { key: name });
const readEventKinds = async () => (await unwrapValue(services.progress.events())).map(({ kind }) => kind);
const waitForFocusedText = (pattern: RegExp) =>
  waitFor(() => expect(document.activeElement?.textContent).toMatch(pattern));

test('there’s no page for an unknown section or module', async () => {
  expect(await lessonScreen.load({ module: '9.1', section: 'three-harbours' }, fixtureContent())).toBeUndefined();
  expect(await lessonScreen.load({ module: '9.9', section: 'two-harbours' }, fixtureContent())).toBeUndefined();
});

test('text blocks have the correct roles for screen readers, and sources are numbered', async () => {
  history.replaceState(null, '', `${lessonPath}#depths`);
  await renderLesson();
  expect(screen.getByRole('heading', { level: 3, name: 'The fog of March' })).toBeTruthy();
  // "Depth1" is the heading "Depth" followed by the marker for source 1.
  expect(screen.getAllByRole('columnheader').map((cell) => cell.textContent)).toEqual(['Where', 'Depth1']);
  expect(within(document.getElementById('what-to-watch') ?? document.body).getAllByRole('listitem')).toHaveLength(2);
  expect(screen.getAllByRole('link', { name: 'Source 1' })[0]?.getAttribute('href')).toBe('#source-harbour-1999');
});

/** Shows the answer, and lets enough time pass to read it. */
const revealAnswer = () => {
  clickButton('Show answer');
  services.advanceTime({ ms: MIN_READING_MS });
};

const openRecallPrompts = async () => {
  await renderLesson();
  clickButton('Finish with 2 flashcards');
  await screen.findByText('Flashcard 1 of 2');
};

test('recall prompts hide their answers at first, and lead to the end of the section', async () => {
  await appendTestEvents(services, { kind: 'settingChanged', name: 'minutesPerDay', value: 20 });
  await openRecallPrompts();
  // The first card's answer is "two".
  expect(screen.getByRole('group', { name: 'Card' }).textContent).not.toContain('two');
  revealAnswer();
  expect(screen.getByRole('group', { name: 'Card' }).textContent).toContain('two');
  await waitFor(() => expect(document.activeElement?.matches('[aria-label=Card] p')).toBe(true));
  clickButton('Got it');
  expect(screen.getByText('Flashcard 2 of 2')).toBeTruthy();
  await waitFor(() => expect(document.activeElement?.matches('[aria-label=Card] p')).toBe(true));
  revealAnswer();
  clickButton('Missed it');
  await waitForSectionSaved();
  await waitForFocusedText(/^Two harbours$/);
  expect(screen.getByRole('link', { name: 'Take check 9.1' }).getAttribute('href')).toBe('/check/9.1/');
  await waitFor(async () =>
    expect((await readEventKinds()).slice(-3)).toEqual(['cardGraded', 'cardGraded', 'sectionRead']),
  );
});

test('a double tap on "Show answer" does not grade a recall prompt', async () => {
  await openRecallPrompts();
  clickButton('Show answer');
  // The first 200 ms is only half of `MIN_READING_MS`. The second 200 ms completes it.
  services.advanceTime({ ms: 200 });
  clickButton('Got it');
  pressKey(' ');
  expect(screen.getByText('Flashcard 1 of 2')).toBeTruthy();
  services.advanceTime({ ms: 200 });
  clickButton('Got it');
  expect(screen.getByText('Flashcard 2 of 2')).toBeTruthy();
});

test('recall prompts can be answered with the keyboard, and going back from the end doesn’t repeat them', async () => {
  await openRecallPrompts();
  // 1 grades a card "Missed it", and Space grades it "Got it".
  for (const gradeKey of ['1', ' ']) {
    await waitFor(() => expect(document.activeElement?.matches('[aria-label=Card] p')).toBe(true));
    pressKey(' ');
    await screen.findByRole('button', { name: 'Got it' });
    services.advanceTime({ ms: MIN_READING_MS });
    pressKey(gradeKey);
  }
  await waitForSectionSaved();
  await waitForFocusedText(/^Two harbours$/);
  pressKey('ArrowLeft');
  expect(getHeadingText()).toBe('Two harbours');
  clickButton('Continue');
  await waitForSectionSaved();
  await waitFor(async () => expect((await readEventKinds()).filter((kind) => kind === 'sectionRead')).toHaveLength(1));
});

const waitForUndoEnabled = () =>
  waitFor(() =>
    expect(screen.getByRole('button', { name: 'Undo my last answer' }).getAttribute('aria-disabled')).toBeNull(),
  );

test('after Undo, a recall prompt can be answered again, even the last one', async () => {
  await openRecallPrompts();
  expect(screen.queryByRole('button', { name: /Undo/ })).toBeNull();
  revealAnswer();
  clickButton('Missed it');
  expect(screen.getByText('Flashcard 2 of 2')).toBeTruthy();
  await waitForUndoEnabled();
  clickButton('Undo my last answer');
  expect(screen.getByText('Flashcard 1 of 2')).toBeTruthy();
  for (let prompt = 0; prompt < 2; prompt++) {
    revealAnswer();
    clickButton('Got it');
  }
  await waitForSectionSaved();
  await waitForUndoEnabled();
  pressKey('u');
  expect(await screen.findByText('Flashcard 2 of 2')).toBeTruthy();
  expect(screen.getByRole('button', { name: 'Show answer' })).toBeTruthy();
  revealAnswer();
  clickButton('Missed it');
  await waitForSectionSaved();
  const readCardRows = () => unwrapValue(services.progress.rows('card'));
  await waitFor(async () => expect((await readEventKinds()).filter((kind) => kind === 'cardGraded')).toHaveLength(4));
  expect((await readEventKinds()).filter((kind) => kind === 'sectionRead')).toHaveLength(1);
  // Each card has one grade left, because the undone ones don't count. `firstOfDay` says whether that grade was a
  // success.
  expect(
    Object.fromEntries((await readCardRows()).map(({ card, reps, firstOfDay }) => [card, [reps, firstOfDay]])),
  ).toEqual({
    'ferry-needs-two': [1, [true]],
    'reply-is-lost': [1, [false]],
  });
});

test('app updates wait while a recall prompt is open or something is unsaved', async () => {
  await openRecallPrompts();
  await waitFor(() => expect(services.countUpdateHolds()).toBe(1));
  cleanup();
  await waitFor(() => expect(services.countUpdateHolds()).toBe(0));
  services = fakeServices();
  services.breakStorage({ kind: 'quota' });
  await reopen();
  await screen.findByRole('button', { name: 'Try again' });
  await waitFor(() => expect(services.countUpdateHolds()).toBe(1));
  services.breakStorage(null);
  clickButton('Try again');
  await waitFor(() => expect(services.countUpdateHolds()).toBe(0));
});

const tidesBlock: ModelsBlock = {
  kind: 'models',
  id: 'tides-in-order',
  title: 'Tides in order',
  models: [
    { id: 'spring', name: 'Spring', implies: ['neap'], forbiddenBy: [] },
    { id: 'neap', name: 'Neap', implies: [], forbiddenBy: ['spring'] },
  ].map(({ forbiddenBy, ...model }) => ({
    ...model,
    meaning: 'The water comes back.',
    history: {
      operations: [
        { client: 'A', op: 'write x = 1', from: 0, until: 1 },
        { client: 'B', op: 'read x: 0', from: 2, until: 3 },
      ],
      forbiddenBy,
      why: 'The moon is late.',
    },
    sources: ['harbour-1999'],
  })),
};

test('selecting a consistency model on an article’s map shows its details and source', async () => {
  services = fakeServices(fixtureContent(({ section }) => section.screens[1]?.blocks.push(tidesBlock)));
  history.replaceState(null, '', `${lessonPath}#tides-in-order`);
  await renderLesson();
  const figure = await screen.findByRole('figure', { name: tidesBlock.title });
  const springButton = await within(figure).findByRole('button', { name: /^Spring implies Neap/ });
  fireEvent.click(springButton);
  expect(within(figure).getByRole('heading', { name: 'Spring' })).toBeTruthy();
  expect(within(figure).getByRole('link', { name: 'Source 1' })).toBeTruthy();
});

test('an optional deeper section ends with its own questions, logs each answer, and only grades a missed one’s card', async () => {
  services = fakeServices(fixtureContent(addDeeperSection));
  await appendTestEvents(services, { kind: 'settingChanged', name: 'minutesPerDay', value: 20 });
  await renderScreen(lessonScreen, { module: '9.1', section: 'in-the-fog' }, services);
  clickButton('Finish with 2 flashcards');
  // The IDs are the section's two cards. Only their positions are used.
  for (const [index] of ['fog-hides', 'fog-lifts'].entries()) {
    await screen.findByText(`Flashcard ${index + 1} of 2`);
    clickButton('Show answer');
    services.advanceTime({ ms: MIN_READING_MS });
    clickButton('Got it');
  }
  await screen.findByText('Question 1 of 2 · not scored');
  fireEvent.click(screen.getByRole('radio', { name: /Engines astern now/ }));
  clickButton('Submit');
  // First follow "See the section", which stays in this section and hides the question. Then clear the hash, as Back
  // would, which shows the question again.
  for (const hash of [screen.getByRole<HTMLAnchorElement>('link', { name: 'See the section' }).hash, '']) {
    location.hash = hash;
    fireEvent(window, new Event('hashchange'));
    await waitFor(() => expect(screen.queryAllByText(/not scored/)).toHaveLength(hash ? 0 : 1));
  }
  expect(await screen.findByText(/It comes back tomorrow/)).toBeTruthy();
  clickButton('Next');
  fireEvent.click(screen.getByRole('radio', { name: /Engines ahead now/ }));
  clickButton('Submit');
  expect(screen.getByText('Correct.')).toBeTruthy();
  clickButton('Next');
  const nextLink = await screen.findByRole('link', { name: 'Next: Two harbours' });
  expect(nextLink.getAttribute('href')).toBe('/learn/9.1/two-harbours/');
  const readAnswers = async () =>
    (await unwrapValue(services.progress.events())).flatMap((event) => {
      if (event.kind === 'questionAnswered' && 'card' in event) {
        return `${event.card} ${event.isRight ? 'correct' : 'missed'}`;
      }
      return 'grade' in event ? `${event.card} ${event.grade}` : [];
    });
  await waitFor(async () =>
    expect(await readAnswers()).toEqual([
      'fog-hides good',
      'fog-lifts good',
      'fog-hides again',
      'fog-hides missed',
      'fog-lifts correct',
    ]),
  );
});

test('an answer in the learner’s own words is saved as it’s typed, and the points it covered grade its card', async () => {
  const points = ['tide', 'wind', 'fog'].map((id) => ({ id, text: `Mind the ${id}` }));
  const content = fixtureContent(({ section }) =>
    section.screens[1]?.blocks.push({
      kind: 'own-words',
      id: 'why-wait',
      prompt: 'Why do ferries wait?',
      points,
      card: 'reply-is-lost',
    }),
  );
  services = fakeServices(content);
  await reopen('#why-wait');
  const findAnswerField = () => screen.findByRole<HTMLTextAreaElement>('textbox', { name: /just think it through/ });
  fireEvent.input(await findAnswerField(), { target: { value: 'Because of the tide.' } });
  expect(screen.queryByText('Mind the wind')).toBeNull();
  await reopen('#why-wait');
  await waitFor(async () => expect((await findAnswerField()).value).toBe('Because of the tide.'));

  clickButton('Compare my answer');
  expect(screen.getByText('Because of the tide.')).toBeTruthy();
  await waitForFocusedText(/Which did you cover/);
  fireEvent.click(screen.getByRole('checkbox', { name: 'Mind the tide' }));
  fireEvent.click(screen.getByRole('checkbox', { name: 'Mind the wind' }));
  clickButton('Done');
  expect(screen.getByText(/You covered 2 of 3 points/)).toBeTruthy();
  await waitFor(async () => expect(await readEventKinds()).toContain('cardGraded'));
  expect(await unwrapValue(services.progress.row('card', 'reply-is-lost'))).toMatchObject({ reps: 1 });
  await reopen('#why-wait');
  expect(await screen.findByText(/You covered 2 of 3 points/)).toBeTruthy();
});
