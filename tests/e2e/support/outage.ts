import { expect, type Page } from '@playwright/test';

/** Plays an outage to its ending, and opens every piece of evidence and every option. `look` is called in each state. */
export async function playOutage(page: Page, look: (state: string) => Promise<void> = async () => {}): Promise<void> {
  const steps = Number((await page.getByRole('img', { name: /^Step 1 of/ }).getAttribute('aria-label'))?.split(' ')[3]);
  for (let step = 1; step < steps; step++) {
    await expect(page.getByRole('img', { name: `Step ${step} of` })).toBeVisible();
    await look(`step ${step}`);
    const parts = step > 1 ? await page.getByRole('button', { name: /^Look at/ }).all() : [];
    const options = page.getByRole('group', { name: 'Your answer' }).locator('button:not([aria-expanded])');
    const all = await options.all();
    const fold = page.locator('[data-answered] details:not([open]) > summary');
    const cardAnswer = await page.getByRole('button', { name: 'Show answer' }).all();
    for (const [index, button] of [...parts, ...all, ...cardAnswer].entries()) {
      if (await fold.isVisible()) await fold.click();
      // Without a diagram, an answered question's options have nothing to show, so they aren't buttons.
      if (all.indexOf(button) > 0 && (await options.count()) === 0) continue;
      await button.click();
      await look(`step ${step}, tap ${index + 1}`);
    }
    await page.getByRole('button', { name: /^(Next|Look around|Skip the card)$/ }).click();
  }
  await expect(page.getByRole('button', { name: 'Send this to a colleague' })).toBeVisible();
  await look('ending');
}

/**
 * Says which targets are small or overlap, which labels overlap, are crossed by a line or leave the diagram, and whether
 * the page scrolls.
 */
export function findOutageLayoutIssues(page: Page, { mayScroll }: { readonly mayScroll: boolean }): Promise<string[]> {
  return page.evaluate((isScrollingAllowed) => {
    // Explanations may scroll below the pinned diagram.
    const isAnswered = document.querySelector('[data-answered=true]') !== null;
    scrollTo(0, 0);
    const boxesOf = (selector: string) =>
      [...document.querySelectorAll(selector)]
        .filter((element) => element.checkVisibility())
        .map((element) => ({ name: element.ariaLabel ?? element.textContent, box: element.getBoundingClientRect() }));
    const overlapsIn = (all: ReturnType<typeof boxesOf>) =>
      all.flatMap(({ name, box }, index) =>
        all
          .slice(index + 1)
          .filter(({ box: other }) => Math.min(box.right, other.right) - Math.max(box.left, other.left) > 1)
          .filter(({ box: other }) => Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top) > 1)
          .map((other) => `${name} overlaps ${other.name}`),
      );
    const targets = boxesOf('main button:not([aria-expanded]), main summary');
    const labels = boxesOf('main svg[role=img] text');
    const frame = document.querySelector('main svg[role=img]')!.getBoundingClientRect();
    // The box of a text is higher than its letters.
    const covers = ({ left, right, top, bottom }: DOMRect, { x, y }: DOMPoint) =>
      x > left && x < right && y > top + 2 && y < bottom - 2;
    const linePoints = [...document.querySelectorAll<SVGPathElement>('main svg[role=img] path')].flatMap((path) =>
      Array.from({ length: Math.ceil(path.getTotalLength()) }, (_, along) =>
        DOMPoint.fromPoint(path.getPointAtLength(along)).matrixTransform(path.getScreenCTM()!),
      ),
    );
    const struckOut = boxesOf('main [data-notes] text').filter(({ box }) => linePoints.some((at) => covers(box, at)));
    const { scrollWidth, scrollHeight } = document.documentElement;
    return [
      ...overlapsIn(isAnswered ? boxesOf('[data-answered] :is(button:not([aria-expanded]), summary)') : targets),
      ...overlapsIn(labels),
      ...struckOut.map(({ name }) => `a line runs through ${name}`),
      ...targets.filter(({ box }) => Math.min(box.width, box.height) < 43.9).map(({ name }) => `${name} is small`),
      ...labels
        .filter(({ box }) => box.left < frame.left || box.right > frame.right)
        .map(({ name }) => `${name} juts out`),
      ...(scrollWidth > innerWidth ? ['the page scrolls sideways'] : []),
      ...(scrollHeight > innerHeight && !isScrollingAllowed && !isAnswered
        ? [`${scrollHeight - innerHeight} px too high`]
        : []),
    ];
  }, mayScroll);
}
