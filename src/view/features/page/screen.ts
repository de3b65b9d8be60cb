import type { ComponentType } from 'preact';
import type { ContentService } from '#device/services/content/content-service.ts';

/** The values of a route's `:names`. */
export type RouteParams = Readonly<Record<string, string>>;

/**
 * What the router needs to know about a screen. `load` reads only the content, so that the build can prerender the
 * page. The progress of the learner is read by the model of the screen after it has been mounted.
 */
export interface Screen<Data> {
  /** Resolves to `undefined` if the page does not exist. */
  readonly load: (params: RouteParams, content: ContentService) => Promise<Data | undefined>;
  /** Whether to hide the tabs, so that the learner can concentrate on one thing. */
  readonly isFocused?: boolean;
  /** The document's title, to which the name of the app is added. */
  readonly title: (data: Data) => string;
  /** What the preview of a link says, in place of the description of the course. */
  readonly description?: (data: Data) => string;
  /**
   * The content of the `main` element, which the layout provides. It begins with the header of the screen, and has one
   * `h1`.
   */
  readonly View: ComponentType<{ readonly data: Data; readonly params: RouteParams }>;
}

export const formatDocumentTitle = (title: string): string => `${title} · Quorum`;
