/** Makes any later change to the value throw, including a change to a map or a set inside it. */
export function deepFreeze<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  const isCollection = value instanceof Map || value instanceof Set;
  if (isCollection) {
    for (const method of ['add', 'set', 'delete', 'clear']) {
      Object.defineProperty(value, method, { value: refuseChange });
    }
  }
  Object.freeze(value);
  for (const part of isCollection ? value.values() : Object.values(value)) deepFreeze(part);
  return value;
}

function refuseChange(): never {
  throw new TypeError('This collection is frozen.');
}
