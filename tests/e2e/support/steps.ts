/** Works through the steps of a section, and says what is wrong with how a step looks. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { StepDriver } from '#authoring/action-authoring.ts';
import { getActionAuthoring } from '#authoring/actions.ts';
import { getActionRules } from '#content/actions/actions.ts';
import { hasStepVerdict } from '#content/lessons/step-answers.ts';
import type { StepAction, Step } from '#content/lessons/step.ts';
import { buildStepAnswer } from '#tests/support/step-answers.ts';

export const stepVerdict = (page: Page) => page.locator('[data-verdict]');

/** The part of an open step that its action tells the tests to wait for, if there is one. */
export function findAwaitedElement(page: Page, { ask }: Step): Locator | undefined {
  const selector = ask && getActionAuthoring(ask).readySelector;
  return selector === undefined ? undefined : page.locator(selector);
}

/** Waits until a step has everything that it loads. */
export async function waitForStepReady(page: Page, step: Step): Promise<void> {
  await expect(page.locator(`[id="${step.id}"]`)).toBeAttached();
  const awaited = findAwaitedElement(page, step);
  if (awaited) await expect(awaited).toBeVisible();
}

/** Answers the open step. After a miss, the question may still be open. */
export async function answerStep(page: Page, step: Step, isRight: boolean): Promise<void> {
  if (step.ask) await enterAnswer(page, step.ask, buildStepAnswer(step.ask, isRight));
  if (hasStepVerdict(step)) await expect(stepVerdict(page)).toHaveAttribute('data-verdict', String(isRight));
}

export const enterAnswer = (page: Page, ask: StepAction, answer: unknown): Promise<void> =>
  getActionAuthoring(ask).enter(readerOf(page), ask, answer);

/** Does what a reader has to do after a miss, before giving another answer. */
export async function retryStep(page: Page, ask: StepAction): Promise<void> {
  if (getActionRules(ask).marking?.hasOneTry?.(ask)) await page.getByRole('button', { name: 'Ask me again' }).click();
  else await getActionAuthoring(ask).retry?.(readerOf(page), ask);
}

const readerOf = (page: Page): StepDriver => ({
  // A term in the text is a button too, and may have the name of a target.
  press: (name) =>
    page
      .getByRole('button', { name, exact: true })
      .and(page.locator(':not([data-verdict] *, [aria-expanded])'))
      .click(),
  pressInGroup: (name, index) =>
    page.getByRole('group', { name, exact: true }).locator('button:not([data-verdict] *)').nth(index).click(),
  type: (name, text) => page.getByRole('textbox', { name, exact: true }).fill(text),
  mark: async (which, isMarked) => {
    const button =
      typeof which === 'string'
        ? page.getByRole('button', { name: which, exact: true })
        : page.locator('[data-option] > :is(label, button)').nth(which);
    // Older releases have toggle buttons instead of checkboxes.
    const wasMarked = await button.evaluate((each) => each.matches('[aria-pressed=true], :has(:checked)'));
    if (wasMarked !== isMarked) await button.click();
  },
  turn: (position) => page.getByRole('radiogroup').getByRole('radio').nth(position).check(),
  move: (sentence) =>
    page
      .locator('[data-moves] button:not([aria-disabled])')
      .filter({ hasText: sentence })
      .first()
      .dispatchEvent('click'),
});

export const findStepLayoutIssues = (page: Page): Promise<string[]> => page.evaluate(findStepLayoutIssuesInPage);

/** What scrolls, what overlaps, and what leaves the picture. It runs in the page. */
export function findStepLayoutIssuesInPage(): string[] {
  const flaws: string[] = [];
  const { scrollHeight, scrollWidth } = document.documentElement;
  if (scrollHeight > innerHeight) flaws.push(`it is ${scrollHeight - innerHeight} px too tall`);
  if (scrollWidth > innerWidth) flaws.push(`it is ${scrollWidth - innerWidth} px too wide`);
  const frame = document.querySelector('[data-scene]')?.getBoundingClientRect();
  // In Firefox, the client rectangle of a text includes its outline, which has the colour of the background.
  const boxOf = (element: Element): DOMRect => {
    if (!(element instanceof SVGTextElement)) return element.getBoundingClientRect();
    const { x, y, width, height } = element.getBBox();
    const from = new DOMPoint(x, y).matrixTransform(element.getScreenCTM()!);
    const to = new DOMPoint(x + width, y + height).matrixTransform(element.getScreenCTM()!);
    return new DOMRect(from.x, from.y, to.x - from.x, to.y - from.y);
  };
  const boxesOf = (selector: string) =>
    [...document.querySelectorAll(selector)]
      .map((element) => ({ name: element.ariaLabel ?? element.textContent, box: boxOf(element) }))
      .filter(({ box }) => box.width > 0);
  // The box of a text is taller than its letters, and that of a target larger than what it shows.
  for (const [all, slackPx] of [
    [boxesOf('[data-scene] text'), 4],
    [boxesOf('[data-scene] button'), 2],
  ] as const) {
    for (const [index, { name, box }] of all.entries()) {
      if (frame && slackPx === 4) {
        const room = [box.left - frame.left, frame.right - box.right, box.top - frame.top, frame.bottom - box.bottom];
        if (Math.min(...room) < 1) flaws.push(`“${name}” leaves the picture`);
      }
      for (const other of all.slice(index + 1)) {
        const across = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
        const down = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
        if (across > 1 && down > slackPx) flaws.push(`“${name}” overlaps “${other.name}”`);
      }
    }
  }
  for (const cell of document.querySelectorAll('[data-scene] :is(th, td) > span:not([data-look], .hidden-text)')) {
    const words = document.createRange();
    if (cell.firstChild) words.selectNode(cell.firstChild);
    if (words.getBoundingClientRect().width > cell.parentElement!.clientWidth) {
      flaws.push(`“${cell.textContent}” is wider than its cell`);
    }
  }
  for (const holder of document.querySelectorAll('[data-scene] :is(th, td, tr span):not(.hidden-text)')) {
    for (const text of holder.childNodes) {
      for (const { 0: word, index } of (text.nodeValue ?? '').matchAll(/[\p{L}\p{N}]+/gu)) {
        const letters = document.createRange();
        letters.setStart(text, index);
        letters.setEnd(text, index + word.length);
        const lines = [...letters.getClientRects()].filter(({ width }) => width > 0);
        if (lines.length > 1) flaws.push(`“${word}” is broken`);
      }
    }
  }
  for (const words of document.querySelectorAll<HTMLElement>('[data-step] [role=radiogroup] label > span')) {
    if (words.offsetWidth > words.parentElement!.offsetWidth) {
      flaws.push(`“${words.textContent}” is wider than its button`);
    }
  }
  for (const { name, box } of boxesOf('[data-scene] button')) {
    if (Math.min(box.width, box.height) < 43.5 && innerWidth >= 360) flaws.push(`“${name}” is too small for a finger`);
  }
  return flaws;
}
