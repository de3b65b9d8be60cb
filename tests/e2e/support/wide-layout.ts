/** Finds layout issues in a study screen on a tablet or laptop. */
import type { Page } from '@playwright/test';

export const TABLET_VIEWPORT = { width: 820, height: 1180 };
export const LAPTOP_VIEWPORT = { width: 1366, height: 650 };

export const findWideLayoutIssues = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const issues: string[] = [];
    const question = document.querySelector('[data-step] > p, [data-answered] h1');
    const questionPx = question ? Number.parseFloat(getComputedStyle(question).fontSize) : Infinity;
    for (const label of document.querySelectorAll<SVGTextElement>('[data-diagram] svg text')) {
      const labelPx = Number.parseFloat(getComputedStyle(label).fontSize) * (label.getScreenCTM()?.a ?? 0);
      if (labelPx > questionPx + 0.5) {
        issues.push(`“${label.textContent}” has ${labelPx} px, and the question ${questionPx}`);
      }
    }
    const diagram = document.querySelector('[data-diagram=picture]');
    if (diagram && diagram.scrollHeight > diagram.clientHeight + 1) issues.push('the diagram is cut off');
    const primaryButton = document.querySelector('[data-foot] [data-primary]');
    const { left, right, top, bottom } = primaryButton?.getBoundingClientRect() ?? new DOMRect();
    // The primary button must cover the third quarter of the column, which is where a review has its Good button.
    const hitElement = document.elementFromPoint(innerWidth / 2 + 100, (top + bottom) / 2);
    if (
      primaryButton &&
      (!primaryButton.contains(hitElement) || bottom > innerHeight || right > innerWidth || left < 0)
    ) {
      issues.push('the primary button is out of place');
    }
    return issues;
  });
