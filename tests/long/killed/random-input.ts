/** A learner in a hurry. The keys are pressed by a script in the page, because the test itself would be too slow. */
import type { Page } from '@playwright/test';

/** Space continues or shows an answer, digits choose or grade, S says that the learner is sure, and U undoes. */
const KEYS = '    1234su';

/** Watches the elements that match `selector`. Whenever their text changes and matches `words`, it calls `onShown`. */
export async function watchElementText(
  page: Page,
  { selector, words }: { readonly selector: string; readonly words: RegExp },
  onShown: (words: string) => void,
): Promise<void> {
  await page.exposeFunction('tellShown', (shown: string) => words.test(shown) && onShown(shown));
  await page.evaluate((watched) => {
    const tellShown = Reflect.get(window, 'tellShown') as (words: string) => void;
    const read = () =>
      Array.from(
        document.querySelectorAll<HTMLElement>(watched),
        // `innerText` leaves out hidden text.
        (element) => element.getAttribute('aria-label') ?? element.innerText,
      ).join('\n');
    let last = read();
    const look = () => {
      const words = read();
      if (words !== last) tellShown(words);
      last = words;
    };
    const all = { subtree: true, childList: true, characterData: true, attributes: true };
    new MutationObserver(look).observe(document.body, all);
  }, selector);
}

/** Answers everything on the page at random, and presses random keys 20 to 200 times a second. */
export async function startRandomInput(page: Page, random: () => number): Promise<void> {
  const keys = Array.from({ length: 1000 }, () => KEYS.charAt(Math.floor(random() * KEYS.length)));
  await page.evaluate(hurryInPage, { keys, everyMs: 5 + Math.floor(random() * 45) });
}

function hurryInPage({ keys, everyMs }: { readonly keys: readonly string[]; readonly everyMs: number }): void {
  const all = <Found extends Element>(selector: string) => [...document.querySelectorAll<Found>(`main ${selector}`)];
  const fill = (field: HTMLSelectElement | HTMLInputElement, value: string, event: string) => {
    if (field.value !== '') return;
    field.value = value;
    field.dispatchEvent(new Event(event, { bubbles: true }));
  };
  const answer = () => {
    for (const radio of all<HTMLInputElement>('input[type=radio]')) {
      if (all(`input[name="${radio.name}"]:checked`).length === 0) radio.click();
    }
    for (const select of all<HTMLSelectElement>('select')) fill(select, select.options[1]?.value ?? '', 'change');
    for (const field of all<HTMLInputElement>('input[inputmode]')) fill(field, '12', 'input');
    all<HTMLElement>('[data-move^="down "]')[0]?.click();
  };
  let pressed = 0;
  setInterval(() => {
    answer();
    const key = keys[pressed++ % keys.length] ?? ' ';
    document.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  }, everyMs);
}
