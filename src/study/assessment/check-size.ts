/** This is in its own file so that the Today screen can use it without loading `check-draw.ts`. */
export const ITEMS_PER_CHECK = 10;

export const CHECK_MINUTES = 5;

/** The number of slots that a draw reserves for each objective. */
export const CHECK_ITEMS_PER_OBJECTIVE = 2;
