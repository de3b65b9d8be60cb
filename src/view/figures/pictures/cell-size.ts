/** The size and spacing of a log's cells in a pixel-based picture. */
export const CELL_WIDTH = 28;
export const CELL_HEIGHT = 22;
export const CELL_GAP = 4;
