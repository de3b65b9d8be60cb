// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { rowsToNotes } from '#view/features/notes/note.ts';
import { PrintedSection } from '#view/features/print/printed-reading.tsx';
import { loadParagraph } from '#view/features/reading/load-paragraph.ts';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { getFixtureAsk, convertToSteps } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { buildSearchDocuments } from '#study/text-search/search-documents.ts';
import { finishFixtureSection, expandDetails } from './reader.ts';

const content = fixtureContent(convertToSteps);
const module = (await content.module('9.1'))!;
const section = module.sections[0]!;
const ids = section.steps.map(({ id }) => id);
const solution = (getFixtureAsk({ section }, 'move').solution ?? []).map(({ sentence }) => sentence);

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

/** Waits until the log has been read, which is when the step or the page takes the focus. */
async function open(hash = '', to: FakeServices = services): Promise<void> {
  cleanup();
  history.replaceState(null, '', `/learn/9.1/two-harbours/${hash}`);
  await renderScreen(lessonScreen, { module: '9.1', section: 'two-harbours' }, to);
  await waitFor(() => expect(document.activeElement).not.toBe(document.body));
}
const isAt = (id: string) => screen.findByRole('img', { name: `Step ${ids.indexOf(id) + 1} of 8` });
const shows = (name: string | RegExp) => screen.findByRole('img', { name });
const verdict = () => document.querySelector('[data-verdict]');
const hasVerdict = (words: RegExp) => waitFor(() => expect(verdict()?.textContent).toMatch(words));
const events = () => unwrapValue(services.progress.events());
const answers = async () =>
  (await events()).flatMap((event) =>
    'prompt' in event && 'isRight' in event ? `${event.prompt} ${event.isRight}` : [],
  );
const isPlace = (place: object) =>
  waitFor(async () => expect(await unwrapValue(services.progress.row('section', 'two-harbours'))).toMatchObject(place));

async function openAt(id: string): Promise<void> {
  await open();
  await press(`Go to step ${ids.indexOf(id) + 1}`);
  await isAt(id);
}

async function dialTo(position: number): Promise<void> {
  fireEvent.click(screen.getAllByRole('radio')[position]!);
  await press('Submit');
}

async function makeMoves(...sentences: readonly string[]): Promise<void> {
  for (const name of sentences) {
    const list = await screen.findByRole('group', { name: 'Possible moves' });
    fireEvent.click(within(list).getByRole('button', { name }));
  }
}

test('one tap on the picture answers, and the step keeps its verdict until Next', async () => {
  await openAt('where-it-lands');
  await press('The island');
  await hasVerdict(/The island has no quay\./);
  await press('Ask me again', 'South');
  await hasVerdict(/^Correct\. The route ends there/);
  await waitFor(async () => expect(await answers()).toEqual(['two-harbours#step:where-it-lands false']));
  await open();
  await isAt('where-it-lands');
  await hasVerdict(/^Correct\./);
  await press('Next');
  await isAt('who-has-a-quay');
});

test('a second tap unmarks a target, and a partial answer says how much is missing', async () => {
  await openAt('who-has-a-quay');
  await press('The buoy', 'North', 'The buoy', 'Submit');
  await hasVerdict(/You’ve found 1 of 2\./);
});

test('a digit chooses an option, but only once, and the right and the chosen option are marked in words', async () => {
  await open();
  const options = within(screen.getByRole('group', { name: 'Your answer' })).getAllByRole('button');
  const wrong = options.findIndex(({ textContent }) => textContent.startsWith('One'));
  for (const index of [wrong, 1 - wrong]) fireEvent.keyDown(document.body, { key: String(index + 1) });
  expect(options.map(({ textContent }) => textContent).toSorted()).toEqual(['Correct: Two', 'Wrong: One']);
  await waitFor(async () => expect(await answers()).toEqual(['two-harbours#step:how-many false']));
});

test('a dial is a prediction until its first check, and from then on the picture and the readings follow it', async () => {
  await openAt('how-deep');
  const position = screen.getByRole('radio', { name: /^3\sm$/ });
  fireEvent.click(position);
  await shows('The basin is empty.');
  expect(screen.getByText('below the keel').textContent).toMatch(/^\? /);
  await press('Submit');
  await hasVerdict(/^Not quite.*You chose 3\sm\./);
  await shows('The water is 3 m deep.');
  expect(screen.getByRole('radio', { checked: true, name: /^Wrong: ?3\sm ?, 0 m below the keel/ })).toBe(position);
  fireEvent.click(screen.getAllByRole('radio')[0]!);
  await shows('The water is 2 m deep.');
  await press('Show answer');
  await screen.findByRole('radio', { checked: true, name: /^Correct: ?4\sm/ });
  await shows('The ferry floats.');
});

test('once a step is answered, the other options fold into one line that opens their reasons', async () => {
  const edited = fixtureContent((fixture) => {
    convertToSteps(fixture);
    getFixtureAsk(fixture, 'choose').options.push({ id: 'three', text: 'Three', why: 'It makes no round trip.' });
  });
  await open('', { ...services, content: edited });
  expect(document.activeElement?.textContent, 'the story has the focus').toMatch(/^A ferry leaves the quay/);
  const options = () => within(screen.getByRole('group', { name: 'Your answer' })).getAllByRole('button');
  await press('Three');
  expect(options()).toHaveLength(3);
  expect(screen.queryByText(/^Why not/)).toBeNull();
  await press('Two');
  expect(options().map(({ textContent }) => textContent)).toEqual(['Correct: Two']);
  const fold = screen.getByText('Why not the other two?').closest('details')!;
  expect(fold.open).toBe(false);
  for (const reason of ['It has to land somewhere.', 'It makes no round trip.']) within(fold).getByText(reason);
});

test('a verdict doesn’t describe the diagram again if its explanation already has', async () => {
  const edited = fixtureContent((fixture) => {
    convertToSteps(fixture);
    const picture = { meaning: 'The ferry sails in a circle.' };
    getFixtureAsk(fixture, 'choose').options.push({
      id: 'three',
      text: 'Three',
      why: 'No, the ferry sails in a circle.',
      picture,
    });
  });
  await open('', { ...services, content: edited });
  await press('Three');
  await hasVerdict(/No, the ferry sails in a circle\. Try again/);
});

test('a mistake plays out in the picture, and marks survive a step back', async () => {
  const edited = fixtureContent((fixture) => {
    convertToSteps(fixture);
    const picture = { meaning: 'The ferry sails in a circle.' };
    getFixtureAsk(fixture, 'choose').options.push({
      id: 'three',
      text: 'Three',
      why: 'It makes no round trip.',
      picture,
    });
  });
  await open('', { ...services, content: edited });
  await press('Three');
  await shows('The ferry sails in a circle.');
  await hasVerdict(/It makes no round trip\. The diagram now shows: The ferry sails in a circle\./);
  await press('One');
  await shows('North and South lie on two shores.');
  await press('Two');
  await shows('Both shores have a harbour.');
  await press('Go to step 4', 'North', 'Back');
  await isAt('where-it-lands');
  await press('Go to step 4');
  expect(await screen.findByRole('button', { name: 'North', pressed: true })).toBeTruthy();
});

test('several options that are only words are checkboxes, of which a miss names one', async () => {
  const edited = fixtureContent((fixture) => {
    convertToSteps(fixture);
    const ask = Object.assign(getFixtureAsk(fixture, 'choose'), { isSeveral: true });
    ask.options.push({ id: 'pair', text: 'A pair', isRight: true, why: 'Two things have another name.' });
  });
  await open('', { ...services, content: edited });
  const submit = async (...toggled: (string | RegExp)[]) => {
    for (const name of toggled) fireEvent.click(await screen.findByRole('checkbox', { name }));
    await press('Submit');
  };
  await submit('One', 'Two');
  await hasVerdict(/You selected “One”\. It has to land somewhere\./);
  await submit(/One$/);
  await hasVerdict(/You’ve found 1 of 2\. About “A pair”: Two things have another name\./);
  await submit('A pair');
  await hasVerdict(/^Correct\./);
});

test('a dial is still shown if an update has renamed the position that was answered', async () => {
  await openAt('how-deep');
  await dialTo(3);
  await waitFor(async () => expect(await answers()).toHaveLength(1));
  const updated = fixtureContent((fixture) => {
    convertToSteps(fixture);
    getFixtureAsk(fixture, 'dial').positions[3]!.id = 'deepest';
  });
  await open('', { ...services, content: updated });
  await shows('The ferry floats.');
});

test('a run is told up to its question, and to its end after the answer', async () => {
  await openAt('letter-and-reply');
  const told = () => screen.getByRole('list', { name: 'What happened' }).textContent;
  expect(told()).toBe('North sends a letter.');
  await press('South');
  await waitFor(() => expect(told()).toMatch(/The reply is lost\.$/));
  await press('Replay');
  expect(await screen.findByRole('dialog', { name: 'A letter' })).toBeTruthy();
});

test('moves are counted, and whoever has missed the goal can have the solution shown', async () => {
  await openAt('lose-the-receipt');
  await makeMoves(solution[0]!);
  expect(screen.getByText(/^1 move left\./)).toBeTruthy();
  const list = screen.getByRole('group', { name: 'Possible moves' });
  fireEvent.click(within(list).getByRole('button', { name: (name) => name !== solution[1] }));
  await hasVerdict(/^Not quite\. Your last move put the goal out of reach/);
  await press('Show answer');
  await waitFor(() => expect(verdict()?.textContent).toContain(solution.join('. ')));
});

test('an answer in one’s own words is kept under the id of its step, and grades its card', async () => {
  await openAt('why-wait');
  const field = () => screen.findByRole<HTMLTextAreaElement>('textbox');
  await waitFor(async () => expect((await field()).readOnly).toBe(false));
  fireEvent.input(await field(), { target: { value: 'Because of the tide.' } });
  await press('Show a model answer');
  fireEvent.click(screen.getByRole('checkbox', { name: 'Mind the tide' }));
  await press('Done');
  await waitFor(async () => expect(await answers()).toEqual(['two-harbours#why-wait false']));
  expect(await unwrapValue(services.progress.row('card', 'wait-for-the-tide'))).toMatchObject({ reps: 1 });
  await open();
  expect(await screen.findByText(/You covered 1 of 2 points/)).toBeTruthy();
  expect(await screen.findByText('Because of the tide.')).toBeTruthy();
});

test('"At work" is folded at the end, and whoever reads the section again is asked again', async () => {
  await open();
  await press('Two');
  await finishFixtureSection(services);
  expect(screen.queryByText(/Ask the harbour master/)).toBeNull();
  const fold = expandDetails('Go deeper');
  expect(await screen.findByText(/Ask the harbour master/)).toBeTruthy();
  expect(within(fold).getByRole('link', { name: 'Source 1' })).toBeTruthy();
  await open();
  await isAt('how-many');
  expect(verdict()).toBeNull();
});

/** Every step in its order, each with its answer. */
const wholeText = new RegExp(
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

test('one page tells every step with its answer and its sources, and leads back to the step or on to the cards', async () => {
  await openAt('where-it-lands');
  await press('Read as one page');
  await shows('The ferry floats.');
  expect(location.hash).toBe('#one-page');
  const text = screen.getByRole('article').textContent;
  expect(text).toMatch(wholeText);
  expect(text).toMatch(/Why do ferries wait\?Mind the tide.*At work.*Ask the harbour master.*The Harbour Book/s);
  await press('Step by step');
  await isAt('where-it-lands');
  expect(verdict()).toBeNull();
  await open('#one-page');
  await press('Go to flashcards');
  await screen.findByText('From memory · 1 of 2');
  await isPlace({ screen: 5 });
  expect(await answers()).toEqual([]);
});

test.each(['aside', 'source-harbour-1999'])('a link to #%s opens the one page there', async (id) => {
  await open(`#${id}`);
  await waitFor(() => expect(document.activeElement?.id).toBe(id));
  expect(screen.getByRole('button', { name: 'Step by step' })).toBeTruthy();
});

test('a printout, the search and a quotation have every step with its answer', async () => {
  render(<PrintedSection content={module} section={section} />);
  expect(document.body.textContent).toMatch(wholeText);
  expect(document.body.textContent).toMatch(/Why do ferries wait\?Mind the tide.*Ask the harbour master/s);
  expect(screen.queryByRole('button')).toBeNull();

  const entry = { kind: 'section', title: '', path: '/learn/9.1/two-harbours/', words: '', about: '' } as const;
  const passages = buildSearchDocuments([entry], { sections: [section], concepts: [], cards: [] })[0]?.passages ?? [];
  expect(passages.map(({ text }) => text).join(' ')).toMatch(wholeText);
  expect(passages.map(({ id }) => id)).toEqual(expect.arrayContaining([...ids.slice(0, -1), 'aside']));

  const quoted = (id: string) => loadParagraph(content, `two-harbours#${id}`, '9.1');
  expect((await quoted('how-deep'))?.texts).toContain('At which depth does it float? 4 m or 5 m.');
  expect((await quoted('long-way'))?.texts).toEqual([section.steps[1]?.text]);
});

const notes = async () => rowsToNotes(await unwrapValue(services.progress.rows('note')));

async function writeNote(text: string): Promise<void> {
  const field = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: /Your note/ });
  await waitFor(async () => expect(await notes()).toHaveLength(1));
  fireEvent.input(field, { target: { value: text } });
  fireEvent.blur(field);
  await waitFor(async () => expect((await notes()).map((note) => note.text)).toContain(text));
}

test('a step can be bookmarked', async () => {
  await openAt('how-deep');
  await press('Bookmark this step');
  await writeNote('Ask the pilot');
  expect(await notes()).toMatchObject([{ path: '/learn/9.1/two-harbours/#how-deep' }]);
  await open('#how-deep');
  await press('Open your bookmark');
  expect(await screen.findByDisplayValue('Ask the pilot')).toBeTruthy();
});

test('notes on the paragraphs of the earlier text lead to the step that has replaced them, which shows them all', async () => {
  const earlier = { ...services, content: fixtureContent() };
  for (const id of ['long-way', 'fog-of-march']) {
    await open(`#${id}`, earlier);
    await press('Bookmark a paragraph');
    fireEvent.click(document.querySelector(`button[aria-describedby=${id}]`)!);
    await waitFor(() => expect(document.activeElement?.tagName).toBe('TEXTAREA'));
    fireEvent.input(document.activeElement!, { target: { value: `On ${id}` } });
    fireEvent.blur(document.activeElement!);
    await waitFor(async () => expect((await notes()).map(({ text }) => text)).toContain(`On ${id}`));
  }
  const showsBoth = () => waitFor(() => expect(screen.getAllByDisplayValue(/^On /)).toHaveLength(2));
  await open('#fog-of-march');
  await isAt('two-are-enough');
  await press('Open your bookmark');
  await showsBoth();
  await open('#one-page');
  await showsBoth();
  expect(await notes()).toHaveLength(2);
});
