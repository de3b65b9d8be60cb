/**
 * Loads stylesheets on demand. A prerendered page only inlines the styles that it needs itself, and lists the
 * stylesheets in inactive links (see `build/site/page-html.ts`). The Today page also lists a small stylesheet that covers
 * everything up to the first card.
 */

/** How long to wait for a stylesheet before continuing without it. Cached styles load well within this time. */
const LOAD_TIMEOUT_MS = 3_000;

const loadPromises = new WeakMap<HTMLLinkElement, Promise<unknown>>();

/** Loads the full stylesheet, which is needed for everything except Today and plain cards. */
export const loadAllStyles = (): Promise<unknown> | undefined =>
  loadStylesheet('link[data-late=stylesheet], link[data-on-demand=stylesheet]');

/**
 * Loads the styles for the page at `path`. For a returning learner, `boot.js` has already requested the small
 * stylesheet.
 */
export function loadPageStyles(path: string): Promise<unknown> | undefined {
  const isDailyPage = path === '/' || path === '/review/';
  return (isDailyPage ? loadStylesheet('link[data-daily=stylesheet][rel]') : undefined) ?? loadAllStyles();
}

/**
 * Returns a promise that resolves when the stylesheet has loaded, failed or timed out, or `undefined` if no link
 * matches.
 */
function loadStylesheet(selector: string): Promise<unknown> | undefined {
  const link = document.querySelector<HTMLLinkElement>(selector);
  if (link === null) return undefined;
  if (!loadPromises.has(link)) loadPromises.set(link, link.sheet ? Promise.resolve() : activateLink(link));
  return loadPromises.get(link);
}

function activateLink(link: HTMLLinkElement): Promise<unknown> {
  link.rel ||= 'stylesheet';
  return new Promise((resolve) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', resolve);
    setTimeout(resolve, LOAD_TIMEOUT_MS);
  });
}
