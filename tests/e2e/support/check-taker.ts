/** Takes a check. It knows the right answers, and can also give a wrong one on purpose. */
import { expect, type Page } from '@playwright/test';
import { markResponse } from '#study/assessment/mark.ts';
import type { AnswerForms } from '#study/assessment/response.ts';
import type { Item } from '#content/questions/item.ts';
import { buildDrillMetadata, parseDrillId } from '#study/assessment/drill-metadata.ts';
import { buildDrillFromHead } from '#study/drills/build-drill.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { readCheckBank } from './course.ts';
import { expectFocusOn } from './announcements.ts';
import { readStoredRows } from './database.ts';

type Sureness = 'Guess' | 'Think so' | 'Sure';

/** Enters the right answer or a wrong one, in whatever form the item expects it. */
export async function enterResponse(page: Page, item: Item, isRight: boolean): Promise<void> {
  const { chosen = [], order, matches, filled, value }: Partial<AnswerForms> = buildItemResponse(item, isRight);
  for (const id of [chosen].flat()) await page.locator(`main :is(input, button)[value="${id}"]`).click();
  if (order) await putInOrder(page, order);
  if (value !== undefined) await page.getByRole('textbox').fill(String(value));
  for (const [left, right] of Object.entries(matches ?? {})) {
    await page.locator(`main button[name="left"][value="${left}"]`).click();
    await page.locator(`main button[name="right"][value="${right}"]`).click();
  }
  const inLists = Object.values(filled ?? {});
  for (const [index, id] of inLists.entries()) await page.locator('main select').nth(index).selectOption(id);
}

/** Moves each step up to its place, starting with the first. */
async function putInOrder(page: Page, steps: readonly string[]): Promise<void> {
  const rows = page
    .locator('main ol')
    .filter({ has: page.locator('[data-move]') })
    .locator('> li');
  const placeOf = async (step: string) => {
    const buttons = await rows.locator('[data-move^="up "]').all();
    const names = await Promise.all(buttons.map((button) => button.getAttribute('data-move')));
    return names.indexOf(`up ${step}`);
  };
  for (const [target, step] of steps.entries()) {
    for (let now = await placeOf(step); now > target; now--) {
      await page.locator(`[data-move="up ${step}"]`).click();
      await expect(rows.nth(now - 1).locator(`[data-move="up ${step}"]`)).toHaveCount(1);
    }
  }
}

/** The items of the open check that are not answered yet, in order, according to the log. */
export async function readRemainingItems(page: Page, module: string): Promise<readonly Item[]> {
  const attempts = (await readStoredRows(page, 'check')).filter((row) => row.module === module && row.result === null);
  const { items, drills } = readCheckBank(module);
  return attempts
    .sort((one, other) => other.startedAt - one.startedAt)
    .slice(0, 1)
    .flatMap((attempt) => attempt.items.slice(attempt.answers.length))
    .flatMap((id) => {
      const drill = parseDrillId(id, drills);
      return drill
        ? [buildDrillFromHead(buildDrillMetadata(drill.family, drill.level, drill.seed))]
        : items.filter((item) => item.id === id);
    });
}

/** The item that is open now, according to the log. */
export async function readCurrentItem(page: Page, module: string): Promise<Item> {
  const [item] = await readRemainingItems(page, module);
  if (item === undefined) throw new Error(`no item of ${module} is open`);
  return item;
}

/**
 * Whether the wrong answer to this item scores nothing. Items with an order are left out, because they may start in the
 * wrong order that we want, and then there is no step to move.
 */
export function canBeMissed(item: Item): boolean {
  const wrong = buildItemResponse(item, false);
  return !('order' in wrong) && markResponse(item, wrong).score === 0;
}

/** Answers the open item, and says how sure the learner is. */
export async function answerItem(page: Page, item: Item, isRight: boolean, sureness: Sureness): Promise<void> {
  await enterResponse(page, item, isRight);
  await page
    .getByRole('group', { name: /How sure are you/ })
    .getByRole('button', { name: sureness })
    .click();
  // Older releases say "Right.".
  await expect(page.getByText(isRight ? /^(Correct|Right)\.$/ : 'Not quite.', { exact: true })).toBeVisible();
  await expectFocusOn(page, isRight ? /^(Correct|Right)\./ : /^Not quite\./);
}

/** Takes a check with nine right answers, and returns the item that was answered wrongly while being sure. */
export async function takeCheckMissingOne(page: Page, module: string): Promise<Item> {
  await page.getByRole('button', { name: /^(Start|New attempt)$/ }).click();
  await expect.poll(async () => (await readStoredRows(page, 'check')).some(({ result }) => result === null)).toBe(true);
  let missed: Item | undefined;
  for (let number = 1; number <= 10; number++) {
    const item = await readCurrentItem(page, module);
    const isMiss = missed === undefined && canBeMissed(item);
    await answerItem(page, item, !isMiss, isMiss ? 'Sure' : 'Think so');
    if (isMiss) missed = item;
    await expect(page.getByRole('img', { name: `${number} answered` })).toBeVisible();
    await page.getByRole('button', { name: /^(Next|See results|See the result)$/ }).click();
    await expect(
      number < 10 ? page.locator('[data-answered=false] h1') : page.getByRole('heading', { name: /of 10$/ }),
    ).toBeFocused();
  }
  if (missed === undefined) throw new Error('every item drawn was of a kind that is not missed here');
  return missed;
}
