import { dedupeTwins } from '#study/assessment/twins.ts';
import type { Page } from '@playwright/test';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import type { StepAction } from '#content/lessons/step.ts';
import { waitForSection } from '#tests/e2e/support/learner.ts';
import { firstQuestionOption } from '#tests/e2e/support/first-question.ts';
import { readCoreSection, goToStep } from '#tests/e2e/support/open-step.ts';
import { findAwaitedElement, enterAnswer } from '#tests/e2e/support/steps.ts';
import { buildStepAnswer } from '#tests/support/step-answers.ts';
import { buildFinishedQuiz } from '#tests/support/quiz-events.ts';
import { noExtraStudy, stepRunToEnd, clickButton, type ScreenshotScene } from './scene.ts';

const sectionId = 'when-the-network-splits';
const sectionPath = `learn/5.1/${sectionId}/`;
/**
 * Returns a `study` function that saves the learner's position in the section as this screen number. Screen 5 has the
 * recall prompts.
 */
const readUpTo =
  (screen: number): NonNullable<ScreenshotScene['study']> =>
  async (learner, { module }) =>
    learner.read(module, sectionId, screen);

const articlePath = 'learn/5.1/the-silence-has-three-meanings/';
const figurePath = `${articlePath}#lost-request-or-lost-answer`;
const firstSectionPath = 'learn/5.1/two-machines-is-enough/';
const slowOrDeadPath = 'learn/5.1/slow-or-dead/';
const committedPath = 'learn/5.2/what-counts-as-committed/';
const electionPath = 'learn/5.2/raft-elects-a-leader/';

/**
 * Returns an `act` function that goes to the open section's first step with this kind of action. If `isRight` is given,
 * it also answers the step correctly or incorrectly.
 */
const openStepOfKind =
  (kind: StepAction['kind'], isRight?: boolean) =>
  async (page: Page): Promise<void> => {
    // The section's ID is the last segment of the URL, before the trailing slash.
    const lesson = readCoreSection(new URL(page.url()).pathname.split('/').at(-2) ?? '');
    const index = lesson.steps.findIndex(({ ask }) => ask?.kind === kind);
    const step = lesson.steps[index];
    if (!step?.ask) throw new Error(`The section has no step of the kind ${kind}.`);
    await waitForSection(page);
    await goToStep(page, lesson, index);
    await findAwaitedElement(page, step)?.waitFor();
    if (isRight !== undefined) await enterAnswer(page, step.ask, buildStepAnswer(step.ask, isRight));
  };

const revealPrediction = (page: Page): Promise<void> =>
  page.getByRole('button', { name: 'Show answer' }).last().click();

/** Answers each recall prompt with "Got it", until the section's ending appears. */
async function answerRecallPrompts(page: Page): Promise<void> {
  const endOfLesson = page.locator('[data-summary] summary', { hasText: 'Go deeper' });
  const showAnswerButton = page.getByRole('button', { name: 'Show answer' });
  for (;;) {
    await endOfLesson.or(showAnswerButton).first().waitFor();
    if (await endOfLesson.isVisible()) return;
    await showAnswerButton.click();
    await page.waitForTimeout(MIN_READING_MS);
    const prompt = await page.getByText(/^Flashcard \d/).textContent();
    await clickButton(page, 'Got it');
    // Wait for a different prompt, so that the next pass doesn't answer this one again.
    await endOfLesson
      .or(page.getByText(/^Flashcard \d/).filter({ hasNotText: prompt ?? '' }))
      .first()
      .waitFor();
  }
}

const reviewAndRead: NonNullable<ScreenshotScene['study']> = async (learner, { module }) => {
  await learner.review();
  await learner.read(module, module.module.sections[4] ?? '');
};

export const readingScenes: readonly ScreenshotScene[] = [
  { name: 'today-first-visit', path: '', readyText: 'Were you charged?' },
  {
    name: 'today-first-visit-missed',
    path: '',
    act: (page) => firstQuestionOption(page, false).click(),
    readyText: 'Show answer',
  },
  { name: 'section-at-work', path: 'learn/5.1/doing-it-twice-safely/#claim-the-key', readyText: 'Claim the key' },
  {
    name: 'today-first-visit-answered',
    path: '',
    act: async (page) => {
      await firstQuestionOption(page, true).click();
      await stepRunToEnd(page);
    },
    readyText: 'Start the first section',
  },
  { name: 'today', path: '', study: noExtraStudy, readyText: /days of study$/ },
  {
    name: 'today-reviewed',
    path: '',
    study: (learner) => learner.review(),
    readyText: /minutes? left$/,
  },
  { name: 'today-practice', path: '', study: reviewAndRead, readyText: 'Take the Latency quiz' },
  {
    name: 'today-done',
    path: '',
    study: async (learner, course) => {
      await learner.append({ kind: 'settingChanged', name: 'minutesPerDay', value: 10 });
      await reviewAndRead(learner, course);
      await learner.append(...buildFinishedQuiz('quiz-latency', 4));
    },
    readyText: 'Done for today',
  },
  {
    name: 'today-after-failed-check',
    path: '',
    study: async (learner, { module, bank }) => {
      for (const id of module.module.sections.slice(4)) await learner.read(module, id);
      await learner.takeCheck(bank, {
        items: dedupeTwins(bank.items).slice(0, 10),
        answered: 10,
        missed: [1, 3, 5, 8],
      });
    },
    readyText: /Not passed|didn’t pass/,
  },
  {
    name: 'today-after-pause',
    path: '',
    study: noExtraStudy,
    act: async (page) => {
      await page.clock.setFixedTime(new Date('2026-04-07T09:30:00+02:00'));
      await page.reload();
    },
    readyText: 'Just five cards',
  },
  { name: 'step', path: slowOrDeadPath, readyText: 'Show answer' },
  { name: 'step-missed', path: slowOrDeadPath, act: openStepOfKind('choose', false), readyText: 'Not quite.' },
  { name: 'step-point', path: firstSectionPath, act: openStepOfKind('point'), readyText: 'in the diagram.' },
  { name: 'step-answered', path: firstSectionPath, act: openStepOfKind('point', true), readyText: 'Correct.' },
  { name: 'step-dial', path: slowOrDeadPath, act: openStepOfKind('dial'), readyText: /^Submit$/ },
  { name: 'step-dial-missed', path: committedPath, act: openStepOfKind('dial', false), readyText: 'Not quite.' },
  { name: 'step-table', path: committedPath, act: openStepOfKind('point'), readyText: 'in the diagram.' },
  { name: 'step-table-missed', path: committedPath, act: openStepOfKind('point', false), readyText: 'Not quite.' },
  { name: 'step-own-words', path: slowOrDeadPath, act: openStepOfKind('own-words'), readyText: 'In your own words' },
  { name: 'step-move', path: electionPath, act: openStepOfKind('move'), readyText: /Up to \d+ moves?/ },
  { name: 'step-move-missed', path: electionPath, act: openStepOfKind('move', false), readyText: /^Not quite/ },
  { name: 'step-linked', path: `${slowOrDeadPath}#two-in-one-role`, readyText: 'split brain' },
  { name: 'step-summary', path: `${committedPath}summary/`, readyText: 'Open the section' },
  { name: 'step-extra', path: 'learn/5.2/paxos-in-two-phases/#extra-steps', readyText: 'Show answer' },
  { name: 'one-page', path: `${slowOrDeadPath}#one-page`, readyText: 'At work' },
  { name: 'reader-guess', path: articlePath, readyText: 'Show answer' },
  {
    name: 'reader-guessed',
    path: articlePath,
    act: (page) => clickButton(page, 'Not yet, because the card may still be charged'),
    readyText: /^Why not the other/,
  },
  { name: 'reader-frames', path: 'learn/5.3/splitting-the-data/#range-or-hash', readyText: 'hash' },
  { name: 'reader-screen', path: `${articlePath}#same-id-again`, readyText: 'What to store after a timeout' },
  { name: 'reader-figure', path: figurePath, readyText: 'your prediction' },
  { name: 'reader-figure-played', path: figurePath, act: revealPrediction, readyText: /^Run B/ },
  {
    name: 'reader-figure-as-text',
    path: figurePath,
    act: async (page) => {
      await revealPrediction(page);
      await page.getByRole('button', { name: 'As text' }).last().click();
    },
    readyText: /^Run B/,
  },
  {
    name: 'reader-figure-proof',
    path: figurePath,
    act: async (page) => {
      await revealPrediction(page);
      await page.getByRole('button', { name: 'Replay' }).last().click();
      await clickButton(page, 'Can the customer be charged twice?');
    },
    readyText: /^No, not in any/,
  },
  {
    name: 'reader-models',
    path: 'learn/5.3/orders-a-reader-may-see/#models-and-promises',
    readyText: 'A map of consistency models',
  },
  {
    name: 'reader-ring',
    path: 'learn/5.3/splitting-the-data/#carts-on-a-ring',
    act: async (page) => {
      await clickButton(page, 'Add D');
      await clickButton(page, 'Ring');
    },
    readyText: 'A key belongs to the next server clockwise.',
  },
  { name: 'reader-dynamo', path: 'learn/5.3/building-dynamo/#ring-and-copies', readyText: 'Where a cart lives' },
  { name: 'records', path: 'learn/records/', readyText: 'PostgreSQL' },
  { name: 'record', path: 'learn/records/cut-leader/', readyText: 'Try it yourself' },
  {
    name: 'reader-incident',
    path: 'learn/5.1/two-versions-at-once/#gitlab-required-column',
    readyText: 'Finish each step first',
  },
  { name: 'reader-table', path: `${articlePath}#errors-and-outcomes`, readyText: 'What an error tells you' },
  { name: 'reader-recall', path: sectionPath, study: readUpTo(5), readyText: 'Flashcard 1 of' },
  {
    name: 'reader-recall-shown',
    path: sectionPath,
    study: readUpTo(5),
    act: (page) => clickButton(page, 'Show answer'),
    readyText: 'Got it',
  },
  { name: 'reader-end', path: sectionPath, study: readUpTo(5), act: answerRecallPrompts, readyText: 'Go deeper' },
  {
    name: 'ending-with-card',
    path: 'learn/5.1/doing-it-twice-safely/',
    act: (page) => clickButton(page, 'Skip section'),
    readyText: 'The catch',
  },
  {
    name: 'ending-with-puzzle',
    path: slowOrDeadPath,
    act: (page) => clickButton(page, 'Skip section'),
    readyText: /^Puzzle: /,
  },
  {
    name: 'reader-end-of-module',
    path: sectionPath,
    study: async (learner, course) => {
      for (const id of course.module.module.sections.slice(4)) {
        if (id !== sectionId) await learner.read(course.module, id);
      }
      await readUpTo(5)(learner, course);
    },
    act: answerRecallPrompts,
    readyText: /Next section/,
  },
];
