import { expect, type Page } from '@playwright/test';

/**
 * Plays an outage to its ending, opening every piece of evidence and every option. Calls `inspect` in each state, with
 * a description of that state.
 */
export async function playOutage(
  page: Page,
  inspect: (state: string) => Promise<void> = async () => {},
): Promise<void> {
  const stepCount = Number(
    (await page.getByRole('img', { name: /^Step 1 of/ }).getAttribute('aria-label'))?.split(' ')[3],
  );
  for (let step = 1; step < stepCount; step++) {
    await expect(page.getByRole('img', { name: `Step ${step} of` })).toBeVisible();
    await inspect(`step ${step}`);
    const evidenceButtons = step > 1 ? await page.getByRole('button', { name: /^Look at/ }).all() : [];
    const options = page.getByRole('group', { name: 'Your answer' }).locator('button:not([aria-expanded])');
    const optionButtons = await options.all();
    const closedDisclosure = page.locator('[data-answered] details:not([open]) > summary');
    const showAnswerButtons = await page.getByRole('button', { name: 'Show answer' }).all();
    for (const [index, button] of [...evidenceButtons, ...optionButtons, ...showAnswerButtons].entries()) {
      if (await closedDisclosure.isVisible()) await closedDisclosure.click();
      // Without a diagram, an answered question's options have nothing to show, so they aren't buttons.
      if (optionButtons.indexOf(button) > 0 && (await options.count()) === 0) continue;
      await button.click();
      await inspect(`step ${step}, tap ${index + 1}`);
    }
    await page.getByRole('button', { name: /^(Next|Look around|Skip the card)$/ }).click();
  }
  await expect(page.getByRole('button', { name: 'Send this to a colleague' })).toBeVisible();
  await inspect('ending');
}

/**
 * Returns the layout issues on an outage screen: tap targets that are too small or overlap, labels that overlap, are
 * crossed by a line or extend outside the diagram, and unwanted page scrolling.
 */
export function findOutageLayoutIssues(page: Page, { mayScroll }: { readonly mayScroll: boolean }): Promise<string[]> {
  return page.evaluate((isScrollingAllowed) => {
    // Explanations may scroll below the pinned diagram.
    const isAnswered = document.querySelector('[data-answered=true]') !== null;
    scrollTo(0, 0);
    const measureElements = (selector: string) =>
      [...document.querySelectorAll(selector)]
        .filter((element) => element.checkVisibility())
        .map((element) => ({ name: element.ariaLabel ?? element.textContent, box: element.getBoundingClientRect() }));
    const findOverlaps = (elements: ReturnType<typeof measureElements>) =>
      elements.flatMap(({ name, box }, index) =>
        elements
          .slice(index + 1)
          .filter(({ box: other }) => Math.min(box.right, other.right) - Math.max(box.left, other.left) > 1)
          .filter(({ box: other }) => Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top) > 1)
          .map((other) => `${name} overlaps ${other.name}`),
      );
    const targets = measureElements('main button:not([aria-expanded]), main summary');
    const labels = measureElements('main svg[role=img] text');
    const diagramBox = document.querySelector('main svg[role=img]')!.getBoundingClientRect();
    // Allow 2 px at the top and bottom, because a label's bounding box is taller than its letters.
    const containsPoint = ({ left, right, top, bottom }: DOMRect, { x, y }: DOMPoint) =>
      x > left && x < right && y > top + 2 && y < bottom - 2;
    const linePoints = [...document.querySelectorAll<SVGPathElement>('main svg[role=img] path')].flatMap((path) =>
      Array.from({ length: Math.ceil(path.getTotalLength()) }, (_, distance) =>
        DOMPoint.fromPoint(path.getPointAtLength(distance)).matrixTransform(path.getScreenCTM()!),
      ),
    );
    const crossedLabels = measureElements('main [data-notes] text').filter(({ box }) =>
      linePoints.some((point) => containsPoint(box, point)),
    );
    const { scrollWidth, scrollHeight } = document.documentElement;
    return [
      ...findOverlaps(
        isAnswered ? measureElements('[data-answered] :is(button:not([aria-expanded]), summary)') : targets,
      ),
      ...findOverlaps(labels),
      ...crossedLabels.map(({ name }) => `a line runs through ${name}`),
      ...targets.filter(({ box }) => Math.min(box.width, box.height) < 43.9).map(({ name }) => `${name} is small`),
      ...labels
        .filter(({ box }) => box.left < diagramBox.left || box.right > diagramBox.right)
        .map(({ name }) => `${name} juts out`),
      ...(scrollWidth > innerWidth ? ['the page scrolls sideways'] : []),
      ...(scrollHeight > innerHeight && !isScrollingAllowed && !isAnswered
        ? [`${scrollHeight - innerHeight} px too high`]
        : []),
    ];
  }, mayScroll);
}
