/** Builds the cells for one row of a grid. Solutions highlight the rows that determine the answer. */
export const toGridCells = (texts: readonly (string | number)[], isHighlighted = false) =>
  texts.map((text) => ({ text: `${text}`, ...(isHighlighted && { mark: 'current' as const }) }));
