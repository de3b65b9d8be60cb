/**
 * Makes a prediction for every figure in the articles, by touch or with the keyboard, and checks the figure's text
 * version.
 */
import type { Locator, Page } from '@playwright/test';
import type { Figure } from '#content/figures/figure.ts';
import { getFigureRuns } from '#content/figures/figure.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { expect, waitForInstall, open, test } from '../e2e/support/app-test.ts';
import { openArticle, articleOptionButtons } from '../e2e/support/article.ts';
import { findAxeViolations } from '../e2e/support/axe.ts';
import { readDeeperSections } from '../e2e/support/course.ts';
import { listCachedFiles } from '../e2e/support/replaceable-site.ts';
import { pressWithKeyboard } from '../e2e/support/keyboard.ts';
import { waitForReadingTime } from '../e2e/support/learner.ts';
import { tagWalkCases } from '../e2e/support/walk.ts';
import { test as sharedTabTest } from '#tests/e2e/support/shared-tab-test.ts';

interface Experiment {
  readonly path: string;
  readonly figure: Figure;
}

const listExperiments = (module: string): readonly Experiment[] =>
  readDeeperSections(module).flatMap((section) =>
    section.steps.flatMap(({ page: { blocks = [] } = {} }) =>
      blocks.flatMap((block) =>
        block.kind === 'figure' ? [{ path: `learn/${module}/${section.id}/#${block.id}`, figure: block }] : [],
      ),
    ),
  );

/** Installs the app and goes offline. It first waits for the deeper sections, because a device downloads them last. */
async function goOffline(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '');
  await waitForInstall(page);
  for (const module of ['5.1', '5.2', '5.3']) {
    await expect.poll(async () => (await listCachedFiles(page)).join()).toContain(`deeper-${module}`);
  }
  await page.context().setOffline(true);
}

/** Presses a button, either by touch or with the keyboard. */
type PressButton = (page: Page, button: Locator) => Promise<void>;
const pressByTouch: PressButton = (_, button) => button.tap();

/**
 * Makes the correct prediction, and checks that each run's text version has the same steps as the run, with the same
 * wording.
 */
async function playExperiment(page: Page, { path, figure }: Experiment, press: PressButton): Promise<void> {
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

const clickReplay = (page: Page, runIndex: number): Promise<void> =>
  page.getByRole('button', { name: 'Replay' }).nth(runIndex).click();

/** The figures alternate between touch and keyboard input. */
const cases = ['5.1', '5.2', '5.3']
  .flatMap(listExperiments)
  .map((experiment, index) => ({ experiment, by: index % 2 === 0 ? 'touch' : 'keyboard' }));
const getKinds = ({ experiment, by: inputMethod }: (typeof cases)[number]) => [
  `${getFigureRuns(experiment.figure).length} runs by ${inputMethod}`,
];

for (const [{ experiment, by: inputMethod }, details] of tagWalkCases(cases, getKinds)) {
  sharedTabTest(`the figure ${experiment.path} works by ${inputMethod} and as text`, details, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await playExperiment(page, experiment, inputMethod === 'touch' ? pressByTouch : pressWithKeyboard);
    expect(await findAxeViolations(page, { resultTypes: ['violations'] })).toEqual([]);
  });
}

test('offline, a question about a large system has a precomputed answer, and the device searches a small system itself', async ({
  page,
}) => {
  await goOffline(page);
  const outbox = listExperiments('5.1').find(({ path }) => path.includes('writing-to-two-systems'));
  if (outbox === undefined) throw new Error('the section on the outbox has no experiment');
  await playExperiment(page, outbox, pressByTouch);
  await clickReplay(page, 1);
  const panel = page.getByRole('group', { name: 'Every order' });
  await expect(panel).toContainText('ahead of time');
  await panel.getByRole('button', { name: /^Can / }).tap();
  await expect(panel.getByText(/^No, not in any of the orders/)).toBeVisible();
  await page.keyboard.press('Escape');
  await clickReplay(page, 0);
  await expect(panel).toContainText('Your device can try all of them.');
  await panel.getByRole('button', { name: /^Can / }).tap();
  await expect(panel.getByText(/^Yes, and the shortest sequence takes \d+ steps\.$/)).toBeVisible();
  expect(await findAxeViolations(page, { resultTypes: ['violations'] })).toEqual([]);
});

test('on a phone, a tall replay’s controls are in view, and the device proves that its rule holds', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const paxos = listExperiments('5.2').find(({ path }) => path.includes('what-flp-forbids'));
  if (paxos === undefined) throw new Error('the section on Paxos has no experiment');
  await playExperiment(page, paxos, pressByTouch);
  await clickReplay(page, 0);
  await expect(page.getByRole('button', { name: 'Next step' })).toBeInViewport({ ratio: 1 });
  const panel = page.getByRole('group', { name: 'Every order' });
  await expect(panel).toContainText('Your device can try all of them.');
  await panel.getByRole('button', { name: 'Can two different values be chosen?' }).tap();
  await expect(panel.getByText(/^No, not in any of the orders/)).toBeVisible();
});
