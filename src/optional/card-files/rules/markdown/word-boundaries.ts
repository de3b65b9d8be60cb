/** Distinguishes markup around words from the same symbols inside a word, as in `i==n` or `a[i](x)`. */

/**
 * In scripts that are written without spaces, markup comes between letters, so those letters don't count as word
 * characters.
 */
const UNSPACED_SCRIPT_PATTERN = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\p{scx=Thai}]/u;

export const isWordCharacter = (character = ''): boolean =>
  /[\p{L}\p{M}\p{N}]/u.test(character) && !UNSPACED_SCRIPT_PATTERN.test(character);

/** Whether the character can end an identifier or an expression. */
export const canEndExpression = (character = ''): boolean =>
  isWordCharacter(character) || character === ')' || character === ']';

export const isOnlyLetters = (text: string): boolean => /^[\p{L}\p{M}]+$/u.test(text);

/**
 * Whether the `==` at `index` and the next one mark `inside` as a highlight, as opposed to being comparisons. A
 * highlight can also cover just the start or end of a word.
 */
export function isHighlight(text: string, index: number, inside: string): boolean {
  const before = text[index - 1] ?? '';
  const after = text[index + inside.length + '===='.length] ?? '';
  // Rule out `===`, and a `==` directly before a closing bracket or quotation mark.
  if (before === '=' || /^(?:[)\]]|["']\s)/.test(inside)) return false;
  // After an identifier, as in `i==n`, it's only a highlight if it covers just the last letters of a word.
  if (canEndExpression(before)) return isOnlyLetters(inside) && !isWordCharacter(after);
  // A highlight that ends in the middle of a word can't contain spaces.
  return !isWordCharacter(after) || !/\s/.test(inside);
}
