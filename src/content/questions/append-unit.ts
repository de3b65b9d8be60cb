/** A number with the unit of a question, which is written in the plural. After a 1 it is left out, as "1 rows" is wrong. */
export function appendUnit(number: string, unit: string): string {
  const isPlural = /^([a-z-]{2,}s|people)$/.test(unit);
  return number === '1' && isPlural ? number : `${number} ${unit}`.trim();
}
