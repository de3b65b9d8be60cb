/** Opens a page, which means loading the code and the content of its screen. */
import { h, type ComponentType, type VNode } from 'preact';
import type { ContentService } from '#device/services/content/content-service.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { toCanonicalPath } from './canonical-path.ts';
import { matchRoute, type Tab } from './routes.ts';

export interface Page {
  /** Without the base path, with a trailing slash. */
  readonly path: string;
  readonly tab: Tab | null;
  readonly title: string;
  readonly description?: string | undefined;
  /** `null` if this page only says that the address is wrong or the page unavailable. */
  readonly screen: Screen<unknown> | null;
  readonly view: () => VNode;
}

/** The key gives every page a new instance of its screen, so that no screen inherits the state of another page. */
const show =
  <Props extends object>(View: ComponentType<Props>, key: string, props: Props) =>
  (): VNode =>
    h(View as ComponentType<object>, { key, ...props });

const fallbackPage = (path: string, title: string, view: () => VNode): Page => ({
  path,
  tab: null,
  title,
  screen: null,
  view,
});

async function openRoute(path: string, content: ContentService): Promise<Page | undefined> {
  const match = matchRoute(path);
  if (match === undefined) return undefined;
  const { tab, open } = match.route;
  const screen = await open();
  const data = await screen.load(match.params, content);
  if (data === undefined) return undefined;
  const view = show(screen.View, path, { data, params: match.params });
  return { path, tab, screen, title: screen.title(data), description: screen.description?.(data), view };
}

/**
 * Loads a page's code and content. If they are unavailable, the result is a page that says so, whose own code has been
 * on the device since the first visit.
 */
export async function openPage(anyPath: string, content: ContentService): Promise<Page> {
  const path = toCanonicalPath(anyPath);
  try {
    const page = await openRoute(path, content);
    if (page) return page;
    const { NotFound } = await import('./not-found.tsx');
    return fallbackPage(path, 'Page not found', show(NotFound, path, {}));
  } catch (error) {
    const { PageUnavailable } = await import('./page-unavailable.tsx');
    return fallbackPage(path, 'Not on this device', show(PageUnavailable, path, { error }));
  }
}
