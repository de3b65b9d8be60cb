/** Helpers for taking a check. They know the correct answers, and can also answer wrongly on purpose. */
import { expect, type Locator, type Page } from '@playwright/test';
import { markResponse } from '#study/assessment/mark.ts';
import type { AnswerForms } from '#study/assessment/response.ts';
import type { Item } from '#content/questions/item.ts';
import { buildDrillMetadata, parseDrillId } from '#study/assessment/drill-metadata.ts';
import { buildDrillFromMetadata } from '#study/drills/build-drill.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { readCheckBank } from './course.ts';
import { expectFocusOn } from './announcements.ts';
import { readStoredRows } from './database.ts';

type Confidence = 'Guess' | 'Think so' | 'Sure';

/** How the learner operates the answer controls. */
export interface InputDevice {
  /** Presses a button, or checks a radio button or a checkbox. */
  readonly press: (control: Locator) => Promise<void>;
  readonly type: (field: Locator, text: string) => Promise<void>;
  readonly select: (list: Locator, value: string) => Promise<unknown>;
}

export const pointer: InputDevice = {
  press: (control) => control.click(),
  type: (field, text) => field.fill(text),
  select: (list, value) => list.selectOption(value),
};

/** Enters the correct answer or a wrong one, in whichever form the item expects. */
export async function enterResponse(
  page: Page,
  item: Item,
  isCorrect: boolean,
  device: InputDevice = pointer,
): Promise<void> {
  const { chosen = [], order, matches, filled, value }: Partial<AnswerForms> = buildItemResponse(item, isCorrect);
  for (const id of [chosen].flat()) await device.press(page.locator(`main :is(input, button)[value="${id}"]`));
  if (order) await putInOrder(page, order, device);
  if (value !== undefined) await device.type(page.getByRole('textbox'), String(value));
  for (const [left, right] of Object.entries(matches ?? {})) {
    await device.press(page.locator(`main button[name="left"][value="${left}"]`));
    await device.press(page.locator(`main button[name="right"][value="${right}"]`));
  }
  const blankOptionIds = Object.values(filled ?? {});
  for (const [index, id] of blankOptionIds.entries()) await device.select(page.locator('main select').nth(index), id);
}

/** Moves each step up to its position in `steps`, starting with the first. */
async function putInOrder(page: Page, steps: readonly string[], device: InputDevice): Promise<void> {
  const rows = page
    .locator('main ol')
    .filter({ has: page.locator('[data-move]') })
    .locator('> li');
  const findPosition = async (step: string) => {
    const buttons = await rows.locator('[data-move^="up "]').all();
    const moves = await Promise.all(buttons.map((button) => button.getAttribute('data-move')));
    return moves.indexOf(`up ${step}`);
  };
  for (const [targetPosition, step] of steps.entries()) {
    for (let position = await findPosition(step); position > targetPosition; position--) {
      await device.press(page.locator(`[data-move="up ${step}"]`));
      await expect(rows.nth(position - 1).locator(`[data-move="up ${step}"]`)).toHaveCount(1);
    }
  }
}

/**
 * Returns the unanswered items of the check in progress, in order, according to the log. `site` is the folder of the
 * page's build, unless that's this version.
 */
export async function readRemainingItems(page: Page, module: string, site?: string): Promise<readonly Item[]> {
  const attempts = (await readStoredRows(page, 'check')).filter((row) => row.module === module && row.result === null);
  const { items, drills } = readCheckBank(module, site);
  return attempts
    .sort((a, b) => b.startedAt - a.startedAt)
    .slice(0, 1)
    .flatMap((attempt) => attempt.items.slice(attempt.answers.length))
    .flatMap((id) => {
      const drill = parseDrillId(id, drills);
      return drill
        ? [buildDrillFromMetadata(buildDrillMetadata(drill.family, drill.level, drill.seed))]
        : items.filter((item) => item.id === id);
    });
}

/** Returns the item that's currently open, according to the log. */
export async function readCurrentItem(page: Page, module: string): Promise<Item> {
  const [item] = await readRemainingItems(page, module);
  if (item === undefined) throw new Error(`no item of ${module} is open`);
  return item;
}

/**
 * Whether the test's wrong answer to this item scores zero. Ordering items are excluded, because they may already start
 * in the wrong order that the test wants, which leaves no step to move.
 */
export function canBeMissed(item: Item): boolean {
  const wrongResponse = buildItemResponse(item, false);
  return !('order' in wrongResponse) && markResponse(item, wrongResponse).score === 0;
}

/** Answers the open item with the given confidence, and waits for the verdict. */
export async function answerItem(page: Page, item: Item, isCorrect: boolean, confidence: Confidence): Promise<void> {
  await enterResponse(page, item, isCorrect);
  await page
    .getByRole('group', { name: /How sure are you/ })
    .getByRole('button', { name: confidence })
    .click();
  await expect(page.getByText(isCorrect ? 'Correct.' : 'Not quite.', { exact: true })).toBeVisible();
  await expectFocusOn(page, isCorrect ? /^Correct\./ : /^Not quite\./);
}

/** Takes a check with nine correct answers and one wrong answer marked "Sure". Returns the missed item. */
export async function takeCheckMissingOne(page: Page, module: string): Promise<Item> {
  await page.getByRole('button', { name: /^(Start|New attempt)$/ }).click();
  await expect.poll(async () => (await readStoredRows(page, 'check')).some(({ result }) => result === null)).toBe(true);
  let missedItem: Item | undefined;
  for (let itemNumber = 1; itemNumber <= 10; itemNumber++) {
    const item = await readCurrentItem(page, module);
    const shouldMiss = missedItem === undefined && canBeMissed(item);
    await answerItem(page, item, !shouldMiss, shouldMiss ? 'Sure' : 'Think so');
    if (shouldMiss) missedItem = item;
    await expect(page.getByRole('img', { name: `${itemNumber} answered` })).toBeVisible();
    await page.getByRole('button', { name: /^(Next|See results)$/ }).click();
    await expect(
      itemNumber < 10 ? page.locator('[data-answered=false] h1') : page.getByRole('heading', { name: /of 10$/ }),
    ).toBeFocused();
  }
  if (missedItem === undefined) throw new Error('every item drawn was of a kind that is not missed here');
  return missedItem;
}
