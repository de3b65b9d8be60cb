import type { ComponentType } from 'preact';
import type { ContentService } from '#device/services/content/content-service.ts';

/** The values of a route's `:name` parameters. */
export type RouteParams = Readonly<Record<string, string>>;

/**
 * Describes a screen to the router. `load` only reads course content, so that the build can prerender the page. The
 * screen's model reads the learner's progress after the screen has mounted.
 */
export interface Screen<Data> {
  /** Resolves to `undefined` if the page does not exist. */
  readonly load: (params: RouteParams, content: ContentService) => Promise<Data | undefined>;
  /** Whether to hide the navigation tabs, so that the learner can concentrate on one thing. */
  readonly isFocused?: boolean;
  /** Names an activity, such as "review". If the learner leaves it to look something up, a button leads back to it. */
  readonly activity?: string;
  /** The document title, without the app's name, which is appended. */
  readonly title: (data: Data) => string;
  /** The text for link previews. Defaults to the course's description. */
  readonly description?: (data: Data) => string;
  /** Rendered inside the layout's `main` element. It must start with the screen's header and have exactly one `h1`. */
  readonly View: ComponentType<{ readonly data: Data; readonly params: RouteParams }>;
}

export const formatDocumentTitle = (title: string): string => `${title} · Quorum`;
