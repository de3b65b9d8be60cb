/** Definitions for outage diagrams that are shared by the schema, the content linter and the screen. */

/** The size of the diagram's SVG `viewBox`, which is also the coordinate space that authors position its parts in. */
export const DIAGRAM_SIZE = { width: 280, height: 156 } as const;

/**
 * Returns a key such as `app>db` that identifies a wire (an arrow between two parts), so that each step of the outage's
 * story can restyle it.
 */
export const getOutageWireKey = ({ from, to }: { readonly from: string; readonly to: string }): string =>
  `${from}>${to}`;
