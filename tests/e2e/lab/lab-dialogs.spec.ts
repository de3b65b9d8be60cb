/** The dialogs of a node and of the messages are not modal. Apart from the count of restyled elements, all of this also holds for modal ones. */
import type { Locator, Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { expectAnnounced, expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { labNode } from '../support/lab.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 } });

const dialogOf = (page: Page): Locator => page.locator('dialog[open]');
const messagesButton = (page: Page): Locator => page.locator('button', { hasText: /^Messages \(/ });
const moment = (page: Page): Promise<string | null> => page.locator('[data-moment]').textContent();

/** Opens the fullest board, at a moment when messages are on their way. */
async function openLab(page: Page): Promise<void> {
  await open(page, 'lab/#protocol=raft&size=7&seed=1&rounds=50&time=900');
  do await buttonNamed(page, 'Next step').press('s');
  while (await buttonNamed(page, 'Messages (0)').isVisible());
}

const kinds = [
  { name: 'a node', opener: (page: Page) => labNode(page, 'A'), words: 'On disk', move: 'Crash', told: 'A crashes' },
  { name: 'the messages', opener: messagesButton, words: 'Messages in flight', move: 'Lose', told: 'is lost' },
] as const;

/** The names of what Chromium gives to a screen reader in this role. Playwright's own roles ignore that a page is inert. */
async function exposed(page: Page, role: string): Promise<string[]> {
  const devTools = await page.context().newCDPSession(page);
  const { nodes } = await devTools.send('Accessibility.getFullAXTree');
  await devTools.detach();
  return nodes.filter((node) => !node.ignored && node.role?.value === role).map((node) => String(node.name?.value));
}

/** The name of the focused control, which is empty while the focus is in the browser's own bars. */
const focusedName = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const focused = document.activeElement!;
    return focused === document.body ? '' : (focused.ariaLabel ?? focused.textContent);
  });

/** Like Android's Back, this reaches the browser as a close request, and the page sees no key. */
async function requestClose(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (const type of ['keydown', 'keyup']) {
      addEventListener(type, (event) => event.stopImmediatePropagation(), { capture: true, once: true });
    }
  });
  await page.keyboard.press('Escape');
}

for (const { name, opener, words, move, told } of kinds) {
  test(`the dialog of ${name} takes the focus, and gives it back however it is closed`, async ({ page }) => {
    await openLab(page);
    const before = [page.url(), await page.evaluate(() => history.length), await moment(page)];
    const ways = [
      () => buttonNamed(page, 'Close').press('Enter'),
      () => page.keyboard.press('Escape'),
      () => requestClose(page),
      () => page.touchscreen.tap(4, 400),
      () => page.mouse.click(4, 200),
    ];
    for (const close of ways) {
      for (const hasTabbed of [false, true]) {
        await opener(page).press('Enter');
        await expectFocusOn(page, words);
        if (hasTabbed) await page.keyboard.press('Tab');
        await close();
        await expect(dialogOf(page)).toHaveCount(0);
        await expect(opener(page)).toBeFocused();
        await expectAnnounced(page, 'Dialog closed.');
      }
    }
    expect([page.url(), await page.evaluate(() => history.length), await moment(page)]).toEqual(before);
  });

  test(`a screen reader finds only the dialog of ${name}, and then hears the move`, async ({ page }) => {
    await openLab(page);
    await opener(page).tap();
    await expectFocusOn(page, words);
    expect(await exposed(page, 'dialog')).toHaveLength(1);
    expect(await exposed(page, 'button')).toHaveLength(await dialogOf(page).locator('button').count());
    expect(await exposed(page, 'link')).toEqual([]);
    await expect(dialogOf(page).locator('[role=status][aria-live]')).toHaveCount(1);
    await buttonNamed(page, move).first().press('Enter');
    await expectAnnounced(page, told);
    await expect(opener(page)).toBeFocused();
    expect(await exposed(page, 'button')).toContain('Next step');
    expect(await exposed(page, 'status')).toHaveLength(1);
  });
}

test('Tab and Shift+Tab go round the controls of the dialog, and nothing behind it takes the focus', async ({
  page,
}) => {
  await openLab(page);
  for (const key of ['Tab', 'Shift+Tab']) {
    await labNode(page, 'A').press('Enter');
    await expectFocusOn(page, 'On disk');
    const moves = (await dialogOf(page).locator('button').allTextContents()).slice(1);
    const round = key === 'Tab' ? [...moves, 'Close'] : ['Close', ...moves.toReversed()];
    const visited: string[] = [];
    while (visited.length < 2 * round.length) {
      await page.keyboard.press(key);
      visited.push(...[await focusedName(page)].filter(Boolean));
    }
    expect(visited).toEqual([...round, ...round]);
    await page.keyboard.press('Escape');
  }
  await labNode(page, 'A').press('Enter');
  await expectFocusOn(page, 'On disk');
  await labNode(page, 'B').evaluate((node: HTMLElement) => node.focus());
  await expectFocusOn(page, 'On disk');
});

test('a tap beside the dialog does not reach the control under it', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await openLab(page);
  const { x, y, width, height } = (await buttonNamed(page, 'Next step').boundingBox())!;
  const before = await moment(page);
  await labNode(page, 'A').press('Enter');
  await expectFocusOn(page, 'On disk');
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  await expect(labNode(page, 'A')).toBeFocused();
  expect(await moment(page)).toBe(before);
});

test('after a tap on a drawn message, which cannot take the focus, the focus goes to the title', async ({ page }) => {
  await openLab(page);
  await buttonNamed(page, 'Next step').blur();
  await page.locator('[data-message]:not([data-state=cause], [data-state=lost])').first().dispatchEvent('click');
  await expectFocusOn(page, 'Messages in flight');
  await page.keyboard.press('Escape');
  await expect(dialogOf(page)).toHaveCount(0);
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

test('the browser’s Back leaves the lab with its dialog, and the page before it works', async ({ page }) => {
  await open(page, 'practise/');
  await page.locator('main a[href$="/lab/"]').first().click();
  await labNode(page, 'A').press('Enter');
  await expect(dialogOf(page)).toBeVisible();
  await page.keyboard.press('Tab');
  await page.goBack();
  await expect(page.locator('main a[href$="/lab/"]:focus')).toBeVisible();
  expect(await exposed(page, 'link')).toContain('Today');
  await page.getByRole('link', { name: 'Learn', exact: true }).click();
  await expect(page).toHaveURL(/learn\/$/);
});

test('what appears behind the dialog while it is open is out of reach too', async ({ page }) => {
  await openLab(page);
  await labNode(page, 'A').press('Enter');
  await expectFocusOn(page, 'On disk');
  await page.locator('main').evaluate((main) => main.insertAdjacentHTML('afterend', '<button>Update now</button>'));
  expect(await exposed(page, 'button')).not.toContain('Update now');
  await page.keyboard.press('Escape');
  await expect.poll(() => exposed(page, 'button')).toContain('Update now');
});

test('in a short window, the dialog scrolls by itself and the page stays still', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 280 });
  await openLab(page);
  await labNode(page, 'A').press('Enter');
  await expectFocusOn(page, 'On disk');
  const scrolled = () => page.evaluate(() => scrollY);
  const box = await dialogOf(page).boundingBox();
  const before = await scrolled();
  expect(box).toEqual({ x: 19, y: 12, width: 322, height: 256 });
  await page.mouse.move(4, 140);
  await page.mouse.wheel(0, 60);
  await page.mouse.move(180, 140);
  await page.mouse.wheel(0, 10);
  await expect.poll(() => dialogOf(page).evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
  expect(await scrolled()).toBe(before);
  expect(await dialogOf(page).boundingBox()).toEqual(box);
  await buttonNamed(page, 'Split the network').focus();
  await expect(buttonNamed(page, 'Split the network')).toBeInViewport();
  expect(await dialogOf(page).evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
  const last = await scrolled();
  await page.keyboard.press('Escape');
  await expect(labNode(page, 'A')).toBeFocused();
  expect(await scrolled()).toBe(last);
});

interface TraceEvent {
  name: string;
  args?: { elementCount?: number };
}

/** How many elements the browser styles between a click on this control and the frame that shows its effect. */
async function restyledBy(page: Page, control: Locator): Promise<number> {
  const browser = page.context().browser()!;
  await control.focus();
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  await control.evaluate(async (element: HTMLElement) => {
    element.click();
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  });
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: TraceEvent[] };
  return traceEvents.reduce(
    (sum, { name, args }) => sum + ((name === 'UpdateLayoutTree' && args?.elementCount) || 0),
    0,
  );
}

test('opening and closing a dialog does not restyle the page behind it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLab(page);
  const behind = await page.locator('main *').count();
  for (const { opener } of kinds) {
    const opening = await restyledBy(page, opener(page));
    const inside = await dialogOf(page).locator('*').count();
    const closing = await restyledBy(page, buttonNamed(page, 'Close'));
    expect.soft(opening).toBeGreaterThanOrEqual(inside);
    expect.soft(opening - inside).toBeLessThan(behind / 4);
    expect.soft(closing).toBeLessThan(behind / 4);
  }
});
