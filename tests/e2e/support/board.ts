/** Locators and helpers for a puzzle's board. */
import type { Locator, Page } from '@playwright/test';

/** The element that shows a machine's current state. */
export const boardMachine = (page: Page, name: string): Locator => page.locator(`[data-machine][data-name="${name}"]`);

/** The button for a server's log or a site on the map. */
export const boardNode = (page: Page, name: string): Locator =>
  page.locator(`[data-board] [data-name="${name}"] > button`);

/** The buttons of the messages that are waiting to be delivered. */
export const waitingMessages = (page: Page): Locator => page.locator('[data-lane][data-kind=message]');

/** The facts that a timeline highlights to show what went wrong. */
export const brokenFacts = (page: Page): Locator => page.locator('[data-timeline] [data-tone=bad] > rect + text');

export const boardAction = (page: Page, label: string | RegExp): Locator =>
  page.locator('[data-kind=action]', { hasText: label });

const tapFault = (page: Page, label: string): Promise<void> => page.locator('[data-fault]', { hasText: label }).click();

/**
 * Delivers, drops or duplicates a waiting message on a timeline. It picks the first one whose label contains `text`.
 */
export async function tapMessage(page: Page, verb: 'Deliver' | 'Drop' | 'Duplicate', text = ''): Promise<void> {
  if (verb !== 'Deliver') await tapFault(page, verb);
  await waitingMessages(page)
    .and(page.locator('[data-makes]', { hasText: text }))
    .first()
    .click();
}

/**
 * Returns the button of the move that `selector` finds. A move may first need its fault or its server to be selected, or
 * the list of all messages to be opened, so this presses those buttons in turn until it appears.
 */
export async function revealMove(
  page: Page,
  selector: string,
  press: (button: Locator) => Promise<void>,
): Promise<Locator> {
  const move = page.locator(`:is([data-moves], dialog) ${selector}`).last();
  const openers = page.locator('[data-fault]:not([aria-disabled]), [data-opens]');
  const moreButton = page.locator('[data-kind=more]');
  await page.locator('[data-board=playing]').waitFor();
  for (const opener of [undefined, ...(await openers.all())]) {
    if (opener) await press(opener);
    if ((await move.count()) === 0 && (await moreButton.count()) > 0) {
      await press(moreButton);
      await page.getByRole('dialog').waitFor();
      if ((await move.count()) === 0) await page.keyboard.press('Escape');
    }
    if ((await move.count()) > 0) break;
  }
  return move;
}

/** Selects the button of the move with this sentence. */
export const moveNamed = (sentence: string): string => `[data-makes][data-sentence=${JSON.stringify(sentence)}]`;

/** Returns the name of each of the screen's buttons and links that's partly or wholly out of view. */
export const findCoveredControls = (page: Page): Promise<readonly string[]> =>
  page.locator('[data-frame] :is(button, a):visible').evaluateAll((controls) =>
    controls.flatMap((control) => {
      // An open dialog covers the page on purpose.
      if (document.querySelector('dialog[open]')) return [];
      const { left, top, right, bottom } = control.getBoundingClientRect();
      const isHit = (y: number): boolean => control.contains(document.elementFromPoint((left + right) / 2, y));
      return isHit(top + 2) && isHit(bottom - 2) ? [] : (control.ariaLabel ?? control.textContent);
    }),
  );

/**
 * Returns one sentence for each layout issue on the board: clipped or split words, overlapping labels or tap targets,
 * and tap targets or their labels that are too small.
 */
export const findBoardLayoutIssues = (page: Page): Promise<readonly string[]> =>
  page.locator('[data-board], [data-table] > *, [data-diagram] > [data-position]').evaluate((board) => {
    const issues: string[] = [];
    const isVisible = (element: Element): boolean => element.checkVisibility({ visibilityProperty: true });
    const walker = document.createTreeWalker(board, NodeFilter.SHOW_TEXT);
    for (let textNode = walker.nextNode(); textNode; textNode = walker.nextNode()) {
      const parent = textNode.parentElement;
      if (!parent?.closest('[aria-hidden=true]:not(kbd), button, [data-facts], [data-target]') || !isVisible(parent)) {
        continue;
      }
      if (parent.closest('.hidden-text')) continue;
      const containerBox = parent.closest('button, [data-tag], [data-stacked=false] th')?.getBoundingClientRect();
      for (const word of containerBox ? (textNode.textContent ?? '').matchAll(/[^\s-]+/g) : []) {
        const range = new Range();
        range.setStart(textNode, word.index);
        range.setEnd(textNode, word.index + word[0].length);
        const { left, right, top, bottom } = range.getBoundingClientRect();
        const isOutside =
          containerBox &&
          (left < containerBox.left ||
            right > containerBox.right ||
            top < containerBox.top - 1 ||
            bottom > containerBox.bottom + 1);
        if (isOutside || left < 0 || right > innerWidth) issues.push(`“${word[0]}” is clipped`);
        if (range.getClientRects().length > 1) issues.push(`“${word[0]}” is torn apart`);
      }
    }
    // An open dialog is meant to cover the rest of the board, so it counts as a separate layer.
    const measureElements = (selector: string) =>
      [...board.querySelectorAll(selector)].filter(isVisible).map((element) => ({
        name: element.textContent || (element.ariaLabel ?? element.getAttribute('title')),
        layer: element.closest('dialog'),
        box: element.getBoundingClientRect(),
      }));
    const targets = measureElements(board.querySelector('[data-target]') ? '[data-target], [data-opens]' : 'button');
    const labels = measureElements('[data-tag], [data-makes] > span, [data-opens], [data-notes] > *');
    for (const { name, box } of targets) {
      if (Math.min(box.width, box.height) < 43.5) issues.push(`“${name}” is smaller than 44 px`);
    }
    for (const move of board.querySelectorAll('button[data-sentence]')) {
      if (Number.parseFloat(getComputedStyle(move).fontSize) < 12) issues.push(`“${move.textContent}” is below 12 px`);
    }
    for (const group of [targets, labels]) {
      for (const [index, { name, layer, box }] of group.entries()) {
        for (const other of group.slice(0, index).filter((candidate) => candidate.layer === layer)) {
          const overlapX = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
          const overlapY = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
          if (overlapX > 0.5 && overlapY > 0.5) issues.push(`“${name}” overlaps “${other.name}”`);
        }
      }
    }
    return issues;
  });

/** Returns the centre of a tap target, and whether the whole target is visible and tappable without scrolling. */
export const measureTapTarget = (target: Locator): Promise<{ x: number; y: number; isInView: boolean }> =>
  target.evaluate((element) => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const x = (left + right) / 2;
    const y = (top + bottom) / 2;
    const isHit = (pointY: number): boolean => element.contains(document.elementFromPoint(x, pointY));
    return { x, y, isInView: isHit(top + 2) && isHit(y) && isHit(bottom - 2) };
  });

/**
 * Returns the size of each heading cell in the facts table as one string, which captures the column widths and row
 * heights.
 */
export const measureFactsTable = (page: Page): Promise<string> =>
  page
    .locator('[data-facts] th')
    .evaluateAll((headings) =>
      headings.map(({ clientWidth, clientHeight }) => `${clientWidth}×${clientHeight}`).join(' '),
    );
