/** Every list comes back as it was left, by the header's arrow as by the browser's Back. */
import type { JSHandle, Locator, Page } from '@playwright/test';
import { sample } from '#tests/released/samples.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { expect, open } from '../support/app-test.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

test.use({ viewport: { width: 360, height: 500 }, reducedMotion: 'reduce' });

interface List {
  readonly path: string;
  /** A part of the address of the link to follow. It is empty if the entries are buttons. */
  readonly to: string;
  readonly words?: string;
  readonly buttons?: readonly string[];
  /** Selectors of the parts to wait for, if the link is on the page before they have loaded. */
  readonly lateParts?: readonly string[];
  /** Set if the arrow of the opened page leads to another page above it. */
  readonly isBackOnly?: true;
  /** Set if the list is empty until the learner has written something. */
  readonly isWritten?: true;
}

const lists: readonly List[] = [
  { path: 'learn/', to: '/learn/records/' },
  { path: 'learn/5.1/', to: '/learn/5.1/' },
  { path: 'learn/records/', to: '/learn/records/' },
  { path: 'learn/records/', to: '/learn/records/', words: 'leader' },
  { path: 'practise/', to: '/outages/' },
  { path: 'practise/questions/', to: '/drills/' },
  { path: 'concepts/', to: '/concepts/' },
  { path: 'concepts/', to: '/concepts/', words: 'clock' },
  { path: 'puzzles/', to: '/puzzles/' },
  { path: 'outages/', to: '/outages/' },
  { path: 'design/', to: '/design/outbox/' },
  { path: 'questions/', to: '/questions/review/' },
  { path: 'cards/', to: '?deck=' },
  { path: 'cards/', to: '/cram/', words: 'leader' },
  { path: 'cards/?concept=raft&from=course', to: '/cram/' },
  { path: 'cards/?all', to: '/cram/', buttons: ['Show 100 more', 'Select', 'All'] },
  { path: 'cards/?module=5.2', to: '/import/', lateParts: ['li'] },
  { path: 'search/', to: '/concepts/', words: 'clock', buttons: ['Show 8 more'], isBackOnly: true },
  { path: 'you/', to: '/learn/5.3/', lateParts: ['text=Course record'], isBackOnly: true },
  { path: 'you/settings/', to: '/you/sources/', lateParts: ['input:checked', 'text=offline use'] },
  { path: 'you/notes/', to: '/learn/', isBackOnly: true, isWritten: true },
  { path: 'you/record/', to: '/check/', isBackOnly: true, isWritten: true },
  { path: 'questions/review/', to: '', isWritten: true },
];

/** Makes a function within the page that describes what the page shows. */
const viewReaderOf = (page: Page) =>
  page.evaluateHandle(() => () => ({
    address: location.href,
    scrollTop: Math.round(scrollY),
    words: document.querySelector<HTMLInputElement>('main [type=search]')?.value,
    counts: ['li', 'details[open]', 'input:checked'].map((part) => document.querySelectorAll(`main ${part}`).length),
  }));

/** Returns the view at the moment of the click, because the browser scrolls by itself if a part above the link loads late. */
async function follow(link: Locator, viewReader: JSHandle<() => object>): Promise<object> {
  await link.focus();
  const followed = await link.elementHandle();
  const left = await viewReader.evaluateHandle((read) => {
    const view = {};
    addEventListener('click', () => Object.assign(view, read()), { capture: true, once: true });
    return view;
  });
  await link.page().keyboard.press('Enter');
  await followed?.waitForElementState('hidden');
  return left.jsonValue();
}

for (const { path, to, words, buttons = [], lateParts = [], isBackOnly, isWritten } of lists) {
  test(`${path}${words ? ` with “${words}”` : ''} comes back as it was left`, async ({ page, sharedTab: site }) => {
    if (isWritten) await restoreBackup(page, site.url, sample('backup-ac334263.jsonl'));
    await open(page, path);
    for (const part of lateParts) await expect(page.locator('main').locator(part).first()).toBeAttached();
    if (words) await page.getByRole('searchbox').fill(words);
    for (const name of buttons) await page.getByRole('button', { name, exact: true }).click();
    const link = (to ? page.locator(`main a[href*="${to}"]`) : page.getByRole('button', { name: /answered/ })).last();
    await link.evaluate((inner) => {
      for (const fold of document.querySelectorAll('details')) fold.open ||= fold.contains(inner);
    });
    const arrow = page.locator('main header [data-returns]');
    const viewReader = await viewReaderOf(page);
    for (const way of isBackOnly ? ['Back'] : ['arrow', 'Back']) {
      const left = await follow(link, viewReader);
      await (way === 'arrow' ? arrow.click() : page.goBack());
      await expect(link, way).toBeFocused();
      await expect.poll(() => viewReader.evaluate((read) => read()), way).toEqual(left);
    }
  });
}
