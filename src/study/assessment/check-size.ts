/** How many questions a check asks. It stands apart from the draw, so that Today can use it without loading that. */
export const ITEMS_PER_CHECK = 10;

/** How many of them are about each objective, at least. */
export const CHECK_ITEMS_PER_OBJECTIVE = 2;
