/** Plays every figure of the deeper sections, by touch or with the keyboard, and compares its text version. */
import type { Locator, Page } from '@playwright/test';
import type { Figure } from '#content/figure.ts';
import { runsOf } from '#content/figure.ts';
import { plainText } from '#content/markup.ts';
import { expect, installed, open, test } from '../e2e/support/app-test.ts';
import { violationsOn } from '../e2e/support/axe.ts';
import { deeperSections } from '../e2e/support/course.ts';
import { keptFiles } from '../e2e/support/replaceable-site.ts';
import { chooseByArrows, press, tabTo } from '../e2e/support/keyboard.ts';
import { walk } from '../e2e/support/walk.ts';
import { test as lookingTest } from '../e2e/support/looking-test.ts';

interface Experiment {
  readonly path: string;
  readonly figure: Figure;
}

const experimentsOf = (module: string): readonly Experiment[] =>
  deeperSections(module).flatMap((section) =>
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
  await installed(page);
  for (const module of ['5.1', '5.2', '5.3'])
    await expect.poll(async () => (await keptFiles(page)).join()).toContain(`deeper-${module}`);
  await page.context().setOffline(true);
}

/** How a learner operates a figure. */
interface Hand {
  readonly choose: (page: Page, radios: Locator) => Promise<void>;
  readonly press: (page: Page, button: Locator) => Promise<void>;
  readonly toTheEnd: (page: Page, figure: Locator, steps: number) => Promise<void>;
}

const touch: Hand = {
  choose: (_, radios) => radios.first().locator('xpath=ancestor::label').tap(),
  press: (_, button) => button.tap(),
  toTheEnd: async (_, figure, steps) => {
    const step = figure.getByRole('button', { name: 'Next step', exact: true });
    for (let taken = 0; taken <= steps && (await step.getAttribute('aria-disabled')) !== 'true'; taken++)
      await step.tap();
  },
};

const keys: Hand = {
  choose: (page, radios) => chooseByArrows(page, radios, 0),
  press,
  toTheEnd: async (page, figure) => {
    await tabTo(page, figure.getByRole('slider', { name: 'Step' }));
    await page.keyboard.press('End');
  },
};

/** The text version must have the same steps, in the same words. */
async function expectAsText(page: Page, hand: Hand, figure: Locator, texts: readonly string[]): Promise<void> {
  await hand.press(page, figure.getByRole('button', { name: 'As text' }));
  const said = await figure.getByRole('list').first().getByRole('listitem').allTextContents();
  expect(said).toEqual(texts.map((text, index) => `${index + 1}${plainText(text)}`));
}

async function playExperiment(page: Page, { path, figure: { title, ...figure } }: Experiment, hand: Hand) {
  await open(page, path);
  const [first, second] = runsOf({ ...figure, title });
  const shown = page.getByRole('complementary', { name: 'Figure' }).getByRole('figure').first();
  await hand.choose(page, shown.getByRole('radio'));
  await hand.press(page, page.getByRole('button', { name: 'Run it' }));
  await hand.toTheEnd(page, shown, first?.events.length ?? 0);
  await expectAsText(page, hand, shown, first?.events.map(({ text }) => text) ?? []);
  if (second !== undefined) {
    await hand.press(page, page.getByRole('button', { name: 'Play the second run' }));
    await hand.toTheEnd(page, shown, second.events.length);
    await expectAsText(
      page,
      hand,
      shown,
      second.events.map(({ text }) => text),
    );
  }
  await expect(shown.getByText(/^(You were right|Not quite)\.$/)).toBeVisible();
}

/** The figures take turns between the two hands. */
const plays = ['5.1', '5.2', '5.3']
  .flatMap(experimentsOf)
  .map((experiment, index) => ({ experiment, by: index % 2 === 0 ? 'touch' : 'keyboard' }));
const kindsOf = ({ experiment, by }: (typeof plays)[number]) => [`${runsOf(experiment.figure).length} runs by ${by}`];

for (const [{ experiment, by }, details] of walk(plays, kindsOf))
  lookingTest(`the figure ${experiment.path} works by ${by} and as text`, details, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await playExperiment(page, experiment, by === 'touch' ? touch : keys);
    expect(await violationsOn(page, { resultTypes: ['violations'] })).toEqual([]);
  });

test('offline, a large question has its answer ready, and the device finds what can happen in a small one', async ({
  page,
}) => {
  await goOffline(page);
  const outbox = experimentsOf('5.1').find(({ path }) => path.includes('writing-to-two-systems'));
  if (outbox === undefined) throw new Error('the section on the outbox has no experiment');
  await playExperiment(page, outbox, touch);
  const panel = page.getByRole('group', { name: 'Every order' });
  await expect(panel).toContainText('ahead of time');
  await panel.getByRole('button', { name: /^Can / }).tap();
  await expect(panel.getByText(/^No, not in any of the orders/)).toBeVisible();
  await page.getByRole('button', { name: 'Watch the first run again' }).tap();
  await expect(panel).toContainText('Your device can try all of them.');
  await panel.getByRole('button', { name: /^Can / }).tap();
  await expect(panel.getByText(/^Yes, and the shortest sequence takes \d+ steps\.$/)).toBeVisible();
  expect(await violationsOn(page, { resultTypes: ['violations'] })).toEqual([]);
});

test('on a phone, the controls of a tall figure stay above the bar, and the device proves its rule', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const paxos = experimentsOf('5.2').find(({ path }) => path.includes('what-flp-forbids'));
  if (paxos === undefined) throw new Error('the section on Paxos has no experiment');
  await open(page, paxos.path);
  const shown = page.getByRole('complementary', { name: 'Figure' }).getByRole('figure').first();
  await touch.choose(page, shown.getByRole('radio'));
  await page.getByRole('button', { name: 'Run it' }).tap();
  const bottomOf = async (locator: Locator) => locator.evaluate((each) => each.getBoundingClientRect().bottom);
  const bar = await page.getByRole('button', { name: 'Continue', exact: true }).boundingBox();
  await expect.poll(() => bottomOf(shown.getByRole('button', { name: 'Next step' }))).toBeLessThan((bar?.y ?? 0) - 10);
  await page.getByRole('button', { name: 'Continue', exact: true }).tap();
  await page.getByRole('button', { name: 'Play the second run' }).tap();
  await page.getByRole('button', { name: 'Continue', exact: true }).tap();
  await page.getByRole('button', { name: 'Watch the first run again' }).tap();
  const panel = page.getByRole('group', { name: 'Every order' });
  await expect(panel).toContainText('Your device can try all of them.');
  await panel.getByRole('button', { name: 'Can two different values be chosen?' }).tap();
  await expect(panel.getByText(/^No, not in any of the orders/)).toBeVisible();
});
