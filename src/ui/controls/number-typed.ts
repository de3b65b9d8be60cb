const GROUPED = /^[-+]?[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/;
const PLAIN = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i;

/**
 * Reads a number the way people type it, so "1,234" is 1234 and "1,5" is 1.5. Returns `undefined` if the text is not a
 * number.
 */
export function numberTyped(value: string): number | undefined {
  const text = value.replaceAll(/[\s_']/g, '').replace('\u2212', '-');
  if (GROUPED.test(text)) return Number(text.replaceAll(',', ''));
  const pointed = text.replace(',', '.');
  return PLAIN.test(pointed) ? Number(pointed) : undefined;
}
