/**
 * The lab's node dialog and messages dialog aren't native modal dialogs, but must behave like them. Every test here
 * would also pass for a native modal, except the one that counts restyled elements.
 */
import type { Locator, Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { expectAnnounced, expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { labNode } from '../support/lab.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { waitForNextFrame } from '../support/frames.ts';

test.use({ viewport: { width: 360, height: 740 } });

const currentDialog = (page: Page): Locator => page.locator('dialog[open]');
const messagesButton = (page: Page): Locator => page.locator('button', { hasText: /^Messages \(/ });
const readMoment = (page: Page): Promise<string | null> => page.locator('[data-moment]').textContent();

/** Opens the most crowded board, at a moment when messages are in flight. */
async function openLab(page: Page): Promise<void> {
  await open(page, 'lab/#protocol=raft&size=7&seed=1&rounds=50&time=900');
  do await buttonNamed(page, 'Next step').press('s');
  while (await buttonNamed(page, 'Messages (0)').isVisible());
}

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

for (const { name, opener, focusedText, move, announcement } of dialogCases) {
  test(`the dialog of ${name} takes the focus, and gives it back however it is closed`, async ({ page }) => {
    await openLab(page);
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
        await opener(page).press('Enter');
        await expectFocusOn(page, focusedText);
        if (hasTabbed) await page.keyboard.press('Tab');
        await close();
        await expect(currentDialog(page)).toHaveCount(0);
        await expect(opener(page)).toBeFocused();
        await expectAnnounced(page, 'Dialog closed.');
      }
    }
    expect([page.url(), await page.evaluate(() => history.length), await readMoment(page)]).toEqual(stateBefore);
  });

  test(`a screen reader can only reach the dialog of ${name}, and announces the move made in it`, async ({ page }) => {
    await openLab(page);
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
  await openLab(page);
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
  await openLab(page);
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
  await openLab(page);
  await buttonNamed(page, 'Next step').blur();
  await page.locator('[data-message]:not([data-state=cause], [data-state=lost])').first().dispatchEvent('click');
  await expectFocusOn(page, 'Messages in flight');
  await page.keyboard.press('Escape');
  await expect(currentDialog(page)).toHaveCount(0);
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
});

test('Escape also closes the dialog in a browser that has no CloseWatcher', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, 'CloseWatcher'));
  await openLab(page);
  await labNode(page, 'A').press('Enter');
  await expectFocusOn(page, 'On disk');
  await page.keyboard.press('Escape');
  await expect(labNode(page, 'A')).toBeFocused();
  await expectAnnounced(page, 'Dialog closed.');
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

test('an element that appears behind the open dialog is unreachable too', async ({ page }) => {
  await openLab(page);
  await labNode(page, 'A').press('Enter');
  await expectFocusOn(page, 'On disk');
  await page.locator('main').evaluate((main) => main.insertAdjacentHTML('afterend', '<button>Update now</button>'));
  expect(await readAccessibleNames(page, 'button')).not.toContain('Update now');
  await page.keyboard.press('Escape');
  await expect.poll(() => readAccessibleNames(page, 'button')).toContain('Update now');
});

test('in a short window, the dialog scrolls by itself and the page stays still', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 280 });
  await openLab(page);
  await labNode(page, 'A').press('Enter');
  await expectFocusOn(page, 'On disk');
  const getScrollY = () => page.evaluate(() => scrollY);
  const dialogBox = await currentDialog(page).boundingBox();
  const initialScrollY = await getScrollY();
  expect(dialogBox).toEqual({ x: 19, y: 12, width: 322, height: 256 });
  await page.mouse.move(4, 140);
  await page.mouse.wheel(0, 60);
  await page.mouse.move(180, 140);
  await page.mouse.wheel(0, 10);
  await expect.poll(() => currentDialog(page).evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
  expect(await getScrollY()).toBe(initialScrollY);
  expect(await currentDialog(page).boundingBox()).toEqual(dialogBox);
  await buttonNamed(page, 'Split the network').focus();
  await expect(buttonNamed(page, 'Split the network')).toBeInViewport();
  expect(await currentDialog(page).evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
  const scrollYBeforeClosing = await getScrollY();
  await page.keyboard.press('Escape');
  await expect(labNode(page, 'A')).toBeFocused();
  expect(await getScrollY()).toBe(scrollYBeforeClosing);
});

interface TraceEvent {
  name: string;
  args?: { elementCount?: number };
}

/** Counts the elements that the browser restyles between a click on the control and the frame that shows its effect. */
async function countRestyledElements(page: Page, control: Locator): Promise<number> {
  const browser = page.context().browser()!;
  await control.focus();
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  await control.evaluate((element: HTMLElement) => element.click());
  await waitForNextFrame(page);
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: TraceEvent[] };
  return traceEvents.reduce(
    (sum, { name, args }) => sum + ((name === 'UpdateLayoutTree' && args?.elementCount) || 0),
    0,
  );
}

test('opening and closing a dialog does not restyle the page behind it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLab(page);
  const pageElementCount = await page.locator('main *').count();
  for (const { opener } of dialogCases) {
    const openingRestyleCount = await countRestyledElements(page, opener(page));
    const dialogElementCount = await currentDialog(page).locator('*').count();
    const closingRestyleCount = await countRestyledElements(page, buttonNamed(page, 'Close'));
    expect.soft(openingRestyleCount).toBeGreaterThanOrEqual(dialogElementCount);
    expect.soft(openingRestyleCount - dialogElementCount).toBeLessThan(pageElementCount / 4);
    expect.soft(closingRestyleCount).toBeLessThan(pageElementCount / 4);
  }
});
