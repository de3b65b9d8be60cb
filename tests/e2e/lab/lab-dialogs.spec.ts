/**
 * The lab's node dialog and messages dialog aren't native modal dialogs, but must behave like them. Every test here
 * would also pass for a native modal.
 */
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { expectAnnounced, expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { currentDialog, labNode, messagesButton, openCrowdedLab } from '../support/lab.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 } });

const readMoment = (page: Page): Promise<string | null> => page.locator('[data-moment]').textContent();

/**
 * `focusedText` is the text that gets the focus when the dialog opens, `move` is one of its buttons, and `announcement`
 * is the announcement after that button is pressed.
 */
const dialogCases = [
  {
    name: 'a node',
    opener: (page: Page) => labNode(page, 'A'),
    focusedText: 'On disk',
    move: 'Crash',
    announcement: 'A crashes',
  },
  {
    name: 'the messages',
    opener: messagesButton,
    focusedText: 'Messages in flight',
    move: 'Lose',
    announcement: 'is lost',
  },
] as const;

/**
 * Returns the names of the nodes with this role in Chromium's accessibility tree. Playwright's own role locators can't
 * be used, because they ignore `inert`.
 */
async function readAccessibleNames(page: Page, role: string): Promise<string[]> {
  const devTools = await page.context().newCDPSession(page);
  const { nodes } = await devTools.send('Accessibility.getFullAXTree');
  await devTools.detach();
  return nodes.filter((node) => !node.ignored && node.role?.value === role).map((node) => String(node.name?.value));
}

/** Returns the name of the focused control, or an empty string while the focus is in the browser's own UI. */
const readFocusedName = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const focusedElement = document.activeElement!;
    return focusedElement === document.body ? '' : (focusedElement.ariaLabel ?? focusedElement.textContent);
  });

/** Imitates Android's Back button: the browser gets a close request, but the page sees no key event. */
async function requestClose(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (const type of ['keydown', 'keyup']) {
      addEventListener(type, (event) => event.stopImmediatePropagation(), { capture: true, once: true });
    }
  });
  await page.keyboard.press('Escape');
}

test('a dialog takes the focus, and gives it back however it is closed', async ({ page }) => {
  await openCrowdedLab(page);
  const stateBefore = [page.url(), await page.evaluate(() => history.length), await readMoment(page)];
  const closeActions = [
    () => buttonNamed(page, 'Close').press('Enter'),
    () => page.keyboard.press('Escape'),
    () => requestClose(page),
    () => page.touchscreen.tap(4, 400),
    () => page.mouse.click(4, 200),
  ];
  for (const close of closeActions) {
    for (const hasTabbed of [false, true]) {
      await labNode(page, 'A').press('Enter');
      await expectFocusOn(page, 'On disk');
      if (hasTabbed) await page.keyboard.press('Tab');
      await close();
      await expect(currentDialog(page)).toHaveCount(0);
      await expect(labNode(page, 'A')).toBeFocused();
      await expectAnnounced(page, 'Dialog closed.');
    }
  }
  expect([page.url(), await page.evaluate(() => history.length), await readMoment(page)]).toEqual(stateBefore);
});

for (const { name, opener, focusedText, move, announcement } of dialogCases) {
  test(`a screen reader can only reach the dialog of ${name}, and announces the move made in it`, async ({ page }) => {
    await openCrowdedLab(page);
    await opener(page).tap();
    await expectFocusOn(page, focusedText);
    expect(await readAccessibleNames(page, 'dialog')).toHaveLength(1);
    expect(await readAccessibleNames(page, 'button')).toHaveLength(await currentDialog(page).locator('button').count());
    expect(await readAccessibleNames(page, 'link')).toEqual([]);
    await expect(currentDialog(page).locator('[role=status][aria-live]')).toHaveCount(1);
    await buttonNamed(page, move).first().press('Enter');
    await expectAnnounced(page, announcement);
    await expect(opener(page)).toBeFocused();
    expect(await readAccessibleNames(page, 'button')).toContain('Next step');
    expect(await readAccessibleNames(page, 'status')).toHaveLength(1);
  });
}

test('Tab and Shift+Tab cycle through the dialog’s controls, and nothing behind it can take the focus', async ({
  page,
}) => {
  await openCrowdedLab(page);
  for (const key of ['Tab', 'Shift+Tab']) {
    await labNode(page, 'A').press('Enter');
    await expectFocusOn(page, 'On disk');
    const moves = (await currentDialog(page).locator('button').allTextContents()).slice(1);
    const expectedCycle = key === 'Tab' ? [...moves, 'Close'] : ['Close', ...moves.toReversed()];
    const visitedNames: string[] = [];
    while (visitedNames.length < 2 * expectedCycle.length) {
      await page.keyboard.press(key);
      visitedNames.push(...[await readFocusedName(page)].filter(Boolean));
    }
    expect(visitedNames).toEqual([...expectedCycle, ...expectedCycle]);
    await page.keyboard.press('Escape');
  }
  await labNode(page, 'A').press('Enter');
  await expectFocusOn(page, 'On disk');
  await labNode(page, 'B').evaluate((node: HTMLElement) => node.focus());
  await expectFocusOn(page, 'On disk');
});

test('a tap outside the dialog doesn’t reach the control underneath', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await openCrowdedLab(page);
  const { x, y, width, height } = (await buttonNamed(page, 'Next step').boundingBox())!;
  const momentBefore = await readMoment(page);
  await labNode(page, 'A').press('Enter');
  await expectFocusOn(page, 'On disk');
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  await expect(labNode(page, 'A')).toBeFocused();
  expect(await readMoment(page)).toBe(momentBefore);
});

test('if a message on the board opened the dialog, closing it focuses the title, because the message isn’t focusable', async ({
  page,
}) => {
  await openCrowdedLab(page);
  await buttonNamed(page, 'Next step').blur();
  await page.locator('[data-message]:not([data-state=cause], [data-state=lost])').first().dispatchEvent('click');
  await expectFocusOn(page, 'Messages in flight');
  await page.keyboard.press('Escape');
  await expect(currentDialog(page)).toHaveCount(0);
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
});

test('the browser’s Back button leaves the lab while a dialog is open, and the previous page still works', async ({
  page,
}) => {
  await open(page, 'practise/');
  await page.locator('main a[href$="/lab/"]').first().click();
  await labNode(page, 'A').press('Enter');
  await expect(currentDialog(page)).toBeVisible();
  await page.keyboard.press('Tab');
  await page.goBack();
  await expect(page.locator('main a[href$="/lab/"]:focus')).toBeVisible();
  expect(await readAccessibleNames(page, 'link')).toContain('Today');
  await page.getByRole('link', { name: 'Learn', exact: true }).click();
  await expect(page).toHaveURL(/learn\/$/);
});
