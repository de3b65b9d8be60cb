/** Definitions for outage diagrams that are shared by the schema, the content check and the screen. */

export const DIAGRAM_SIZE = { width: 280, height: 156 } as const;

/** Returns the key that a moment uses to override a wire's appearance. */
export const getOutageWireKey = ({ from, to }: { readonly from: string; readonly to: string }): string =>
  `${from}>${to}`;
