/**
 * Checks how an engine lays out the pictures of steps and the boards of claims. A submission takes one of each kind, and
 * the walk of a release takes all, and leaves a screenshot of each in its output folder.
 */
import { writeFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import { hasStepVerdict } from '#content/lessons/step-answers.ts';
import { findStepLayoutIssuesInPage } from '../../e2e/support/steps.ts';
import { pickCoveringSample } from '../../e2e/support/walk.ts';
import type { EngineDevice } from '../device.ts';
import { test } from '../engine-test.ts';
import type { ScreenDriver } from '../screen-driver.ts';
import { type ClaimCase, listClaimCases, moduleIds, type StepCase, listStepCases } from './cases.ts';
import { findMisplacedClaims, findMisplacedTargets, findUnstruckCells } from './layout-issues.ts';

type Photograph = (name: string) => Promise<void>;

const noPhotograph: Photograph = () => Promise.resolve();
const photographOf =
  ({ screenshot }: EngineDevice): Photograph =>
  async (name) =>
    writeFile(test.info().outputPath(`${name}.png`), await screenshot());

/** Presses one of these buttons until the page has what the selector finds, and then lets it come to rest. */
async function reach(screen: ScreenDriver, selector: string, buttons: readonly string[] = []): Promise<void> {
  const attempt = `(async () => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const isThere = () => document.querySelector(${JSON.stringify(selector)}) !== null;
    const isNamed = (button) => ${JSON.stringify(buttons)}.includes(button.getAttribute('aria-label') ?? button.textContent);
    if (!isThere()) [...document.querySelectorAll('button')].find(isNamed)?.click();
    await frame();
    if (!isThere()) return false;
    for (const animation of document.getAnimations())
      if (animation.effect.getTiming().iterations !== Infinity) animation.finish();
    await frame();
    return isThere();
  })()`;
  await expect.poll(() => screen.evaluate<boolean>(attempt), { message: selector, intervals: [50] }).toBe(true);
}

const flawsFrom = <Given>(screen: ScreenDriver, find: (given: Given) => readonly string[], given?: Given) =>
  screen.evaluate<readonly string[]>(`(${find.toString()})(${JSON.stringify(given)})`);

async function checkStep(screen: ScreenDriver, url: string, each: StepCase, photograph: Photograph): Promise<void> {
  const { name, path, step, parts } = each;
  const loadsPicture = step.ask?.kind === 'move' || step.ask?.kind === 'predict';
  const look = async (state: string): Promise<void> => {
    if (!step.page) await screen.evaluate('scrollTo(0, 0)');
    // The tests in Chromium see to it that a step fits the height of a phone.
    const flaws = (await flawsFrom(screen, findStepLayoutIssuesInPage)).filter((flaw) => !flaw.endsWith('too tall'));
    expect.soft([...flaws, ...(await flawsFrom(screen, findUnstruckCells))], `${name}, ${state}`).toEqual([]);
    await photograph(`${name}--${state}`);
  };
  await screen.open(`${url}${path}`);
  await reach(screen, `[id="${step.id}"]`);
  if (hasStepVerdict(step) && !step.isGuess) await reach(screen, '[data-step][data-state]', ['Show answer']);
  if (loadsPicture) await reach(screen, '[data-step] :is([data-board], svg[role=img])');
  await look('told');
  if (parts.length === 0) return;
  await reach(screen, '[data-step]:not([data-state]) [data-scene] button', ['Ask me again']);
  await look('asked');
  expect.soft(await flawsFrom(screen, findMisplacedTargets, parts), name).toEqual([]);
}

async function checkClaim(screen: ScreenDriver, url: string, each: ClaimCase, photograph: Photograph): Promise<void> {
  // The rounds of a puzzle share their page.
  const address = `${url}${each.path}`;
  if ((await screen.evaluate('location.href')) !== address) await screen.open(address);
  await reach(screen, '[data-goal] ~ [data-table]');
  await reach(screen, 'dialog[open]', ['Story']);
  await reach(screen, 'main:not(:has(dialog[open]))', [each.round]);
  await expect
    .poll(() => screen.evaluate<string>(OPEN_ROUND), { intervals: [50] })
    .toMatch(new RegExp(`^${each.round}\\b`));
  await reach(screen, '[data-target], [data-option]', ['Start', 'Impossible', 'Go to the question']);
  await photograph(each.name);
  expect.soft(await flawsFrom(screen, findMisplacedClaims), each.name).toEqual([]);
  await reach(screen, '[data-moves]', ['Keep trying']);
}

const OPEN_ROUND = `document.querySelector('main header small')?.textContent ?? ''`;

test(
  'one picture of each kind is drawn right, with its targets',
  { tag: '@submission' },
  async ({ site, newDevice }) => {
    const { screen } = await newDevice();
    const claims = (await Promise.all(moduleIds.map(listClaimCases))).flat();
    for (const step of pickCoveringSample(moduleIds.flatMap(listStepCases), ({ kinds }) => kinds)) {
      await checkStep(screen, site.url, step, noPhotograph);
    }
    for (const claim of pickCoveringSample(claims, ({ kinds }) => kinds)) {
      await checkClaim(screen, site.url, claim, noPhotograph);
    }
  },
);

for (const module of moduleIds) {
  test(`every step of ${module} is drawn right, with its targets`, { tag: '@walk' }, async ({ site, newDevice }) => {
    test.slow();
    const device = await newDevice();
    for (const step of listStepCases(module)) await checkStep(device.screen, site.url, step, photographOf(device));
  });

  test(`every claim of ${module} has its targets in place`, { tag: '@walk' }, async ({ site, newDevice }) => {
    test.slow();
    const device = await newDevice();
    for (const claim of await listClaimCases(module))
      await checkClaim(device.screen, site.url, claim, photographOf(device));
  });
}
