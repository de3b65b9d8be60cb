/**
 * Caches the result for each object, for as long as that object is alive. `compute` must only depend on its argument,
 * which must never be mutated.
 */
export function memoiseByObject<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const results = new WeakMap<Key, Value>();
  return (key) => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key) as Value;
  };
}

/**
 * Caches the result for each string. Entries are never evicted, which is fine because a course is only a few megabytes.
 */
export function memoiseByText<Value>(compute: (text: string) => Value): (text: string) => Value {
  const results = new Map<string, Value>();
  return (text) => {
    if (!results.has(text)) results.set(text, compute(text));
    return results.get(text) as Value;
  };
}
