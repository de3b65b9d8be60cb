/** Returns the ID of the element on the same page that a source's citations link to. */
export const sourceAnchor = (id: string) => `source-${id}`;
