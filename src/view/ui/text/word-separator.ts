/**
 * A no-break space. Browsers drop a normal space at the end of a line, which makes screen readers join the words on
 * either side.
 */
export const WORD_SEPARATOR = '\u00A0';
