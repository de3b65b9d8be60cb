/**
 * Simulates a learner in a hurry. A script in the page presses the keys, because sending them from the test would be
 * too slow.
 */
import type { Page } from '@playwright/test';

/**
 * The keys to choose from. Space continues or shows an answer, and is repeated to make it more likely. Digits choose or
 * grade, S says that the learner is sure, and U undoes.
 */
const KEYS = '    1234su';

/**
 * Watches the elements that match `selector`, and calls `onMatch` whenever their text changes and matches `pattern`.
 */
export async function watchElementText(
  page: Page,
  { selector, pattern }: { readonly selector: string; readonly pattern: RegExp },
  onMatch: (text: string) => void,
): Promise<void> {
  await page.exposeFunction('tellShown', (text: string) => pattern.test(text) && onMatch(text));
  await page.evaluate((pageSelector) => {
    const reportText = Reflect.get(window, 'tellShown') as (text: string) => void;
    const readText = () =>
      Array.from(
        document.querySelectorAll<HTMLElement>(pageSelector),
        // `innerText` leaves out hidden text.
        (element) => element.getAttribute('aria-label') ?? element.innerText,
      ).join('\n');
    let previousText = readText();
    const checkForChange = () => {
      const text = readText();
      if (text !== previousText) reportText(text);
      previousText = text;
    };
    const observerOptions = { subtree: true, childList: true, characterData: true, attributes: true };
    new MutationObserver(checkForChange).observe(document.body, observerOptions);
  }, selector);
}

/** Keeps answering every question on the page, and presses random keys 20 to 200 times a second. */
export async function startRandomInput(page: Page, random: () => number): Promise<void> {
  const keys = Array.from({ length: 1000 }, () => KEYS.charAt(Math.floor(random() * KEYS.length)));
  await page.evaluate(pressKeysInPage, { keys, everyMs: 5 + Math.floor(random() * 45) });
}

function pressKeysInPage({ keys, everyMs }: { readonly keys: readonly string[]; readonly everyMs: number }): void {
  const queryAll = <ElementType extends Element>(selector: string) => [
    ...document.querySelectorAll<ElementType>(`main ${selector}`),
  ];
  const fillIfEmpty = (field: HTMLSelectElement | HTMLInputElement, value: string, eventType: string) => {
    if (field.value !== '') return;
    field.value = value;
    field.dispatchEvent(new Event(eventType, { bubbles: true }));
  };
  const fillInAnswers = () => {
    for (const radio of queryAll<HTMLInputElement>('input[type=radio]')) {
      if (queryAll(`input[name="${radio.name}"]:checked`).length === 0) radio.click();
    }
    for (const select of queryAll<HTMLSelectElement>('select')) {
      fillIfEmpty(select, select.options[1]?.value ?? '', 'change');
    }
    for (const field of queryAll<HTMLInputElement>('input[inputmode]')) fillIfEmpty(field, '12', 'input');
    queryAll<HTMLElement>('[data-move^="down "]')[0]?.click();
  };
  let pressCount = 0;
  setInterval(() => {
    fillInAnswers();
    const key = keys[pressCount++ % keys.length] ?? ' ';
    document.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  }, everyMs);
}
