const RIGHT_TO_LEFT = /^[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/**
 * A browser takes the direction of a text from its first letter, but a Hebrew or Arabic sentence on computing often
 * begins with a Latin name. So a text also runs from the right if most of its first words do.
 */
export function detectTextDirection(text: string): 'ltr' | 'rtl' {
  const words = text.slice(0, 1000).match(/\p{L}[\p{L}\p{M}]*/gu) ?? [];
  const fromRight = words.filter((word) => RIGHT_TO_LEFT.test(word));
  return RIGHT_TO_LEFT.test(words[0] ?? '') || 2 * fromRight.length > words.length ? 'rtl' : 'ltr';
}
