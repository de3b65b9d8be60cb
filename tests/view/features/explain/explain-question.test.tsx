/** An own-words prompt, at the end of a review and on its concept's page. */
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { failed } from '#base/result.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { createExplanationEvent, PROMPT_REVISION } from '#device/services/study/explanation-event.ts';
import { previewGrades } from '#device/services/study/grading.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { explainScreen } from '#view/screens/concepts/explain-screen.tsx';
import { reviewScreen } from '#view/screens/review/review-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { markupToPlainText } from '#content/text/markup.ts';

const content = createPinnedContent();
const prompts = (await content.prompts()).filter(({ concept }) => concept === 'latency');
const prompt = prompts[0]!;
const WORDS = 'Because light is slow';
let services: FakeServices;

beforeEach(async () => {
  services = fakeServices(content);
  await appendTestEvents(
    services,
    { kind: 'settingChanged', name: 'newCardsPerDay', value: 0 },
    { kind: 'sectionRead', module: '5.1', section: 'how-far-is-a-network-call' },
  );
  services.advanceTime({ days: 1 });
});

const findField = () => screen.findByRole<HTMLTextAreaElement>('textbox');
const typeAnswer = async (value: string) => fireEvent.input(await findField(), { target: { value } });

async function openReview() {
  history.replaceState(null, '', '/review/');
  await renderScreen(reviewScreen, {}, services);
}

async function openPromptPage(pageServices = services) {
  cleanup();
  history.replaceState(null, '', `/concepts/latency/explain/#${prompt.id.split('/')[1]}`);
  await renderScreen(explainScreen, { concept: 'latency' }, pageServices);
}

async function press(name: string) {
  const button = await screen.findByRole('button', { name });
  services.advanceTime({ ms: MIN_READING_MS });
  fireEvent.click(button);
}

async function markAnswer() {
  await press('Compare my answer');
  await press('None of these');
}

const readEvents = async (kind: EventBody['kind']) =>
  (await unwrapValue(services.progress.events())).filter((event) => event.kind === kind);

async function buildGrade() {
  return createExplanationEvent(await unwrapValue(previewGrades(services, prompt.id, PROMPT_REVISION)), prompt, []);
}

test('a letter goes to the field instead of undoing the last step, until the points are shown', async () => {
  await openReview();
  // Suspending the first prompt is a step that U would undo.
  await press('Suspend');
  await screen.findByRole('button', { name: 'Compare my answer' });
  const field = await findField();
  const isLeftToBrowser = fireEvent.keyDown(document.activeElement!, { key: 'u' });
  expect([isLeftToBrowser, document.activeElement]).toEqual([true, field]);
  expect(services.journal.entries()).toEqual([]);

  await press('Compare my answer');
  fireEvent.keyDown(document.activeElement!, { key: 'u' });
  await expect.poll(() => readEvents('cardResumed')).toHaveLength(1);
});

test('a prompt can be suspended in a review, and unsuspended and answered on its concept’s page', async () => {
  const expectFocusOn = (text: string) => expect.poll(() => document.activeElement?.textContent).toContain(text);
  const otherPromptText = markupToPlainText(prompts[1]!.prompt);
  await openReview();
  await press('Suspend');
  await expectFocusOn(otherPromptText);
  await press('Not today');
  await screen.findByText(/^Postponed\./, { selector: '[role=status], [role=status] *' });

  await openPromptPage();
  await press('Unsuspend');
  await screen.findByRole('button', { name: 'Suspend' });
  await press('Compare my answer');
  for (const point of await screen.findAllByRole('checkbox')) fireEvent.click(point);
  await press('Done');
  await expectFocusOn(`You covered ${prompt.points.length} of ${prompt.points.length} points`);
  await press('Next question');
  await expectFocusOn(otherPromptText);
});

test('an unmarked answer is still in its field on later days, and a marked one is only shown with the points', async () => {
  await openPromptPage();
  await typeAnswer(WORDS);
  cleanup();
  services.advanceTime({ days: 2 });
  await openPromptPage();
  await screen.findByDisplayValue(WORDS);
  await markAnswer();
  await screen.findByRole('heading', { name: /0 of/ });
  services.advanceTime({ days: 1 });
  await openPromptPage();
  expect((await findField()).value).toBe('');
  expect(screen.queryByText(WORDS)).toBeNull();
  await press('Compare my answer');
  await screen.findByText(WORDS);
});

test('a review’s prompt stays open overnight, with its text', async () => {
  await openReview();
  await typeAnswer(WORDS);
  await appendTestEvents(services, { kind: 'settingChanged', name: 'newCardsPerDay', value: 10 });
  services.advanceTime({ days: 1 });
  fireEvent(document, new Event('visibilitychange'));
  await expect.poll(() => readEvents('textsWritten')).toHaveLength(1);
  expect((await findField()).value).toBe(WORDS);
  await markAnswer();
  await expect.poll(() => readEvents('explanationGraded')).toHaveLength(1);
});

test('on a full disk, the answer shows as given, even after a reload, and is graded once', async () => {
  const fullDisk = {
    ...services,
    progress: { ...services.progress, append: async () => failed({ kind: 'quota' } as const) },
  };
  await openPromptPage(fullDisk);
  await markAnswer();
  await screen.findByRole('heading', { name: /0 of/ });
  await openPromptPage(fullDisk);
  await screen.findByRole('heading', { name: /0 of/ });
  await openPromptPage();
  await expect.poll(() => readEvents('explanationGraded')).toHaveLength(1);
});

test('the log takes one answer to a prompt a day', async () => {
  const grade = await buildGrade();
  const queue = createWriteQueue(services, () => {});
  await Promise.all([queue.write([grade]), queue.write([grade])]);
  expect(await readEvents('explanationGraded')).toHaveLength(1);
  services.advanceTime({ days: 1 });
  await queue.write([await buildGrade()]);
  expect(await readEvents('explanationGraded')).toHaveLength(2);
});

test('a review moves on when another tab answers its prompt, and only counts the points that the prompt has', async () => {
  await openReview();
  await findField();
  await appendTestEvents(services, {
    ...(await buildGrade()),
    missedPoints: [prompt.points[0]!.id, 'gone', 'unknown'],
  });
  await screen.findByText(/left out 1 point\./);
});

test('text that’s too long to save keeps its warning beside the points, and is only quoted in part', async () => {
  await openPromptPage();
  await typeAnswer('a'.repeat(50_000));
  await press('Compare my answer');
  await waitFor(() => expect(screen.queryByRole('textbox')).toBeNull());
  expect(screen.getByRole('main').textContent).toContain('50,000 characters');
  expect(screen.getByRole('main').textContent.length).toBeLessThan(5000);
});
