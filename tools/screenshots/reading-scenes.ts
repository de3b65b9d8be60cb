import { dedupeTwins } from '#study/assessment/twins.ts';
import type { Page } from '@playwright/test';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import type { StepAction } from '#content/lessons/step.ts';
import { waitForSection } from '#tests/e2e/support/learner.ts';
import { firstQuestionOption } from '#tests/e2e/support/first-question.ts';
import { readCoreSection, goToStep } from '#tests/e2e/support/open-step.ts';
import { findAwaitedElement, enterAnswer } from '#tests/e2e/support/steps.ts';
import { buildStepAnswer } from '#tests/support/step-answers.ts';
import { noExtraStudy, stepRunToEnd, clickButton, type ScreenshotScene } from './scene.ts';

const section = 'when-the-network-splits';
const path = `learn/5.1/${section}/`;
/** The learner has read the section up to a saved place. The recall prompts are at 5. */
const at =
  (step: number): NonNullable<ScreenshotScene['study']> =>
  async (learner, { module }) =>
    learner.read(module, section, step);

const text = 'learn/5.1/the-silence-has-three-meanings/';
const figure = `${text}#lost-request-or-lost-answer`;
const firstSection = 'learn/5.1/two-machines-is-enough/';
const slowOrDead = 'learn/5.1/slow-or-dead/';
const committed = 'learn/5.2/what-counts-as-committed/';
const election = 'learn/5.2/raft-elects-a-leader/';

/** Goes to the first step of the open section that has this action, and answers it if `isRight` is given. */
const inStep =
  (kind: StepAction['kind'], isRight?: boolean) =>
  async (page: Page): Promise<void> => {
    const lesson = readCoreSection(new URL(page.url()).pathname.split('/').at(-2) ?? '');
    const index = lesson.steps.findIndex(({ ask }) => ask?.kind === kind);
    const step = lesson.steps[index];
    if (!step?.ask) throw new Error(`The section has no step of the kind ${kind}.`);
    await waitForSection(page);
    await goToStep(page, lesson, index);
    await findAwaitedElement(page, step)?.waitFor();
    if (isRight !== undefined) await enterAnswer(page, step.ask, buildStepAnswer(step.ask, isRight));
  };

const predict = (page: Page): Promise<void> => page.getByRole('button', { name: 'Show answer' }).last().click();

async function recallAll(page: Page): Promise<void> {
  const end = page.locator('[data-summary] summary', { hasText: 'Go deeper' });
  const show = page.getByRole('button', { name: 'Show answer' });
  for (;;) {
    await end.or(show).first().waitFor();
    if (await end.isVisible()) return;
    await show.click();
    await page.waitForTimeout(MIN_READING_MS);
    const prompt = await page.getByText(/^From memory/).textContent();
    await clickButton(page, 'Got it');
    await end
      .or(page.getByText(/^From memory/).filter({ hasNotText: prompt ?? '' }))
      .first()
      .waitFor();
  }
}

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
    readyText: 'Start the first lesson',
  },
  { name: 'today', path: '', study: noExtraStudy, readyText: /days of study$/ },
  {
    name: 'today-reviewed',
    path: '',
    study: (learner) => learner.review(),
    readyText: /minutes? left$/,
  },
  {
    name: 'today-done',
    path: '',
    study: async (learner, { module }) => {
      await learner.review();
      await learner.read(module, module.module.sections[4] ?? '');
    },
    readyText: 'Done for today',
  },
  {
    name: 'today-after-failed-check',
    path: '',
    study: async (learner, { module, bank }) => {
      learner.goTo(1);
      for (const id of module.module.sections.slice(4)) await learner.read(module, id);
      await learner.takeCheck(bank, {
        items: dedupeTwins(bank.items).slice(0, 10),
        answered: 10,
        missed: [1, 3, 5, 8],
      });
    },
    readyText: 'Try check 5.1 again',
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
  { name: 'step', path: slowOrDead, readyText: 'Show answer' },
  { name: 'step-missed', path: slowOrDead, act: inStep('choose', false), readyText: 'Not quite.' },
  { name: 'step-point', path: firstSection, act: inStep('point'), readyText: 'in the diagram.' },
  { name: 'step-answered', path: firstSection, act: inStep('point', true), readyText: 'Correct.' },
  { name: 'step-dial', path: slowOrDead, act: inStep('dial'), readyText: /^Submit$/ },
  { name: 'step-dial-missed', path: committed, act: inStep('dial', false), readyText: 'Not quite.' },
  { name: 'step-table', path: committed, act: inStep('point'), readyText: 'in the diagram.' },
  { name: 'step-table-missed', path: committed, act: inStep('point', false), readyText: 'Not quite.' },
  { name: 'step-own-words', path: slowOrDead, act: inStep('own-words'), readyText: 'In your own words' },
  { name: 'step-move', path: election, act: inStep('move'), readyText: /Up to \d+ moves?/ },
  { name: 'step-move-missed', path: election, act: inStep('move', false), readyText: /^Not quite/ },
  { name: 'step-linked', path: `${slowOrDead}#two-in-one-role`, readyText: 'split brain' },
  { name: 'step-summary', path: `${committed}summary/`, readyText: 'Open the lesson' },
  { name: 'step-extra', path: 'learn/5.2/paxos-in-two-phases/#extra-steps', readyText: 'Show answer' },
  { name: 'one-page', path: `${slowOrDead}#one-page`, readyText: 'At work' },
  { name: 'reader-guess', path: text, readyText: 'Show answer' },
  {
    name: 'reader-guessed',
    path: text,
    act: (page) => clickButton(page, 'Not yet, because the card may still be charged'),
    readyText: /^Why not the other/,
  },
  { name: 'reader-frames', path: 'learn/5.3/splitting-the-data/#range-or-hash', readyText: 'hash' },
  { name: 'reader-screen', path: `${text}#same-id-again`, readyText: 'What to store after a timeout' },
  { name: 'reader-figure', path: figure, readyText: 'your prediction' },
  { name: 'reader-figure-played', path: figure, act: predict, readyText: /^Run B/ },
  {
    name: 'reader-figure-as-text',
    path: figure,
    act: async (page) => {
      await predict(page);
      await page.getByRole('button', { name: 'As text' }).last().click();
    },
    readyText: /^Run B/,
  },
  {
    name: 'reader-figure-proof',
    path: figure,
    act: async (page) => {
      await predict(page);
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
  { name: 'reader-table', path: `${text}#errors-and-outcomes`, readyText: 'What an error tells you' },
  { name: 'reader-recall', path, study: at(5), readyText: 'From memory' },
  {
    name: 'reader-recall-shown',
    path,
    study: at(5),
    act: (page) => clickButton(page, 'Show answer'),
    readyText: 'Got it',
  },
  { name: 'reader-end', path, study: at(5), act: recallAll, readyText: 'Go deeper' },
  {
    name: 'ending-with-card',
    path: 'learn/5.1/doing-it-twice-safely/',
    act: (page) => clickButton(page, 'Skip section'),
    readyText: 'The catch',
  },
  {
    name: 'ending-with-puzzle',
    path: slowOrDead,
    act: (page) => clickButton(page, 'Skip section'),
    readyText: /^Puzzle: /,
  },
  {
    name: 'reader-end-of-module',
    path,
    study: async (learner, course) => {
      for (const id of course.module.module.sections.slice(4)) {
        if (id !== section) await learner.read(course.module, id);
      }
      await at(5)(learner, course);
    },
    act: recallAll,
    readyText: /^(Take|Try) check 5.1/,
  },
];
