/** Browsers drop a plain space at the end of a line, and a screen reader then runs the two lines into one word. */
export const WORD_SEPARATOR = '\u00A0';
