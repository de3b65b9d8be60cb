/** Wide letter spacing is a setting that applies to table cells, so a table has to allow for it in its column widths. */
export const isWideLettersOn = (): boolean => document.documentElement.dataset['letters'] === 'wide';

/** These match `reading.css`. */
const LETTER_SPACING_EM = 0.12;
const WORD_SPACING_EM = 0.16;

/** Returns how much wider the setting makes this text. */
export const getWideLettersExtraPx = (text: string, fontSizePx: number): number =>
  fontSizePx * (text.length * LETTER_SPACING_EM + (text.split(' ').length - 1) * WORD_SPACING_EM);
