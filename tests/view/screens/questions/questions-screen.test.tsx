// @vitest-environment happy-dom
import { cleanup, screen, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { questionsScreen } from '#view/screens/questions/questions-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';

const show = (content = fixtureContent()) => renderScreen(questionsScreen, {}, fakeServices(content));
const card = () => document.getElementById('what-if-fog')!.closest('details')!;

test('there are six questions, and each has its own address', async () => {
  await show();
  expect(screen.getByRole('heading', { level: 1, name: 'Questions to ask' })).toBeTruthy();
  expect(screen.getAllByRole('heading', { level: 2, name: /what-if-/ })).toHaveLength(6);
  expect(card().querySelector('summary')?.textContent).toBe('what-if-fog? It may be so.');
});

test('each question has a reason to ask it, examples and common mistakes', async () => {
  await show();
  expect(card().textContent).toContain('It may be so.');
  expect(
    within(card())
      .getAllByRole('listitem')
      .map((item) => item.textContent),
  ).toEqual(['One.', 'Another.', 'It will pass.', 'Two harbours', 'Crossing']);
});

test('a question links to sections and concepts by their titles', async () => {
  await show();
  expect(within(card()).getByRole('link', { name: 'Two harbours' }).getAttribute('href')).toBe(
    '/learn/9.1/two-harbours/',
  );
  expect(within(card()).getByRole('link', { name: 'Crossing' }).getAttribute('href')).toBe('/concepts/crossing/');
});

test('a concept is listed once, even if the question also links to it', async () => {
  await show(fixtureContent((fixture) => fixture.questions[0]?.links.push({ to: 'crossing', text: 'Crossing' })));
  expect(within(card()).getAllByRole('link', { name: 'Crossing' })).toHaveLength(1);
});

test('a row leads to the section that hands its question over', async () => {
  await show(fixtureContent(({ questions }) => Object.assign(questions[0]!, { section: 'two-harbours' })));
  expect(within(card()).getByRole('link', { name: /Two harbours/ }).textContent).toBe('Read “Two harbours”');
});

test('if there are worked examples, the page links to them', async () => {
  await show();
  expect(screen.queryByRole('heading', { name: 'Worked examples' })).toBeNull();
  cleanup();
  const content = fixtureContent();
  const example = { id: 'harbour-desk', title: 'A harbour desk', system: 'It sells places.', answers: [] };
  await show({ ...content, questions: async () => ({ ...(await content.questions()), workedExamples: [example] }) });
  expect(screen.getByRole('link', { name: 'A harbour desk' }).getAttribute('href')).toBe(
    '/questions/review/#harbour-desk',
  );
});

test('a common mistake can cite a source', async () => {
  await show(fixtureContent((fixture) => fixture.questions[0]?.traps.push('It costs a day [@harbour-1999].')));
  expect(screen.getByRole('link', { name: 'Source 1' })).toBeTruthy();
  expect(screen.getByText('The Harbour Book!')).toBeTruthy();
});

test('a tile leads to the reviews of the learner’s own systems, and says how far the latest has come', async () => {
  const content = fixtureContent();
  const services = fakeServices({
    ...content,
    questions: async () => ({ ...(await content.questions()), offersReviews: true }),
  });
  await renderScreen(questionsScreen, {}, services);
  const tile = screen.getByRole('link', { name: /Review your own system/ });
  expect(tile.getAttribute('href')).toBe('/questions/review/');
  const review = { review: 'desk', system: 'Ticket desk', answers: { 'what-if-fog': 'We wait.' } };
  await services.progress.append([{ kind: 'designReviewSaved', ...review }], services.clock.now());
  await screen.findByText('Ticket desk: 1 of 6 answered');
  expect(tile.textContent).toContain('1 design review');
});

test('a course without design models does not offer any', async () => {
  await show();
  expect(screen.queryByRole('link', { name: 'Test your design' })).toBeNull();
});

test('a table alone brings no invitation to a review, but a stored review can still be reached', async () => {
  const services = fakeServices();
  await renderScreen(questionsScreen, {}, services);
  expect(screen.queryByRole('link', { name: /Review your own system/ })).toBeNull();
  const review = { review: 'desk', system: 'Ticket desk', answers: {} };
  await services.progress.append([{ kind: 'designReviewSaved', ...review }], services.clock.now());
  expect((await screen.findByRole('link', { name: /Ticket desk/ })).getAttribute('href')).toBe('/questions/review/');
});

test('a row with only its two columns does not fold, and a fold has no empty part', async () => {
  const none = { examples: [], traps: [], links: [], concepts: [] };
  await show(
    fixtureContent(({ questions }) => {
      for (const question of questions) {
        Object.assign(question, none, question.id === 'what-if-fog' && { traps: ['No.'] });
      }
    }),
  );
  expect(screen.getAllByRole('heading', { level: 2, name: /what-if-/ })).toHaveLength(6);
  expect([...document.querySelectorAll('#table details')]).toEqual([card()]);
  expect([...card().querySelectorAll('h3, ul')].map((part) => part.textContent)).toEqual(['Traps', 'No.']);
});
