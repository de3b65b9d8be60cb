/** Says what is wrong with a study screen on a tablet or a laptop. */
import type { Page } from '@playwright/test';

export const TABLET_VIEWPORT = { width: 820, height: 1180 };
export const LAPTOP_VIEWPORT = { width: 1366, height: 650 };

export const findWideLayoutIssues = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const flaws: string[] = [];
    const question = document.querySelector('[data-step] > p, [data-answered] h1');
    const questionPx = question ? Number.parseFloat(getComputedStyle(question).fontSize) : Infinity;
    for (const label of document.querySelectorAll<SVGTextElement>('[data-diagram] svg text')) {
      const px = Number.parseFloat(getComputedStyle(label).fontSize) * (label.getScreenCTM()?.a ?? 0);
      if (px > questionPx + 0.5) flaws.push(`“${label.textContent}” has ${px} px, and the question ${questionPx}`);
    }
    const diagram = document.querySelector('[data-diagram=picture]');
    if (diagram && diagram.scrollHeight > diagram.clientHeight + 1) flaws.push('the diagram is cut off');
    const primary = document.querySelector('[data-foot] [data-primary]');
    const { left, right, top, bottom } = primary?.getBoundingClientRect() ?? new DOMRect();
    // The third quarter of the column is where the review has Good.
    const spot = document.elementFromPoint(innerWidth / 2 + 100, (top + bottom) / 2);
    if (primary && (!primary.contains(spot) || bottom > innerHeight || right > innerWidth || left < 0)) {
      flaws.push('the primary button is out of place');
    }
    return flaws;
  });
