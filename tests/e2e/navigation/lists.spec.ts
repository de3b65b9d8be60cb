/** Returning to a list restores it as it was left, whether by the header's back arrow or the browser's Back button. */
import type { JSHandle, Locator, Page } from '@playwright/test';
import { sample } from '#tests/released/samples.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { expect, open } from '../support/app-test.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { tagWalkCases } from '../support/walk.ts';

test.use({ viewport: { width: 360, height: 500 }, reducedMotion: 'reduce' });

interface ListCase {
  readonly path: string;
  /** Part of the URL of the link to follow. Empty if the list's entries are buttons. */
  readonly linkUrlPart: string;
  /** Text to type into the list's search field first. */
  readonly query?: string;
  /** The names of buttons to press before leaving the list. */
  readonly buttons?: readonly string[];
  /** Selectors of elements to wait for, because they load after the link is already on the page. */
  readonly lateSelectors?: readonly string[];
  /**
   * Set if the opened page's back arrow leads to a different parent page, so only the browser's Back returns to the
   * list.
   */
  readonly isBackOnly?: true;
  /** Set if the list is empty until the learner has written something. */
  readonly needsLearnerData?: true;
}

const listCases: readonly ListCase[] = [
  { path: 'learn/', linkUrlPart: '/learn/records/' },
  { path: 'learn/5.1/', linkUrlPart: '/learn/5.1/' },
  { path: 'learn/records/', linkUrlPart: '/learn/records/' },
  { path: 'learn/records/', linkUrlPart: '/learn/records/', query: 'leader' },
  { path: 'practise/', linkUrlPart: '/outages/' },
  { path: 'practise/questions/', linkUrlPart: '/drills/' },
  { path: 'concepts/', linkUrlPart: '/concepts/' },
  { path: 'concepts/', linkUrlPart: '/concepts/', query: 'clock' },
  { path: 'puzzles/', linkUrlPart: '/puzzles/' },
  { path: 'outages/', linkUrlPart: '/outages/' },
  { path: 'design/', linkUrlPart: '/design/outbox/' },
  { path: 'questions/', linkUrlPart: '/questions/review/' },
  { path: 'cards/', linkUrlPart: '?deck=' },
  { path: 'cards/', linkUrlPart: '/cram/', query: 'leader' },
  { path: 'cards/?concept=raft&from=course', linkUrlPart: '/cram/' },
  { path: 'cards/?all', linkUrlPart: '/cram/', buttons: ['Show 100 more', 'Select', 'All'] },
  { path: 'cards/?module=5.2', linkUrlPart: '/import/', lateSelectors: ['li'] },
  { path: 'search/', linkUrlPart: '/concepts/', query: 'clock', buttons: ['Show 8 more'] },
  { path: 'you/', linkUrlPart: '/concepts/crdts/', lateSelectors: ['text=Course record'], isBackOnly: true },
  { path: 'you/settings/', linkUrlPart: '/you/sources/', lateSelectors: ['input:checked', 'text=offline use'] },
  { path: 'you/notes/', linkUrlPart: '/learn/', isBackOnly: true, needsLearnerData: true },
  { path: 'you/record/', linkUrlPart: '/check/', isBackOnly: true, needsLearnerData: true },
  { path: 'questions/review/', linkUrlPart: '', needsLearnerData: true },
];

/** Returns a handle to an in-page function that takes a snapshot of the view. */
const createViewReader = (page: Page) =>
  page.evaluateHandle(() => () => ({
    address: location.href,
    scrollTop: Math.round(scrollY),
    words: document.querySelector<HTMLInputElement>('main [type=search]')?.value,
    counts: ['li', 'details[open]', 'input:checked'].map(
      (selector) => document.querySelectorAll(`main ${selector}`).length,
    ),
  }));

/**
 * Follows the link, and returns the view at the moment of the click. An earlier snapshot could be stale, because the
 * browser scrolls by itself if something above the link loads late.
 */
async function followLink(link: Locator, viewReader: JSHandle<() => object>): Promise<object> {
  await link.focus();
  const linkHandle = await link.elementHandle();
  const viewHandle = await viewReader.evaluateHandle((readView) => {
    const view = {};
    addEventListener('click', () => Object.assign(view, readView()), { capture: true, once: true });
    return view;
  });
  await link.page().keyboard.press('Enter');
  await linkHandle?.waitForElementState('hidden');
  return viewHandle.jsonValue();
}

/** The router restores every list, so a list only runs code of its own for its search field and its buttons. */
const listKinds = ({ path, linkUrlPart, query, buttons, lateSelectors, isBackOnly }: ListCase): readonly string[] =>
  [
    (query || buttons) && path,
    !linkUrlPart && 'no links',
    lateSelectors && 'loads late',
    isBackOnly && 'Back only',
  ].filter((kind) => typeof kind === 'string');

for (const [listCase, tags] of tagWalkCases(listCases, listKinds)) {
  const { path, linkUrlPart, query, buttons = [], lateSelectors = [], isBackOnly, needsLearnerData } = listCase;
  test(`${path}${query ? ` with “${query}”` : ''} comes back as it was left`, tags, async ({ page, sharedTab }) => {
    if (needsLearnerData) await restoreBackup(page, sharedTab.url, sample('backup-ac334263.jsonl'));
    await open(page, path);
    for (const selector of lateSelectors) await expect(page.locator('main').locator(selector).first()).toBeAttached();
    if (query) await page.getByRole('searchbox').fill(query);
    for (const name of buttons) await page.getByRole('button', { name, exact: true }).click();
    const link = (
      linkUrlPart ? page.locator(`main a[href*="${linkUrlPart}"]`) : page.getByRole('button', { name: /answered/ })
    ).last();
    await link.evaluate((linkElement) => {
      for (const details of document.querySelectorAll('details')) details.open ||= details.contains(linkElement);
    });
    const backArrow = page.locator('main header [data-returns]');
    const viewReader = await createViewReader(page);
    for (const backMethod of isBackOnly ? ['Back'] : ['arrow', 'Back']) {
      const viewBefore = await followLink(link, viewReader);
      await (backMethod === 'arrow' ? backArrow.click() : page.goBack());
      await expect(link, backMethod).toBeFocused();
      await expect.poll(() => viewReader.evaluate((readView) => readView()), backMethod).toEqual(viewBefore);
    }
  });
}
