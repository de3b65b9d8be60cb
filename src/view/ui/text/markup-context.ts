import { createContext, type ComponentChildren } from 'preact';

/**
 * Resolves the references in markup to links and citation numbers. The screen provides this, because the markup only
 * contains IDs.
 */
export interface MarkupReferences {
  /**
   * Renders a reference to a concept, for example as a link or as a term that shows its definition when tapped. Without
   * this function, the reference is plain text.
   */
  readonly concept?: (id: string, content: ComponentChildren) => ComponentChildren;
  /** Returns the URL of a section, given as `<module>/<id>`. Without this function, section links are plain text. */
  readonly hrefOfSection?: (section: string) => string;
  /** Returns the number of a source in the page's list of sources, or `undefined` to hide the citation. */
  readonly numberOf: (source: string) => number | undefined;
  /** Handles a click on a citation, which by default jumps to the list of sources. */
  readonly showSource?: (source: string, event: MouseEvent) => void;
}

export const MarkupContext = createContext<MarkupReferences>({ numberOf: () => undefined });
