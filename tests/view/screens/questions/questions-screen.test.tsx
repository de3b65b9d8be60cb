import { cleanup, screen, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { questionsScreen } from '#view/screens/questions/questions-screen.tsx';
import { addCase } from '#tests/authoring/case-fixture.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';

const renderQuestions = (content = fixtureContent()) => renderScreen(questionsScreen, {}, fakeServices(content));
const getQuestionDetails = () => document.getElementById('what-if-fog')!.closest('details')!;

test('there are six questions, and each has its own anchor', async () => {
  await renderQuestions();
  expect(screen.getByRole('heading', { level: 1, name: 'Questions to ask' })).toBeTruthy();
  expect(screen.getAllByRole('heading', { level: 2, name: /what-if-/ })).toHaveLength(6);
  expect(getQuestionDetails().querySelector('summary')?.textContent.trim()).toBe('what-if-fog? It may be so.');
});

test('each question has a reason to ask it, examples and common mistakes', async () => {
  await renderQuestions();
  expect(getQuestionDetails().textContent).toContain('It may be so.');
  expect(
    within(getQuestionDetails())
      .getAllByRole('listitem')
      .map((item) => item.textContent),
    // These are the two examples, the common mistake, the linked section and the concept.
  ).toEqual(['One.', 'Another.', 'It will pass.', 'Two harbours', 'Crossing']);
});

test('a question links to sections and concepts by their titles', async () => {
  await renderQuestions();
  expect(within(getQuestionDetails()).getByRole('link', { name: 'Two harbours' }).getAttribute('href')).toBe(
    '/learn/9.1/two-harbours/',
  );
  expect(within(getQuestionDetails()).getByRole('link', { name: 'Crossing' }).getAttribute('href')).toBe(
    '/concepts/crossing/',
  );
});

test('a concept is listed once, even if the question also links to it', async () => {
  await renderQuestions(
    fixtureContent((fixture) => fixture.questions[0]?.links.push({ to: 'crossing', text: 'Crossing' })),
  );
  expect(within(getQuestionDetails()).getAllByRole('link', { name: 'Crossing' })).toHaveLength(1);
});

test('a row links to the section that introduces its question', async () => {
  await renderQuestions(fixtureContent(({ questions }) => Object.assign(questions[0]!, { section: 'two-harbours' })));
  expect(within(getQuestionDetails()).getByRole('link', { name: /Two harbours/ }).textContent).toBe(
    'Read “Two harbours”',
  );
});

test('if there are worked examples, the page links to them', async () => {
  await renderQuestions();
  expect(screen.queryByRole('heading', { name: 'Worked examples' })).toBeNull();
  cleanup();
  const content = fixtureContent();
  const example = { id: 'harbour-desk', title: 'A harbour desk', system: 'It sells places.', answers: [] };
  await renderQuestions({
    ...content,
    questions: async () => ({ ...(await content.questions()), workedExamples: [example] }),
  });
  expect(screen.getByRole('link', { name: 'A harbour desk' }).getAttribute('href')).toBe(
    '/questions/review/#harbour-desk',
  );
});

test('a common mistake can cite a source', async () => {
  await renderQuestions(
    fixtureContent((fixture) => fixture.questions[0]?.traps.push('It costs a day [@harbour-1999].')),
  );
  expect(screen.getByRole('link', { name: 'Source 1' })).toBeTruthy();
  expect(screen.getByText('The Harbour Book!')).toBeTruthy();
});

test('a tile links to the learner’s design reviews, and shows the progress of the latest one', async () => {
  const content = fixtureContent();
  const services = fakeServices({
    ...content,
    questions: async () => ({ ...(await content.questions()), offersReviews: true }),
  });
  await renderScreen(questionsScreen, {}, services);
  const tile = screen.getByRole('link', { name: /A design review of your system/ });
  expect(tile.getAttribute('href')).toBe('/questions/review/');
  const review = { review: 'desk', system: 'Ticket desk', answers: { 'what-if-fog': 'We wait.' } };
  await services.progress.append([{ kind: 'designReviewSaved', ...review }], services.clock.now());
  await screen.findByText('Ticket desk: 1 of 6 answered');
  expect(tile.textContent).toContain('1 design review');
});

test('a course without design models doesn’t offer any', async () => {
  await renderQuestions();
  expect(screen.queryByRole('link', { name: 'Test your design' })).toBeNull();
});

test('a course with only the table doesn’t offer a design review, but a stored review can still be reached', async () => {
  const services = fakeServices();
  await renderScreen(questionsScreen, {}, services);
  expect(screen.queryByRole('link', { name: /A design review of your system/ })).toBeNull();
  const review = { review: 'desk', system: 'Ticket desk', answers: {} };
  await services.progress.append([{ kind: 'designReviewSaved', ...review }], services.clock.now());
  expect((await screen.findByRole('link', { name: /Ticket desk/ })).getAttribute('href')).toBe('/questions/review/');
});

test('a row with only its two columns isn’t collapsible, and a collapsible row has no empty parts', async () => {
  const emptyLists = { examples: [], traps: [], links: [], concepts: [] };
  await renderQuestions(
    fixtureContent(({ questions }) => {
      for (const question of questions) {
        Object.assign(question, emptyLists, question.id === 'what-if-fog' && { traps: ['No.'] });
      }
    }),
  );
  expect(screen.getAllByRole('heading', { level: 2, name: /what-if-/ })).toHaveLength(6);
  expect([...document.querySelectorAll('#table details')]).toEqual([getQuestionDetails()]);
  expect([...getQuestionDetails().querySelectorAll('h3, ul')].map((element) => element.textContent)).toEqual([
    'Traps',
    'No.',
  ]);
});

test('a question shows no result before its first case, and both results of a case that was missed and then found', async () => {
  const learner = await createDailyLearner(fixtureContent((fixture) => void addCase(fixture)));
  await learner.check('9.1', 10);
  await renderScreen(questionsScreen, {}, { ...fakeServices(learner.services.content), ...learner.services });
  const summary = getQuestionDetails().querySelector('summary')!;
  expect(summary.textContent.trim()).toBe('what-if-fog? It may be so.');
  await learner.answerCase(() => false);
  await screen.findByRole('link', { name: /\smissed$/ });
  learner.wait(2);
  await learner.answerCase();
  await screen.findByRole('link', { name: /missed, then right$/ });
  expect(summary.textContent).toContain('0 of 1 right');
});
