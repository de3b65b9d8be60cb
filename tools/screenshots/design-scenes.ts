import type { Page } from '@playwright/test';
import { clickButton, type ScreenshotScene } from './scene.ts';

const retryPath = 'design/retry/';
const runPath = 'design/retry/run/?question=doneTwice#work=own&retries=3&key=none&v=1';

const showAnswers = (page: Page): Promise<void> => clickButton(page, 'Show the answers');

/**
 * Steps through a finding (a simulated run in which something goes wrong) until its last step offers the alternatives.
 */
export async function stepThroughFinding(page: Page): Promise<void> {
  const mainButton = page.getByRole('button', { name: /^(Next|Compare)$/ });
  while ((await mainButton.textContent()) === 'Next') await mainButton.click();
}

const clickAtEndOfFinding =
  (name: string): NonNullable<ScreenshotScene['act']> =>
  async (page) => {
    await stepThroughFinding(page);
    await clickButton(page, name);
  };

/** Scenes of the design models, a configuration with its answers, and a finding on the timeline. */
export const designScenes: readonly ScreenshotScene[] = [
  { name: 'design-guess', path: retryPath, readyText: /^Guess first if you like/ },
  { name: 'design-answers', path: 'design/postgresql/', act: showAnswers, readyText: /isks outside the model$/ },
  { name: 'design-alternative', path: 'design/redis/#v=1', readyText: 'Before you change this' },
  {
    name: 'design-changed',
    path: retryPath,
    act: async (page) => {
      await showAnswers(page);
      await clickButton(page, 'Test this configuration');
    },
    readyText: 'Undo the change',
  },
  {
    name: 'design-refused',
    path: 'design/lock/',
    act: async (page) => {
      await page.getByLabel('The lock is kept in').selectOption('redlock');
      await page.getByLabel('Fencing token').selectOption('checked');
    },
    readyText: 'These settings can’t be tested.',
  },
  { name: 'design-damaged-link', path: `${retryPath}#work=own&retr`, readyText: 'This link can’t be opened.' },
  { name: 'design-share', path: retryPath, act: (page) => clickButton(page, 'Share'), readyText: 'Copy link' },
  { name: 'design-run', path: runPath, act: stepThroughFinding, readyText: 'Compare' },
  {
    name: 'design-zones',
    path: 'design/etcd/run/?question=lostWrite&with=zone#members=7&zones=3%2B2%2B2&v=1',
    act: (page) => clickButton(page, 'Next'),
    readyText: 'Zone 3',
  },
  {
    name: 'design-partition',
    path: 'design/kafka/run/?question=lostWrite&with=cut#replicas=3&acks=1&v=1',
    act: stepThroughFinding,
    readyText: 'Compare',
  },
  {
    name: 'design-compare',
    path: runPath,
    act: clickAtEndOfFinding('Compare'),
    readyText: /^An idempotency key, saved/,
  },
];
