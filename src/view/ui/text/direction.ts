/** Matches text that starts with a character from a right-to-left script, such as Hebrew or Arabic. */
const RTL_PATTERN = /^[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/**
 * Browsers detect text direction from the first letter, but a Hebrew or Arabic sentence about computing often starts
 * with a Latin name. So this also returns `rtl` if most words in the first 1,000 characters are right-to-left.
 */
export function detectTextDirection(text: string): 'ltr' | 'rtl' {
  const words = text.slice(0, 1000).match(/\p{L}[\p{L}\p{M}]*/gu) ?? [];
  const rtlWords = words.filter((word) => RTL_PATTERN.test(word));
  return RTL_PATTERN.test(words[0] ?? '') || 2 * rtlWords.length > words.length ? 'rtl' : 'ltr';
}
