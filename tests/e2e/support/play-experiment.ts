import type { Locator, Page } from '@playwright/test';
import type { Figure } from '#content/figures/figure.ts';
import { getFigureRuns } from '#content/figures/figure.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { expect } from './app-test.ts';
import { openArticle, articleOptionButtons } from './article.ts';
import { readDeeperSections } from './course.ts';
import { waitForReadingTime } from './learner.ts';

interface Experiment {
  readonly path: string;
  readonly figure: Figure;
}

export const listExperiments = (module: string): readonly Experiment[] =>
  readDeeperSections(module).flatMap((section) =>
    section.steps.flatMap(({ page: { blocks = [] } = {} }) =>
      blocks.flatMap((block) =>
        block.kind === 'figure' ? [{ path: `learn/${module}/${section.id}/#${block.id}`, figure: block }] : [],
      ),
    ),
  );

/** Presses a button, either by touch or with the keyboard. */
type PressButton = (page: Page, button: Locator) => Promise<void>;
export const pressByTouch: PressButton = (_, button) => button.tap();

/**
 * Makes the correct prediction, and checks that each run's text version has the same steps as the run, with the same
 * wording.
 */
export async function playExperiment(page: Page, { path, figure }: Experiment, press: PressButton): Promise<void> {
  await openArticle(page, path);
  const { options, answer } = figure.prediction;
  await press(page, articleOptionButtons(page, figure.id).nth(options.findIndex(({ id }) => id === answer)));
  await expect(page.locator('[data-verdict]:focus')).toContainText('Correct.');
  await waitForReadingTime(page);
  for (const [index, { events }] of getFigureRuns(figure).entries()) {
    const runFigure = page.locator(`#${figure.id} figure`).nth(index);
    await press(page, runFigure.getByRole('button', { name: 'As text' }));
    await expect(runFigure.getByRole('listitem')).toHaveText(
      events.map(({ text }, eventIndex) => `${eventIndex + 1}${markupToPlainText(text)}`),
    );
  }
}
