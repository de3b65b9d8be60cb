/** Predicts every figure in the articles, by touch or with the keyboard, and compares its text version. */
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
import { test as lookingTest } from '#tests/e2e/support/shared-tab-test.ts';

interface Experiment {
  readonly path: string;
  readonly figure: Figure;
}

const experimentsOf = (module: string): readonly Experiment[] =>
  readDeeperSections(module).flatMap((section) =>
    section.steps.flatMap(({ page: { blocks = [] } = {} }) =>
      blocks.flatMap((block) =>
        block.kind === 'figure' ? [{ path: `learn/${module}/${section.id}/#${block.id}`, figure: block }] : [],
      ),
    ),
  );

/** A device downloads the deeper sections last. */
async function goOffline(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '');
  await waitForInstall(page);
  for (const module of ['5.1', '5.2', '5.3']) {
    await expect.poll(async () => (await listCachedFiles(page)).join()).toContain(`deeper-${module}`);
  }
  await page.context().setOffline(true);
}

/** How a learner presses a button. */
type Hand = (page: Page, button: Locator) => Promise<void>;
const touch: Hand = (_, button) => button.tap();

/** The text version of each run must have the same steps, in the same words. */
async function playExperiment(page: Page, { path, figure }: Experiment, hand: Hand): Promise<void> {
  await openArticle(page, path);
  const { options, answer } = figure.prediction;
  await hand(page, articleOptionButtons(page, figure.id).nth(options.findIndex(({ id }) => id === answer)));
  await expect(page.locator('[data-verdict]:focus')).toContainText('Correct.');
  await waitForReadingTime(page);
  for (const [index, { events }] of getFigureRuns(figure).entries()) {
    const shown = page.locator(`#${figure.id} figure`).nth(index);
    await hand(page, shown.getByRole('button', { name: 'As text' }));
    await expect(shown.getByRole('listitem')).toHaveText(
      events.map(({ text }, at) => `${at + 1}${markupToPlainText(text)}`),
    );
  }
}

const replay = (page: Page, run: number): Promise<void> =>
  page.getByRole('button', { name: 'Replay' }).nth(run).click();

/** The figures take turns between the two hands. */
const plays = ['5.1', '5.2', '5.3']
  .flatMap(experimentsOf)
  .map((experiment, index) => ({ experiment, by: index % 2 === 0 ? 'touch' : 'keyboard' }));
const kindsOf = ({ experiment, by }: (typeof plays)[number]) => [
  `${getFigureRuns(experiment.figure).length} runs by ${by}`,
];

for (const [{ experiment, by }, details] of tagWalkCases(plays, kindsOf)) {
  lookingTest(`the figure ${experiment.path} works by ${by} and as text`, details, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await playExperiment(page, experiment, by === 'touch' ? touch : pressWithKeyboard);
    expect(await findAxeViolations(page, { resultTypes: ['violations'] })).toEqual([]);
  });
}

test('offline, a large question has its answer ready, and the device finds what can happen in a small one', async ({
  page,
}) => {
  await goOffline(page);
  const outbox = experimentsOf('5.1').find(({ path }) => path.includes('writing-to-two-systems'));
  if (outbox === undefined) throw new Error('the section on the outbox has no experiment');
  await playExperiment(page, outbox, touch);
  await replay(page, 1);
  const panel = page.getByRole('group', { name: 'Every order' });
  await expect(panel).toContainText('ahead of time');
  await panel.getByRole('button', { name: /^Can / }).tap();
  await expect(panel.getByText(/^No, not in any of the orders/)).toBeVisible();
  await page.keyboard.press('Escape');
  await replay(page, 0);
  await expect(panel).toContainText('Your device can try all of them.');
  await panel.getByRole('button', { name: /^Can / }).tap();
  await expect(panel.getByText(/^Yes, and the shortest sequence takes \d+ steps\.$/)).toBeVisible();
  expect(await findAxeViolations(page, { resultTypes: ['violations'] })).toEqual([]);
});

test('on a phone, the controls of a tall replay are in view, and the device proves its rule', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const paxos = experimentsOf('5.2').find(({ path }) => path.includes('what-flp-forbids'));
  if (paxos === undefined) throw new Error('the section on Paxos has no experiment');
  await playExperiment(page, paxos, touch);
  await replay(page, 0);
  await expect(page.getByRole('button', { name: 'Next step' })).toBeInViewport({ ratio: 1 });
  const panel = page.getByRole('group', { name: 'Every order' });
  await expect(panel).toContainText('Your device can try all of them.');
  await panel.getByRole('button', { name: 'Can two different values be chosen?' }).tap();
  await expect(panel.getByText(/^No, not in any of the orders/)).toBeVisible();
});
