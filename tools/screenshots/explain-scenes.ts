import type { Page } from '@playwright/test';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { takeSecondExam } from './quiz-scenes.ts';
import { clickButton, noExtraStudy, type ScreenshotScene } from './scene.ts';

const EXPLAIN_PATH = 'concepts/partial-failure/explain/';

/** The app ignores a tap that follows the last one too closely. */
async function pressSlowly(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name, exact: true }).waitFor();
  await page.waitForTimeout(MIN_READING_MS);
  await clickButton(page, name);
}

async function tickOnePoint(page: Page): Promise<void> {
  await page.getByRole('textbox').fill('We can’t tell whether it went through, so we retry with the same key.');
  await pressSlowly(page, 'Compare my answer');
  await page.getByRole('checkbox').first().check();
}

const missPointsLastWeek: NonNullable<ScreenshotScene['study']> = async (learner) => {
  learner.goTo(7);
  await learner.explain('partial-failure', 1);
  learner.goTo(0);
  const [prompt] = (await learner.services.content.prompts()).filter(({ concept }) => concept === 'partial-failure');
  return `#${prompt?.id.split('/')[1]}`;
};

/** Partial Failure's lesson was finished yesterday, so only its first prompt is left of today's review. */
export const finishCardsBeforePrompt: NonNullable<ScreenshotScene['study']> = async (learner, { module }) => {
  learner.goTo(1);
  await learner.read(module, 'kubernetes-as-an-example');
  learner.goTo(0);
  await learner.reviewCards();
};

export const explainScenes: readonly ScreenshotScene[] = [
  {
    name: 'explain-in-review',
    path: 'review/#explain',
    study: finishCardsBeforePrompt,
    readyText: 'Say your answer',
  },
  {
    name: 'explain-points',
    path: EXPLAIN_PATH,
    study: missPointsLastWeek,
    act: tickOnePoint,
    readyText: 'Which did you cover?',
  },
  {
    name: 'explain-result',
    path: EXPLAIN_PATH,
    study: noExtraStudy,
    act: async (page) => {
      await tickOnePoint(page);
      await pressSlowly(page, 'Done');
    },
    readyText: 'You covered 1 of',
  },
  {
    name: 'you-weakest',
    path: 'you/',
    study: async (learner, course) => void (await takeSecondExam(learner, course)),
    readyText: 'Weak spots',
  },
];
