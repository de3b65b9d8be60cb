/** Freezes a value recursively, so that any later mutation throws, including in nested maps and sets. */
export function deepFreeze<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  const isCollection = value instanceof Map || value instanceof Set;
  if (isCollection) {
    for (const method of ['add', 'set', 'delete', 'clear']) {
      Object.defineProperty(value, method, { value: throwFrozenError });
    }
  }
  Object.freeze(value);
  for (const child of isCollection ? value.values() : Object.values(value)) deepFreeze(child);
  return value;
}

function throwFrozenError(): never {
  throw new TypeError('This collection is frozen.');
}
