/** What the schema, the content check and the screen all have to know about the diagram of an outage. */

export const DIAGRAM_SIZE = { width: 280, height: 156 } as const;

/** The name under which a moment changes a wire. */
export const getOutageWireKey = ({ from, to }: { readonly from: string; readonly to: string }): string =>
  `${from}>${to}`;
