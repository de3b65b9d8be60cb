import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { rowsToNotes } from '#view/features/notes/note.ts';
import { PrintedSection } from '#view/features/print/printed-reading.tsx';
import { loadParagraph } from '#view/features/reading/load-paragraph.ts';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { getFixtureAsk, convertToSteps } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press, pressMove } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { buildSearchDocuments } from '#study/text-search/search-documents.ts';
import { finishFixtureSection, expandDetails } from './reader.ts';

const content = fixtureContent(convertToSteps);
const module = (await content.module('9.1'))!;
const section = module.sections[0]!;
const stepIds = section.steps.map(({ id }) => id);
/** The names of the buttons that solve the board step, in order. */
const solution = (getFixtureAsk({ section }, 'move').solution ?? []).map(({ sentence }) => sentence);

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

/** Opens the section and waits until the log has been read, which is when the step or the page takes the focus. */
async function openLesson(hash = '', lessonServices: FakeServices = services): Promise<void> {
  cleanup();
  history.replaceState(null, '', `/learn/9.1/two-harbours/${hash}`);
  await renderScreen(lessonScreen, { module: '9.1', section: 'two-harbours' }, lessonServices);
  await waitFor(() => expect(document.activeElement).not.toBe(document.body));
}
const waitForStep = (id: string) => screen.findByRole('img', { name: `Step ${stepIds.indexOf(id) + 1} of 8` });
const findImage = (name: string | RegExp) => screen.findByRole('img', { name });
const queryVerdict = () => document.querySelector('[data-verdict]');
const waitForVerdict = (pattern: RegExp) => waitFor(() => expect(queryVerdict()?.textContent).toMatch(pattern));
const readEvents = () => unwrapValue(services.progress.events());
const readAnswers = async () =>
  (await readEvents()).flatMap((event) =>
    'prompt' in event && 'isRight' in event ? `${event.prompt} ${event.isRight}` : [],
  );
const waitForSavedPosition = (position: object) =>
  waitFor(async () =>
    expect(await unwrapValue(services.progress.row('section', 'two-harbours'))).toMatchObject(position),
  );

async function openAtStep(id: string): Promise<void> {
  await openLesson();
  await press(`Go to step ${stepIds.indexOf(id) + 1}`);
  await waitForStep(id);
}

async function submitDialPosition(position: number): Promise<void> {
  fireEvent.click(screen.getAllByRole('radio')[position]!);
  await press('Submit');
}

async function makeMoves(...sentences: readonly string[]): Promise<void> {
  for (const sentence of sentences) await pressMove(sentence);
}

test('one tap on the diagram answers the step, which keeps its verdict until Next', async () => {
  await openAtStep('where-it-lands');
  await press('The island');
  await waitForVerdict(/The island has no quay\./);
  await press('Ask me again', 'South');
  await waitForVerdict(/^Correct\. The route ends there/);
  await waitFor(async () => expect(await readAnswers()).toEqual(['two-harbours#step:where-it-lands false']));
  await openLesson();
  await waitForStep('where-it-lands');
  await waitForVerdict(/^Correct\./);
  await press('Next');
  await waitForStep('who-has-a-quay');
});

test('a second tap deselects a target, and the verdict on a partial answer says how much is missing', async () => {
  await openAtStep('who-has-a-quay');
  await press('The buoy', 'North', 'The buoy', 'Submit');
  await waitForVerdict(/You’ve found 1 of 2\./);
});

test('a digit chooses an option, but only once, and the correct and chosen options are labelled in text', async () => {
  await openLesson();
  const options = within(screen.getByRole('group', { name: 'Your answer' })).getAllByRole('button');
  const wrongIndex = options.findIndex(({ textContent }) => textContent.startsWith('One'));
  // Press the wrong option's digit, and then the other one's, which must be ignored.
  for (const index of [wrongIndex, 1 - wrongIndex]) fireEvent.keyDown(document.body, { key: String(index + 1) });
  expect(options.map(({ textContent }) => textContent).toSorted()).toEqual(['Correct: Two', 'Wrong: One']);
  await waitFor(async () => expect(await readAnswers()).toEqual(['two-harbours#step:how-many false']));
});

test('a dial is a prediction until it’s first submitted, and after that the diagram and readings follow it', async () => {
  await openAtStep('how-deep');
  const positionRadio = screen.getByRole('radio', { name: /^3\sm$/ });
  fireEvent.click(positionRadio);
  await findImage('The basin is empty.');
  expect(screen.getByText('below the keel').textContent).toMatch(/^\? /);
  await press('Submit');
  await waitForVerdict(/^Not quite.*You chose 3\sm\./);
  await findImage('The water is 3 m deep.');
  expect(screen.getByRole('radio', { checked: true, name: /^Wrong: ?3\sm ?, 0 m below the keel/ })).toBe(positionRadio);
  fireEvent.click(screen.getAllByRole('radio')[0]!);
  await findImage('The water is 2 m deep.');
  await press('Show answer');
  await screen.findByRole('radio', { checked: true, name: /^Correct: ?4\sm/ });
  await findImage('The ferry floats.');
});

test('once a step is answered, the other options collapse into one line that expands to their explanations', async () => {
  const editedContent = fixtureContent((fixture) => {
    convertToSteps(fixture);
    getFixtureAsk(fixture, 'choose').options.push({ id: 'three', text: 'Three', why: 'It makes no round trip.' });
  });
  await openLesson('', { ...services, content: editedContent });
  expect(document.activeElement?.textContent, 'the story has the focus').toMatch(/^A ferry leaves the quay/);
  const getOptions = () => within(screen.getByRole('group', { name: 'Your answer' })).getAllByRole('button');
  await press('Three');
  expect(getOptions()).toHaveLength(3);
  expect(screen.queryByText(/^Why not/)).toBeNull();
  await press('Two');
  expect(getOptions().map(({ textContent }) => textContent)).toEqual(['Correct: Two']);
  const details = screen.getByText('Why not the other two?').closest('details')!;
  expect(details.open).toBe(false);
  for (const reason of ['It has to land somewhere.', 'It makes no round trip.']) within(details).getByText(reason);
});

test('a verdict doesn’t describe the diagram again if its explanation already has', async () => {
  const editedContent = fixtureContent((fixture) => {
    convertToSteps(fixture);
    const picture = { meaning: 'The ferry sails in a circle.' };
    getFixtureAsk(fixture, 'choose').options.push({
      id: 'three',
      text: 'Three',
      why: 'No, the ferry sails in a circle.',
      picture,
    });
  });
  await openLesson('', { ...services, content: editedContent });
  await press('Three');
  await waitForVerdict(/No, the ferry sails in a circle\. Try again/);
});

test('a mistake plays out in the diagram, and selections survive going back a step', async () => {
  const editedContent = fixtureContent((fixture) => {
    convertToSteps(fixture);
    const picture = { meaning: 'The ferry sails in a circle.' };
    getFixtureAsk(fixture, 'choose').options.push({
      id: 'three',
      text: 'Three',
      why: 'It makes no round trip.',
      picture,
    });
  });
  await openLesson('', { ...services, content: editedContent });
  await press('Three');
  await findImage('The ferry sails in a circle.');
  await waitForVerdict(/It makes no round trip\. The diagram now shows: The ferry sails in a circle\./);
  await press('One');
  await findImage('North and South lie on two shores.');
  await press('Two');
  await findImage('Both shores have a harbour.');
  await press('Go to step 4', 'North', 'Back');
  await waitForStep('where-it-lands');
  await press('Go to step 4');
  expect(await screen.findByRole('button', { name: 'North', pressed: true })).toBeTruthy();
});

test('a text-only question with several answers uses checkboxes, and the verdict on a miss names one option', async () => {
  const editedContent = fixtureContent((fixture) => {
    convertToSteps(fixture);
    const ask = Object.assign(getFixtureAsk(fixture, 'choose'), { isSeveral: true });
    ask.options.push({ id: 'pair', text: 'A pair', isRight: true, why: 'Two things have another name.' });
  });
  await openLesson('', { ...services, content: editedContent });
  const submit = async (...namesToToggle: (string | RegExp)[]) => {
    for (const name of namesToToggle) fireEvent.click(await screen.findByRole('checkbox', { name }));
    await press('Submit');
  };
  await submit('One', 'Two');
  await waitForVerdict(/You selected “One”\. It has to land somewhere\./);
  await submit(/One$/);
  await waitForVerdict(/You’ve found 1 of 2\. About “A pair”: Two things have another name\./);
  await submit('A pair');
  await waitForVerdict(/^Correct\./);
});

test('a dial is still shown if an update has renamed the position that was answered', async () => {
  await openAtStep('how-deep');
  await submitDialPosition(3);
  await waitFor(async () => expect(await readAnswers()).toHaveLength(1));
  const updatedContent = fixtureContent((fixture) => {
    convertToSteps(fixture);
    getFixtureAsk(fixture, 'dial').positions[3]!.id = 'deepest';
  });
  await openLesson('', { ...services, content: updatedContent });
  await findImage('The ferry floats.');
});

test('a run is narrated up to its question, and to the end after the answer', async () => {
  await openAtStep('letter-and-reply');
  const getNarration = () => screen.getByRole('list', { name: 'What happened' }).textContent;
  expect(getNarration()).toBe('North sends a letter.');
  await press('South');
  await waitFor(() => expect(getNarration()).toMatch(/The reply is lost\.$/));
  await press('Replay');
  expect(await screen.findByRole('dialog', { name: 'A letter' })).toBeTruthy();
});

test('moves are counted, and a learner who misses the goal can see the solution', async () => {
  await openAtStep('lose-the-receipt');
  await makeMoves(solution[0]!);
  expect(screen.getByText(/^1 move left\./)).toBeTruthy();
  await press(/reaches Customer\./);
  await waitForVerdict(/^Not quite.*last move .*out of reach/);
  await press('Show answer');
  await waitFor(() => expect(queryVerdict()?.textContent).toContain(solution.join('. ')));
});

test('an answer in the learner’s own words is saved under its step’s ID, and grades its card', async () => {
  await openAtStep('why-wait');
  const findField = () => screen.findByRole<HTMLTextAreaElement>('textbox');
  await waitFor(async () => expect((await findField()).readOnly).toBe(false));
  fireEvent.input(await findField(), { target: { value: 'Because of the tide.' } });
  await press('Compare my answer');
  fireEvent.click(screen.getByRole('checkbox', { name: 'Mind the tide' }));
  await press('Done');
  await waitFor(async () => expect(await readAnswers()).toEqual(['two-harbours#why-wait false']));
  expect(await unwrapValue(services.progress.row('card', 'wait-for-the-tide'))).toMatchObject({ reps: 1 });
  await openLesson();
  expect(await screen.findByText(/You covered 1 of 2 points/)).toBeTruthy();
  expect(await screen.findByText('Because of the tide.')).toBeTruthy();
});

test('"At work" is collapsed in the wrap-up, and a learner who rereads the section is asked again', async () => {
  await openLesson();
  await press('Two');
  await finishFixtureSection(services);
  expect(screen.queryByText(/Ask the harbour master/)).toBeNull();
  const details = expandDetails('Go deeper');
  expect(await screen.findByText(/Ask the harbour master/)).toBeTruthy();
  expect(within(details).getByRole('link', { name: 'Source 1' })).toBeTruthy();
  await openLesson();
  await waitForStep('how-many');
  expect(queryVerdict()).toBeNull();
});

/** Matches every step in order, each with its answer. */
const allStepsPattern = new RegExp(
  [
    'A ferry leaves the quay.*How many harbours does it need\\?.*Two\\. There is a harbour at each end',
    'needs two harbours',
    'Where does it land\\?.*South\\. The route ends there',
    'North and South\\. Both harbours are on land',
    '4 m or 5 m\\. It needs water',
    'Who hears of it\\?.*South\\. South knows',
    'reaches Shop\\. .*is lost.*The shop charges',
  ].join('.*'),
  's',
);

test('the one-page view has every step with its answer and sources, and leads back to the step or on to the cards', async () => {
  await openAtStep('where-it-lands');
  await press('Read as one page');
  await findImage('The ferry floats.');
  expect(location.hash).toBe('#one-page');
  const text = screen.getByRole('article').textContent;
  expect(text).toMatch(allStepsPattern);
  expect(text).toMatch(/Why do ferries wait\?Mind the tide.*At work.*Ask the harbour master.*The Harbour Book/s);
  await press('Step by step');
  await waitForStep('where-it-lands');
  expect(queryVerdict()).toBeNull();
  await openLesson('#one-page');
  await press('Go to flashcards');
  await screen.findByText('Flashcard 1 of 2');
  // Screen 5 is the one with the cards.
  await waitForSavedPosition({ screen: 5 });
  expect(await readAnswers()).toEqual([]);
});

test.each(['aside', 'source-harbour-1999'])('a link to #%s opens the one-page view at that block', async (id) => {
  await openLesson(`#${id}`);
  await waitFor(() => expect(document.activeElement?.id).toBe(id));
  expect(screen.getByRole('button', { name: 'Step by step' })).toBeTruthy();
});

test('the printout, search and quotations include every step with its answer', async () => {
  render(<PrintedSection content={module} section={section} />);
  expect(document.body.textContent).toMatch(allStepsPattern);
  expect(document.body.textContent).toMatch(/Why do ferries wait\?Mind the tide.*Ask the harbour master/s);
  expect(screen.queryByRole('button')).toBeNull();

  const entry = { kind: 'section', title: '', path: '/learn/9.1/two-harbours/', words: '', about: '' } as const;
  const passages = buildSearchDocuments([entry], { sections: [section], concepts: [], cards: [] })[0]?.passages ?? [];
  expect(passages.map(({ text }) => text).join(' ')).toMatch(allStepsPattern);
  expect(passages.map(({ id }) => id)).toEqual(expect.arrayContaining([...stepIds.slice(0, -1), 'aside']));

  const loadQuotation = (id: string) => loadParagraph(content, `two-harbours#${id}`, '9.1');
  expect((await loadQuotation('how-deep'))?.texts).toContain('At which depth does it float? 4 m or 5 m.');
  expect((await loadQuotation('long-way'))?.texts).toEqual([section.steps[1]?.text]);
});

const readNotes = async () => rowsToNotes(await unwrapValue(services.progress.rows('note')));

/** Types a note into the bookmark that was just added, and waits until the note is saved. */
async function writeNote(text: string): Promise<void> {
  const field = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: /Your note/ });
  await waitFor(async () => expect(await readNotes()).toHaveLength(1));
  fireEvent.input(field, { target: { value: text } });
  fireEvent.blur(field);
  await waitFor(async () => expect((await readNotes()).map((note) => note.text)).toContain(text));
}

test('a step can be bookmarked', async () => {
  await openAtStep('how-deep');
  await press('Bookmark this step');
  await writeNote('Ask the pilot');
  expect(await readNotes()).toMatchObject([{ path: '/learn/9.1/two-harbours/#how-deep' }]);
  await openLesson('#how-deep');
  await press('Open your bookmark');
  expect(await screen.findByDisplayValue('Ask the pilot')).toBeTruthy();
});

test('notes on the paragraphs of an older version lead to the step that replaced them, which shows all the notes', async () => {
  const olderServices = { ...services, content: fixtureContent() };
  for (const id of ['long-way', 'fog-of-march']) {
    await openLesson(`#${id}`, olderServices);
    await press('Bookmark a paragraph');
    fireEvent.click(document.querySelector(`button[aria-describedby=${id}]`)!);
    await waitFor(() => expect(document.activeElement?.tagName).toBe('TEXTAREA'));
    fireEvent.input(document.activeElement!, { target: { value: `On ${id}` } });
    fireEvent.blur(document.activeElement!);
    await waitFor(async () => expect((await readNotes()).map(({ text }) => text)).toContain(`On ${id}`));
  }
  const waitForBothNotes = () => waitFor(() => expect(screen.getAllByDisplayValue(/^On /)).toHaveLength(2));
  await openLesson('#fog-of-march');
  await waitForStep('two-are-enough');
  await press('Open your bookmark');
  await waitForBothNotes();
  await openLesson('#one-page');
  await waitForBothNotes();
  expect(await readNotes()).toHaveLength(2);
});
