/**
 * Touches the board of a puzzle. Its buttons are hidden from screen readers, which use the list of moves
 * instead, so they are found by their data attributes.
 */
import type { Locator, Page } from '@playwright/test';

/** What a machine holds now. */
export const boardMachine = (page: Page, name: string): Locator => page.locator(`[data-machine][data-name="${name}"]`);

/** A node of the stage, a server’s log or a site on the map. */
export const boardNode = (page: Page, name: string): Locator => page.locator(`[data-board] button[title="${name}"]`);

/** The buttons of the messages that wait below the lanes. */
export const waitingMessages = (page: Page): Locator => page.locator('[data-lane][data-kind=message]');

/** The facts that a timeline marks as what went wrong. */
export const brokenFacts = (page: Page): Locator => page.locator('[data-timeline] [data-tone=bad] > rect + text');

export const boardAction = (page: Page, label: string | RegExp): Locator =>
  page.locator('[data-kind=action]', { hasText: label });

/** Taps the target of a fault in a machine's lane. */
export async function tapMachine(page: Page, name: string, verb: string | RegExp): Promise<void> {
  const self = await boardMachine(page, name).getAttribute('data-machine');
  await page.locator(`[data-lane="${self}"]`, { hasText: verb }).click();
}

export const tapFault = (page: Page, words: string): Promise<void> =>
  page.locator('[data-fault]', { hasText: words }).click();

/** Delivers, loses or copies the first message on a timeline that has these words. */
export async function tapMessage(page: Page, verb: 'Deliver' | 'Drop' | 'Duplicate', words = ''): Promise<void> {
  if (verb !== 'Deliver') await tapFault(page, verb);
  await waitingMessages(page)
    .and(page.locator('[data-makes]', { hasText: words }))
    .first()
    .click();
}

/** Text on the board that is cut off, labels or targets that overlap, and targets that are too small, a sentence for each. */
export const findBoardLayoutIssues = (page: Page): Promise<readonly string[]> =>
  page.locator('[data-board], [data-table] > [data-timeline]').evaluate((board) => {
    const flaws: string[] = [];
    const isSeen = (element: Element): boolean => element.checkVisibility({ visibilityProperty: true });
    const texts = document.createTreeWalker(board, NodeFilter.SHOW_TEXT);
    for (let text = texts.nextNode(); text; text = texts.nextNode()) {
      const parent = text.parentElement;
      if (!parent?.closest('[aria-hidden=true]:not(kbd), [data-facts], [data-target]') || !isSeen(parent)) continue;
      if (parent.closest('.hidden-text')) continue;
      const box = parent.closest('button, [data-tag], [data-stacked=false] th')?.getBoundingClientRect();
      for (const word of box ? (text.textContent ?? '').matchAll(/[^\s-]+/g) : []) {
        const range = new Range();
        range.setStart(text, word.index);
        range.setEnd(text, word.index + word[0].length);
        const { left, right, top, bottom } = range.getBoundingClientRect();
        const isOutside = box && (left < box.left || right > box.right || top < box.top - 1 || bottom > box.bottom + 1);
        if (isOutside || left < 0 || right > innerWidth) flaws.push(`“${word[0]}” is clipped`);
        if (range.getClientRects().length > 1) flaws.push(`“${word[0]}” is torn apart`);
      }
    }
    // An open menu lies above the rest on purpose.
    const boxesOf = (selector: string) =>
      [...board.querySelectorAll(selector)].filter(isSeen).map((element) => ({
        name: element.textContent || (element.ariaLabel ?? element.getAttribute('title')),
        layer: element.closest('[data-menu]'),
        box: element.getBoundingClientRect(),
      }));
    const targets = boxesOf(
      board.querySelector('[data-target]') ? '[data-target], [data-opens]' : '[aria-hidden=true] button',
    );
    const labels = boxesOf(
      '[data-tag], [data-makes] > span, [data-chip] > span, [data-fold] > span, [data-inbox], [data-opens], [data-notes] > *',
    );
    for (const { name, box } of targets) {
      if (Math.min(box.width, box.height) < 43.5) flaws.push(`“${name}” is smaller than 44 px`);
    }
    for (const things of [targets, labels]) {
      for (const [index, { name, layer, box }] of things.entries()) {
        for (const other of things.slice(0, index).filter((each) => each.layer === layer)) {
          const across = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
          const down = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
          if (across > 0.5 && down > 0.5) flaws.push(`“${name}” overlaps “${other.name}”`);
        }
      }
    }
    return flaws;
  });

/** The middle of a target, and whether all of it can be seen and touched without scrolling. */
export const measureTapTarget = (target: Locator): Promise<{ x: number; y: number; isInView: boolean }> =>
  target.evaluate((element) => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const x = (left + right) / 2;
    const y = (top + bottom) / 2;
    const isHit = (down: number): boolean => element.contains(document.elementFromPoint(x, down));
    return { x, y, isInView: isHit(top + 2) && isHit(y) && isHit(bottom - 2) };
  });

/** The width of each column and the height of each row in the table of facts. */
export const measureFactsTable = (page: Page): Promise<string> =>
  page
    .locator('[data-facts] th')
    .evaluateAll((headings) =>
      headings.map(({ clientWidth, clientHeight }) => `${clientWidth}×${clientHeight}`).join(' '),
    );
