import { expect } from '@playwright/test';
import { hasStepVerdict } from '#content/lessons/step-answers.ts';
import { findStepLayoutIssuesInPage } from '../../e2e/support/steps.ts';
import type { ScreenDriver } from '../screen-driver.ts';
import { type ClaimCase, type StepCase } from './cases.ts';
import { findMisplacedClaims, findMisplacedTargets, findUnstruckCells } from './layout-issues.ts';

export type SaveScreenshot = (name: string) => Promise<void>;

/**
 * Presses one of `buttonNames` until an element matches `selector`, and then finishes any animations so that the layout
 * is stable.
 */
async function pressUntilPresent(
  screen: ScreenDriver,
  selector: string,
  buttonNames: readonly string[] = [],
): Promise<void> {
  const attemptScript = `(async () => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const isThere = () => document.querySelector(${JSON.stringify(selector)}) !== null;
    const isNamed = (button) => ${JSON.stringify(buttonNames)}.includes(button.getAttribute('aria-label') ?? button.textContent.replace(/ optional$/, ''));
    if (!isThere()) [...document.querySelectorAll('button')].find(isNamed)?.click();
    await frame();
    if (!isThere()) return false;
    for (const animation of document.getAnimations())
      if (animation.effect.getTiming().iterations !== Infinity) animation.finish();
    await frame();
    return isThere();
  })()`;
  await expect.poll(() => screen.evaluate<boolean>(attemptScript), { message: selector, intervals: [50] }).toBe(true);
}

const findIssuesInPage = <Argument>(
  screen: ScreenDriver,
  findIssues: (argument: Argument) => readonly string[],
  argument?: Argument,
) => screen.evaluate<readonly string[]>(`(${findIssues.toString()})(${JSON.stringify(argument)})`);

export async function checkStep(
  screen: ScreenDriver,
  url: string,
  stepCase: StepCase,
  saveScreenshot: SaveScreenshot,
): Promise<void> {
  const { name, path, step, parts } = stepCase;
  const loadsPicture = step.ask?.kind === 'move' || step.ask?.kind === 'predict';
  const checkLayout = async (state: string): Promise<void> => {
    if (!step.page) await screen.evaluate('scrollTo(0, 0)');
    // Ignore the height, because the Chromium tests already check that a step fits on a phone.
    const issues = (await findIssuesInPage(screen, findStepLayoutIssuesInPage)).filter(
      (issue) => !issue.endsWith('too tall'),
    );
    expect.soft([...issues, ...(await findIssuesInPage(screen, findUnstruckCells))], `${name}, ${state}`).toEqual([]);
    await saveScreenshot(`${name}--${state}`);
  };
  await screen.open(`${url}${path}`);
  await pressUntilPresent(screen, `[id="${step.id}"]`);
  if (hasStepVerdict(step) && !step.isGuess) {
    await pressUntilPresent(screen, '[data-step][data-state]', ['Show answer']);
  }
  if (loadsPicture) await pressUntilPresent(screen, '[data-step] :is([data-board], svg[role=img])');
  await checkLayout('told');
  if (parts.length === 0) return;
  await pressUntilPresent(screen, '[data-step]:not([data-state]) [data-scene] button', ['Ask me again']);
  await checkLayout('asked');
  expect.soft(await findIssuesInPage(screen, findMisplacedTargets, parts), name).toEqual([]);
}

export async function checkClaim(
  screen: ScreenDriver,
  url: string,
  claimCase: ClaimCase,
  saveScreenshot: SaveScreenshot,
): Promise<void> {
  // All of a puzzle's rounds are on the same page, so it may already be open.
  const puzzleUrl = `${url}${claimCase.path}`;
  if ((await screen.evaluate('location.href')) !== puzzleUrl) await screen.open(puzzleUrl);
  await pressUntilPresent(screen, '[data-goal] ~ [data-board]');
  await pressUntilPresent(screen, 'dialog[open]', ['Story']);
  await pressUntilPresent(screen, 'main:not(:has(dialog[open]))', [claimCase.roundLabel]);
  await expect
    .poll(() => screen.evaluate<string>(CURRENT_ROUND_EXPRESSION), { intervals: [50] })
    .toMatch(new RegExp(`^${claimCase.roundLabel}\\b`));
  await pressUntilPresent(screen, '[data-target], [data-option]', ['Start', 'Impossible', 'Go to the question']);
  await saveScreenshot(claimCase.name);
  expect.soft(await findIssuesInPage(screen, findMisplacedClaims), claimCase.name).toEqual([]);
  await pressUntilPresent(screen, '[data-moves]', ['Keep trying']);
}

const CURRENT_ROUND_EXPRESSION = `document.querySelector('main header small')?.textContent ?? ''`;
