import { cleanup, fireEvent, screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { mixedScreen } from '#view/screens/attempt/quiz/mixed-screen.tsx';
import { ContentUnavailable } from '#device/services/content/content-service.ts';
import { addTwin, addDeeperSection } from '#tests/authoring/fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { readReview } from '#tests/support/read-review.ts';
import { unwrapValue } from '#tests/support/stores.ts';

beforeEach(() => history.replaceState(null, '', '/practise/mixed/'));

/** Creates services for a learner who has read these sections of the fixture. */
async function createServicesAfterReading(...sections: readonly string[]): Promise<FakeServices> {
  const services = fakeServices(fixtureContent(addDeeperSection));
  const sectionReadEvents = sections.map((section) => ({ kind: 'sectionRead', section, module: '9.1' }) as const);
  if (sectionReadEvents.length > 0) {
    await unwrapValue(services.progress.append(sectionReadEvents, services.clock.now()));
  }
  return services;
}
const clickButton = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));
const getQuestionText = () => screen.getByRole('heading', { level: 1 }).textContent;
/** Chooses the correct option, submits it, and moves on to the next question or the result. */
function answerCorrectly() {
  fireEvent.click(screen.getByRole('radio', { name: /Engines ahead now/ }));
  clickButton('Submit');
  clickButton(/^(Next|See results)$/);
}

test('a learner who has read nothing is sent to the sections', async () => {
  await renderScreen(mixedScreen, {}, await createServicesAfterReading());
  const link = await screen.findByRole('link', { name: 'Choose a section' });
  expect(link.getAttribute('href')).toBe('/learn/');
});

test('a deeper section’s questions are asked once it has been read, and a miss brings the question’s card back', async () => {
  const services = await createServicesAfterReading('in-the-fog');
  await renderScreen(mixedScreen, {}, services);
  await screen.findByText(/^Question 1 of 2/);
  expect(['Who can hear a horn?', 'What appears on radar?']).toContain(getQuestionText());
  fireEvent.click(screen.getByRole('radio', { name: /Engines astern now/ }));
  clickButton('Submit');
  expect(await screen.findByText(/It comes back tomorrow/)).toBeTruthy();
  clickButton('Next');
  answerCorrectly();
  await screen.findByRole('heading', { name: '1 of 2 right' });
  expect(screen.getByText(/reviews will bring back/)).toBeTruthy();
  expect(screen.getByRole('link', { name: /^Reread “In the fog/ }).getAttribute('href')).toBe(
    '/learn/9.1/in-the-fog/#two-are-enough',
  );
  expect(await unwrapValue(services.progress.rows('card'))).toMatchObject([{ reps: 1 }]);
  services.advanceTime({ days: 1 });
  expect((await readReview(services)).missed).toHaveLength(1);
});

test('the next round starts with a question that the last round didn’t ask, even after a reload', async () => {
  const content = fixtureContent((fixture) => {
    addDeeperSection(fixture);
    const hornItem = fixture.items.find(({ prompt }) => prompt === 'Who can hear a horn?')!;
    for (const name of ['bell', 'gong', 'siren', 'whistle']) {
      fixture.items.push({ ...hornItem, id: name, prompt: `A ${name} sounds. What now?` });
    }
  });
  const services = { ...(await createServicesAfterReading('in-the-fog')), content };
  await renderScreen(mixedScreen, {}, services);
  await screen.findByText(/^Question 1 of 5/);
  const askedQuestions = Array.from({ length: 5 }, () => {
    const questionText = getQuestionText();
    answerCorrectly();
    return questionText;
  });
  await screen.findByRole('heading', { name: '5 of 5 right' });
  cleanup();
  await renderScreen(mixedScreen, {}, services);
  fireEvent.click(await screen.findByRole('button', { name: 'Five more' }));
  expect(askedQuestions).not.toContain(getQuestionText());
});

test('core questions are asked even if the deeper sections’ questions aren’t on the device', async () => {
  const services = await createServicesAfterReading('in-the-fog', 'two-harbours');
  const content = { ...services.content, deeper: () => Promise.reject(new ContentUnavailable('deeper-9.1.json')) };
  await renderScreen(mixedScreen, {}, { ...services, content });
  await screen.findByText(/^Question 1 of /);
  expect(getQuestionText()).not.toMatch(/horn|radar/);
});

test('a reload keeps the question, its answer and the result', async () => {
  const services = await createServicesAfterReading('in-the-fog');
  const reload = () => (cleanup(), renderScreen(mixedScreen, {}, services));
  await reload();
  await screen.findByText(/^Question 1 of 2/);
  const firstQuestion = getQuestionText();
  fireEvent.click(screen.getByRole('radio', { name: /Engines astern now/ }));
  await reload();
  await screen.findByRole('radio', { name: /Engines astern now/, checked: true });
  clickButton('Submit');
  await reload();
  await screen.findByRole('button', { name: 'Next' });
  expect(getQuestionText()).toBe(firstQuestion);
  clickButton('Next');
  answerCorrectly();
  await reload();
  await screen.findByRole('heading', { name: '1 of 2 right' });
});

test('an update that rewords the open question shows the new wording, and clears the learner’s choice', async () => {
  const services = await createServicesAfterReading('in-the-fog');
  await renderScreen(mixedScreen, {}, services);
  fireEvent.click(await screen.findByRole('radio', { name: /Engines astern now/ }));
  cleanup();
  const content = fixtureContent((fixture) => {
    addDeeperSection(fixture);
    for (const item of fixture.items) item.prompt += ' Why?';
  });
  await renderScreen(mixedScreen, {}, { ...services, content });
  await screen.findByRole('radio', { name: /Engines astern now/, checked: false });
  expect(getQuestionText()).toMatch(/Why\?$/);
});

test.each([1, 2, 3, 4])('a missed question is asked again, rather than its twin (seed %i)', async (seed) => {
  const content = fixtureContent((fixture) => void (fixture.items = [addTwin(fixture)]));
  const services = { ...(await createServicesAfterReading('two-harbours')), content, newSeed: () => seed };
  const missEvent = {
    kind: 'questionAnswered',
    item: 'same-in-fog',
    module: '9.1',
    card: 'ferry-needs-two',
    isRight: false,
  } as const;
  await unwrapValue(services.progress.append([missEvent], services.clock.now()));
  await renderScreen(mixedScreen, {}, services);
  await screen.findByText(/^Question 1 of 1/);
  expect(getQuestionText()).toContain('There is fog.');
});
