import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { RecordedRun } from '#content/figures/record.ts';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { ContentUnavailable } from '#device/services/content/content-service.ts';
import { validRecord, validRecordWithMessages } from '#tests/authoring/fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { unwrapValue } from '#tests/support/stores.ts';

beforeEach(() => history.replaceState(null, '', '/learn/9.1/two-harbours/#long-way'));

const prompt = 'Does the old leader take the write?';
/** A prediction question about the recorded run, asked before the rest of the run is shown. */
const ask = {
  title: 'A leader without followers',
  prompt,
  options: [
    { id: 'takes-it', text: 'It does', why: 'It cannot know.' },
    { id: 'waits', text: 'It waits', why: 'It has no majority.' },
  ],
  answer: 'waits',
  shownBefore: 2,
};

/** Creates services for a section whose second screen has a recorded run and a paragraph that says how the run ends. */
const createServices = (record: RecordedRun, question: { readonly ask?: typeof ask } = {}) =>
  fakeServices(
    fixtureContent(({ records, section }) => {
      records.push(record);
      section.screens[1]?.blocks.push(
        { kind: 'record', id: record.id, ...question },
        { kind: 'paragraph', id: 'no-majority', text: 'So it waited.', records: [record.id] },
      );
    }),
  );

const renderLesson = (services: FakeServices) =>
  renderScreen(lessonScreen, { module: '9.1', section: 'two-harbours' }, services);
const clickButton = (name: string) => fireEvent.click(screen.getByRole('button', { name }));

test('a section shows a recorded run in full', async () => {
  await renderLesson(createServices(validRecord()));
  expect(await screen.findByText('Seen on etcd 3.4.23 · December 2026')).toBeTruthy();
  expect(screen.getByRole('figure', { name: 'The harbour is cut off' })).toBeTruthy();
  expect(screen.getByText('The old leader is cut off')).toBeTruthy();
  expect(screen.getByText('Try it yourself')).toBeTruthy();
});

test('a paragraph links to the run that supports it, if the article doesn’t show that run', async () => {
  const content = fixtureContent(({ records, section }) => {
    records.push(validRecord());
    Object.assign(section.screens[0]!.blocks[0]!, { records: [validRecord().id] });
  });
  await renderLesson(fakeServices(content));
  const link = await screen.findByRole('link', { name: 'The harbour is cut off' });
  expect(link.parentElement?.textContent).toBe('Seen on etcd 3.4.23: The harbour is cut off');
  expect(link.getAttribute('href')).toBe('/learn/records/harbour-cut-off/');
});

test('the learner makes a prediction before the run continues, and the answer is saved', async () => {
  const services = createServices(validRecord(), { ask });
  await renderLesson(services);
  await screen.findByText(prompt);
  expect(screen.getByText('A leader without followers')).toBeTruthy();
  // The recorded run's own title is hidden, because it may give the answer away.
  expect(screen.queryByText('The harbour is cut off')).toBeNull();
  // "exceeded" comes from the part of the run that's hidden until the learner answers.
  expect(screen.queryByText('exceeded')).toBeNull();
  expect(screen.queryByText('Try it yourself')).toBeNull();

  clickButton('It waits');
  expect(screen.getByText('exceeded')).toBeTruthy();
  expect(document.activeElement?.textContent).toMatch(/^Correct\. It has no majority\. \w/);
  const readAnswers = async () =>
    (await unwrapValue(services.progress.events())).filter(({ kind }) => kind === 'promptAnswered');
  await waitFor(async () =>
    expect(await readAnswers()).toMatchObject([
      { prompt: 'two-harbours#harbour-cut-off', choice: 'waits', isRight: true },
    ]),
  );

  cleanup();
  await renderLesson(services);
  // On the next visit, the run is complete from the start.
  expect(await screen.findByText('exceeded')).toBeTruthy();
});

test('if the record has messages, the question is about their diagram', async () => {
  await renderLesson(createServices(validRecordWithMessages(), { ask: { ...ask, shownBefore: 1 } }));
  expect(await screen.findByRole('img', { name: /^Messages between.*1 of 3 steps shown/ })).toBeTruthy();
  expect(screen.queryByText('etcdctl')).toBeNull();
});

test('if the records aren’t on the device yet, the section says so and the rest can still be read', async () => {
  const services = createServices(validRecord());
  const records = () => Promise.reject(new ContentUnavailable('records'));
  await renderLesson({ ...services, content: { ...services.content, records } });
  expect(await screen.findByText(/will appear here once you’re online/)).toBeTruthy();
  expect(screen.getByText('So it waited.')).toBeTruthy();
});

test.each([
  ['an unanswered question', validRecord(), { ask }, 'li'],
  ['a diagram of its messages', validRecordWithMessages(), {}, 'svg'],
])('a run with %s begins by saying what its commands can destroy', async (_, record, question, firstLineSelector) => {
  await renderLesson(createServices({ ...record, canDestroy: 'They sink the ferry.' }, question));
  const warning = (await screen.findByText(/They sink the ferry/)).closest('[role=note]')!;
  expect(warning.textContent).toContain('scratch servers');
  expect(warning.closest('figure')!.querySelector(`div[role=note], ${firstLineSelector}`)).toBe(warning);
});
