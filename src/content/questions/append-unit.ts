/**
 * Appends a question's unit to a number. Authors write units in the plural, so a unit that looks plural is omitted
 * after 1, to avoid "1 rows".
 */
export function appendUnit(number: string, unit: string): string {
  const isPlural = /^([a-z-]{2,}s|people)$/.test(unit);
  return number === '1' && isPlural ? number : `${number} ${unit}`.trim();
}
