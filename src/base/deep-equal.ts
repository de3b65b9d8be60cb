/**
 * Compares primitives, arrays, plain objects, maps and sets. An object's keys may be in any order, and a key whose
 * value is `undefined` counts as missing, so a value equals its copy from JSON. A map's or set's order does matter. Any
 * other object, such as a date, only equals itself.
 */
export function isDeepEqual(a: unknown, b: unknown): boolean {
  if (a === b || Object.is(a, b)) return true;
  if (Array.isArray(a)) {
    return Array.isArray(b) && a.length === b.length && a.findIndex((item, i) => !isDeepEqual(item, b[i])) < 0;
  }
  if (a instanceof Map) return b instanceof Map && isDeepEqual([...a], [...b]);
  if (a instanceof Set) return b instanceof Set && isDeepEqual([...a], [...b]);
  if (!isPlainObject(a) || !isPlainObject(b)) return false;
  return (
    Object.keys(a).every((key) => isDeepEqual(a[key], Object.hasOwn(b, key) ? b[key] : undefined)) &&
    Object.keys(b).every((key) => Object.hasOwn(a, key) || b[key] === undefined)
  );
}

const isPlainObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  Object.prototype.toString.call(value) === '[object Object]';
