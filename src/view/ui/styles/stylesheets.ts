/**
 * A prerendered page has only the styles for what it shows itself, and names the stylesheets in links that are not
 * active yet (`build/page-html.ts`). Today also names a small one that lasts until the first card.
 */

/** Reading styles from the device takes less, and if they cannot be downloaded, the app goes on without them. */
const LONGEST_WAIT_MS = 3_000;

const loads = new WeakMap<HTMLLinkElement, Promise<unknown>>();

/** Loads the whole stylesheet, which everything beyond Today and a plain card needs. */
export const loadAllStyles = (): Promise<unknown> | undefined =>
  loaded('link[data-late=stylesheet], link[data-on-demand=stylesheet]');

/** Loads the styles of the page at this path. For a returning learner, `boot.js` has requested the small stylesheet. */
export function loadPageStyles(path: string): Promise<unknown> | undefined {
  const isDaily = path === '/' || path === '/review/';
  return (isDaily ? loaded('link[data-daily=stylesheet][rel]') : undefined) ?? loadAllStyles();
}

function loaded(selector: string): Promise<unknown> | undefined {
  const link = document.querySelector<HTMLLinkElement>(selector);
  if (link === null) return undefined;
  if (!loads.has(link)) loads.set(link, link.sheet ? Promise.resolve() : activate(link));
  return loads.get(link);
}

function activate(link: HTMLLinkElement): Promise<unknown> {
  link.rel ||= 'stylesheet';
  return new Promise((resolve) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', resolve);
    setTimeout(resolve, LONGEST_WAIT_MS);
  });
}
