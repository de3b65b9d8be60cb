import { fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { failed } from '#base/result.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { configField } from '#study/progress/writing/design-review-fields.ts';
import { hasWritingContent, getFieldTexts } from '#study/progress/writing/writing.ts';
import { designReviewScreen } from '#optional/design/screens/review/design-review-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const renderDesignReview = async (services: FakeServices = fakeServices()) => {
  const { unmount } = await renderScreen(designReviewScreen, {}, services);
  return { services, unmount };
};
const saveReview = (services: FakeServices, reviewId: string, system: string) =>
  services.progress.append(
    [{ kind: 'designReviewSaved', review: reviewId, system, answers: { 'what-if-fog': 'We wait.' } }],
    services.clock.now(),
  );
const findSystemField = () => screen.findByRole('textbox', { name: /Which system/ });
const getAnswerField = (name: RegExp) => screen.getByRole('textbox', { name });
const typeInto = (field: HTMLElement, value: string) => fireEvent.input(field, { target: { value } });
const getButton = (name: string | RegExp) => screen.getByRole('button', { name });
const readSavedReviews = async (services: FakeServices) =>
  (await unwrapValue(services.progress.rows('designReview'))).filter(hasWritingContent).map(getFieldTexts);

test('a new learner sees the six questions, each with a reason and a common mistake', async () => {
  await renderDesignReview();
  await findSystemField();
  // One field for the system's name, and one for each question.
  expect(screen.getAllByRole('textbox')).toHaveLength(7);
  const helpText = document.getElementById(getAnswerField(/what-if-fog/).getAttribute('aria-describedby') ?? '');
  expect(helpText?.textContent).toContain('It may be so.');
  expect(screen.getAllByRole('group', { name: 'It will pass.', hidden: true })).toHaveLength(6);
});

test('Enter in the system’s name moves to the first question', async () => {
  await renderDesignReview();
  fireEvent.keyDown(await findSystemField(), { key: 'Enter' });
  expect(document.activeElement).toBe(document.querySelector('textarea'));
});

test('a question only has a collapsible section for traps or examples if it has any', async () => {
  const content = fixtureContent(({ questions }) => {
    for (const question of questions) {
      // No question has traps, and only the first keeps its examples.
      Object.assign(question, { traps: [] }, question !== questions[0] && { examples: [] });
    }
  });
  await renderDesignReview(fakeServices(content));
  await findSystemField();
  expect(screen.queryByText(/^Traps/)).toBeNull();
  expect(screen.getAllByText('Examples')).toHaveLength(1);
});

/**
 * Points the URL at a worked example, and returns services that have that example. The example has no answers to the
 * first `skippedCount` questions.
 */
const setUpWorkedExample = (skippedCount = 0) => {
  history.replaceState(null, '', '/questions/review/#harbour-desk');
  const content = fixtureContent();
  const questions = async () => {
    const pages = await content.questions();
    const answers = pages.questions.map(({ id }, index) => ({
      question: id,
      text: `Answer ${index + 1} [@harbour-1999].`,
    }));
    const example = {
      id: 'harbour-desk',
      title: 'A harbour desk',
      system: 'It sells places.',
      answers: answers.slice(skippedCount),
    };
    return { ...pages, workedExamples: [example], sources: (await content.front()).sources };
  };
  return fakeServices({ ...content, questions });
};

test('a link opens a worked example instead of a review, with each answer below its question', async () => {
  const { container } = await renderScreen(designReviewScreen, {}, setUpWorkedExample());
  const example = container.querySelector('#harbour-desk details') as HTMLDetailsElement;
  await screen.findByText('No design reviews yet');
  await waitFor(() => expect(example.open).toBe(true));
  const answer = within(example).getByRole('heading', { name: '2. what-if-night?', hidden: true }).nextElementSibling;
  expect(answer?.textContent).toMatch(/^Answer 2/);
  expect(within(example).getByText('The Harbour Book!')).toBeTruthy();
  fireEvent.click(getButton('New design review'));
  await findSystemField();
  expect(screen.queryByText('A harbour desk')).toBeNull();
});

test('a worked example that skips a question keeps the numbers of the others', async () => {
  const { container } = await renderScreen(designReviewScreen, {}, setUpWorkedExample(1));
  expect(container.querySelector('#harbour-desk h3')?.textContent).toBe('2. what-if-night?');
});

test('the screen says when a review will be saved and when it has been, and app updates wait until then', async () => {
  const { services } = await renderDesignReview();
  typeInto(await findSystemField(), 'Checkout');
  typeInto(getAnswerField(/what-if-fog/), 'We wait.');
  expect(screen.getByText('Saves as you type')).toBeTruthy();
  expect(services.countUpdateHolds()).toBe(1);
  fireEvent.blur(getAnswerField(/what-if-fog/));
  expect(await screen.findByText('Saved on this device')).toBeTruthy();
  expect(await readSavedReviews(services)).toEqual([{ system: 'Checkout', 'what-if-fog': 'We wait.' }]);
  await waitFor(() => expect(services.countUpdateHolds()).toBe(0));
});

test('a review is saved when the learner leaves a field or the screen', async () => {
  const { services, unmount } = await renderDesignReview();
  typeInto(await findSystemField(), 'Checkout');
  fireEvent.blur(await findSystemField());
  await waitFor(async () => expect(await readSavedReviews(services)).toMatchObject([{ system: 'Checkout' }]));
  typeInto(getAnswerField(/what-if-ice/), 'We break it.');
  unmount();
  await waitFor(async () =>
    expect(await readSavedReviews(services)).toMatchObject([{ 'what-if-ice': 'We break it.' }]),
  );
});

test('saved reviews are listed, and one that is opened shows its answers and gets the focus', async () => {
  const services = fakeServices();
  await saveReview(services, 'r1', 'Checkout');
  await renderDesignReview(services);
  fireEvent.click(await screen.findByRole('button', { name: /Checkout 1 of 6 answered/ }));
  expect(((await findSystemField()) as HTMLInputElement).value).toBe('Checkout');
  expect((getAnswerField(/what-if-fog/) as HTMLTextAreaElement).value).toBe('We wait.');
  await waitFor(() => expect(document.activeElement?.textContent).toBe('Checkout'));
});

test('a second review does not change the first one', async () => {
  const services = fakeServices();
  await saveReview(services, 'r1', 'Checkout');
  await renderDesignReview(services);
  fireEvent.click(await screen.findByRole('button', { name: 'New design review' }));
  typeInto(await findSystemField(), 'Search');
  fireEvent.blur(await findSystemField());
  await expect.poll(() => readSavedReviews(services)).toContainEqual({ system: 'Search' });
  expect(await readSavedReviews(services)).toContainEqual({ system: 'Checkout', 'what-if-fog': 'We wait.' });
});

test('a review is deleted only after the learner has confirmed it', async () => {
  const services = fakeServices();
  await saveReview(services, 'r1', 'Checkout');
  await renderDesignReview(services);
  fireEvent.click(await screen.findByRole('button', { name: 'Delete Checkout' }));
  fireEvent.click(await screen.findByRole('button', { name: 'Cancel' }));
  expect(await readSavedReviews(services)).toHaveLength(1);
  fireEvent.click(getButton('Delete Checkout'));
  fireEvent.click(await screen.findByRole('button', { name: 'Delete' }));
  expect(await screen.findByText('No design reviews yet')).toBeTruthy();
  expect(await readSavedReviews(services)).toHaveLength(0);
});

test('a review is exported as Markdown', async () => {
  const { services } = await renderDesignReview();
  typeInto(await findSystemField(), 'Checkout & Zahlung');
  expect(getButton('Export as Markdown').getAttribute('aria-disabled')).toBe('true');
  typeInto(getAnswerField(/what-if-fog/), 'We wait.');
  fireEvent.click(getButton('Export as Markdown'));
  expect(services.savedFiles[0]?.name).toBe('design-review-checkout-zahlung.md');
  expect(services.savedFiles[0]?.text).toContain('# Design review: Checkout & Zahlung');
  expect(services.savedFiles[0]?.text).toContain('## what-if-fog?\n\nWe wait.');
});

test('if a review cannot be saved, its text stays, and the learner can try again', async () => {
  const { services } = await renderDesignReview();
  typeInto(await findSystemField(), 'Checkout');
  services.breakStorage({ kind: 'quota' });
  fireEvent.blur(await findSystemField());
  await screen.findByRole('button', { name: 'Try again' });
  expect(((await findSystemField()) as HTMLInputElement).value).toBe('Checkout');
  services.breakStorage(null);
  fireEvent.click(getButton('Try again'));
  await waitFor(async () => expect(await readSavedReviews(services)).toHaveLength(1));
  await waitFor(() => expect(screen.queryByRole('button', { name: 'Try again' })).toBeNull());
});

test('a review that couldn’t be saved because storage was full is listed after a reload, and is saved once there’s space', async () => {
  const { services, unmount } = await renderDesignReview();
  const appendSpy = vi.spyOn(services.progress, 'append').mockResolvedValue(failed({ kind: 'quota' }));
  typeInto(await findSystemField(), 'Checkout');
  unmount();
  history.replaceState(null, '', '/');
  await renderDesignReview(services.reloaded());
  await screen.findByRole('button', { name: /^Checkout/ });
  const retryButton = await screen.findByRole('button', { name: 'Try again' });
  appendSpy.mockRestore();
  fireEvent.click(retryButton);
  await expect.poll(() => readSavedReviews(services)).toMatchObject([{ system: 'Checkout' }]);
});

test('if an answer has two conflicting versions, the form asks the learner to choose', async () => {
  const services = fakeServices();
  for (const device of ['phone', 'laptop']) {
    const edit = buildWritingEdit('r1', undefined, { system: 'Checkout', 'what-if-fog': `From the ${device}` });
    await services.progress.append(buildTextsWrittenEvents('designReview', [edit], device), services.clock.now());
  }
  await renderDesignReview(services);
  fireEvent.click(await screen.findByRole('button', { name: /^Checkout/ }));
  const versions = await screen.findByRole('group', { name: 'Versions of Answer 1' });
  fireEvent.click(within(versions).getByRole('button', { name: 'Keep both' }));
  await waitFor(() =>
    expect(getAnswerField(/what-if-fog/)).toHaveProperty('value', 'From the phone\n\nFrom the laptop'),
  );
  expect(screen.queryByRole('group', { name: /^Versions/ })).toBeNull();
});

test('an answer to a question that an update has removed stays in the form and in the export', async () => {
  const services = fakeServices();
  const answers = { 'what-if-fog': 'We wait.', removed: 'We sail anyway.' };
  await services.progress.append(
    [{ kind: 'designReviewSaved', review: 'r', system: 'Ferry', answers }],
    services.clock.now(),
  );
  await renderDesignReview(services);
  fireEvent.click(await screen.findByRole('button', { name: /^Ferry/ }));
  expect(await screen.findByText('We sail anyway.')).toBeTruthy();
  fireEvent.click(getButton('Export as Markdown'));
  expect(services.savedFiles[0]?.text).toContain('no longer asks\n\nWe sail anyway.');
});

test('removing a configuration from a review asks first', async () => {
  const services = fakeServices();
  const config = { title: 'A retried call', path: '/design/retry/#v=1', settings: [], limits: [], findings: [] };
  const edit = buildWritingEdit('shop', undefined, { system: 'Shop', 'set-up:a': JSON.stringify(config) });
  await services.progress.append(buildTextsWrittenEvents('designReview', [edit], 'v1'), services.clock.now());
  history.replaceState(null, '', '/questions/review/?review=shop');
  await renderDesignReview(services);
  fireEvent.click(await screen.findByRole('button', { name: 'Remove configuration' }));
  fireEvent.click(getButton('Cancel'));
  fireEvent.click(getButton('Remove configuration'));
  fireEvent.click(getButton('Remove'));
  await waitFor(async () => expect(await readSavedReviews(services)).toEqual([{ system: 'Shop', 'set-up:a': '' }]));
});

test('the list tells unnamed reviews apart by product and date, and says which are out of date', async () => {
  const services = fakeServices();
  for (const [title, path, revision] of [
    ['Kafka', '/design/kafka/#v=1', 4],
    ['Redis', '/design/redis/#v=1', 99],
  ] as const) {
    const config = JSON.stringify({ title, path, revision, settings: [], limits: [], findings: [] });
    const edit = buildWritingEdit(title, undefined, { [configField(path)]: config });
    await services.progress.append(buildTextsWrittenEvents('designReview', [edit], title), services.clock.now());
    services.advanceTime({ ms: 60_000 });
  }
  await renderDesignReview(services);
  await screen.findByRole('button', { name: /^Unnamed system \(Kafka\).* out of date.*Edited today at 12:00/ });
  getButton(/^Unnamed system \(Redis\).* No risks recorded.?Edited today at 12:01/);
});
