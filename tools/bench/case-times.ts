/** Times the taps of a case. */
import type { Page } from '@playwright/test';
import { caseStep, questionRadio, readOpenCase, sentenceRadio, submitCase } from '#tests/e2e/support/case-taker.ts';
import { openApp } from '#tests/support/browser.ts';
import { timeButtonTap, timeTap } from './time-tap.ts';

/** Each time is in ms, from the tap until its effect is painted. */
export interface CaseTimes {
  readonly start: number;
  /** Includes loading the cases and their code, and reading the log. */
  readonly open: number;
  readonly pick: number;
  readonly verdict: number;
  readonly fixes: number;
  /** Until the last step has its main button, which has to wait for the day's plan. */
  readonly fix: number;
}

/** Answers the next case correctly. A sound design has no fixes to time, so it goes on until one has a flaw. */
export async function timeCase(page: Page, url: string): Promise<CaseTimes> {
  await openApp(page, `${url}questions/cases/`);
  const start = await timeButtonTap(page, ['Start', 'Try it anyway'], '[data-case=read]');
  const item = await readOpenCase(page);
  if (!item.flaw) {
    await submitCase(page, { item, isCorrect: true });
    await caseStep(page, 'verdict').waitFor();
    await page.locator('a[data-primary]').waitFor();
    return timeCase(page, url);
  }
  await openApp(page, `${url}questions/`);
  const open = await timeTap(page.locator('main a[href$="cases/#start"]'), '[data-case=read]');
  const pick = await timeTap(sentenceRadio(page, item.flaw.sentence), '[data-case=pick]');
  await questionRadio(page, item).click();
  await page.getByRole('button', { name: 'Continue' }).click();
  const verdict = await timeButtonTap(page, ['Submit'], '[data-case=verdict]');
  const fixes = await timeButtonTap(page, ['Choose a fix'], '[data-case=fix]');
  const fix = await timeTap(page.locator('[data-option] button').first(), 'a[data-primary]');
  return { start, open, pick, verdict, fixes, fix };
}
