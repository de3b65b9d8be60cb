/**
 * Appends a question's unit to a number. Authors write units in the plural, so a unit that looks plural is omitted
 * after 1, to avoid "1 rows".
 */
export function appendUnit(formattedNumber: string, unit: string): string {
  const looksPlural = /^([a-z-]{2,}s|people)$/.test(unit);
  return formattedNumber === '1' && looksPlural ? formattedNumber : `${formattedNumber} ${unit}`.trim();
}
