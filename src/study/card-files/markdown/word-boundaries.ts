/** Tells a mark that stands around words from the same sign inside a word, as in `i==n` or `a[i](x)`. */

/** Scripts that are written without spaces have their marks between letters, so those count as no part of a word. */
const UNSPACED = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\p{scx=Thai}]/u;

export const isWordCharacter = (sign = ''): boolean => /[\p{L}\p{M}\p{N}]/u.test(sign) && !UNSPACED.test(sign);

/** Whether this sign can be the last of a name or an expression. */
export const canEndExpression = (sign = ''): boolean => isWordCharacter(sign) || sign === ')' || sign === ']';

export const isOnlyLetters = (text: string): boolean => /^[\p{L}\p{M}]+$/u.test(text);

/** Whether the `==` at `index` and the next one enclose `inside`. They may also pick out the start or the end of a word. */
export function isHighlight(text: string, index: number, inside: string): boolean {
  const before = text[index - 1] ?? '';
  const after = text[index + inside.length + '===='.length] ?? '';
  if (before === '=' || /^(?:[)\]]|["']\s)/.test(inside)) return false;
  if (canEndExpression(before)) return isOnlyLetters(inside) && !isWordCharacter(after);
  return !isWordCharacter(after) || !/\s/.test(inside);
}
