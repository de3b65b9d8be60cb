/** The cells of a row in a grid. A solution highlights the rows that decide the answer. */
export const toGridCells = (texts: readonly (string | number)[], isHighlighted = false) =>
  texts.map((text) => ({ text: `${text}`, ...(isHighlighted && { mark: 'current' as const }) }));
