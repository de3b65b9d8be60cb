/** Opens a page by loading its screen's code and content. */
import { h, type ComponentType, type VNode } from 'preact';
import type { ContentService } from '#device/services/content/content-service.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { toCanonicalPath } from './navigation/canonical-path.ts';
import { PageUnavailable } from './shell/page-unavailable.tsx';
import { matchRoute, type Tab } from './routes.ts';

export interface Page {
  /** Excludes the base path, and ends with a slash. */
  readonly path: string;
  readonly tab: Tab | null;
  readonly title: string;
  readonly description?: string | undefined;
  /** `null` for the fallback pages, "Page not found" and "Not on this device". */
  readonly screen: Screen<unknown> | null;
  readonly view: () => VNode;
}

/**
 * Returns a function that renders `View`. The key gives each page a new instance of its screen, so that state never
 * carries over from another page.
 */
const createView =
  <Props extends object>(View: ComponentType<Props>, key: string, props: Props) =>
  (): VNode =>
    h(View as ComponentType<object>, { key, ...props });

const createFallbackPage = (path: string, title: string, view: () => VNode): Page => ({
  path,
  tab: null,
  title,
  screen: null,
  view,
});

/** Returns `undefined` if no route matches, or if its screen has no data for this URL. Throws if loading fails. */
async function openRoute(path: string, content: ContentService): Promise<Page | undefined> {
  const match = matchRoute(path);
  if (match === undefined) return undefined;
  const { tab, open } = match.route;
  const screen = await open();
  const data = await screen.load(match.params, content);
  if (data === undefined) return undefined;
  const view = createView(screen.View, path, { data, params: match.params });
  return { path, tab, screen, title: screen.title(data), description: screen.description?.(data), view };
}

/**
 * Loads a page's code and content. Returns "Page not found" for an unknown URL, and "Not on this device" if loading
 * fails. That page's own code is imported statically, so this never rejects.
 */
export async function openPage(rawPath: string, content: ContentService): Promise<Page> {
  const path = toCanonicalPath(rawPath);
  try {
    const page = await openRoute(path, content);
    if (page) return page;
    const { NotFound } = await import('./shell/not-found.tsx');
    return createFallbackPage(path, 'Page not found', createView(NotFound, path, {}));
  } catch (error) {
    return createFallbackPage(path, 'Not on this device', createView(PageUnavailable, path, { error }));
  }
}
