/**
 * Computes the result only once for each object, for as long as that object lives. Nothing in a course is ever changed in
 * place, so the result cannot go stale, provided that it depends on nothing but the object.
 */
export function memoiseByObject<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const results = new WeakMap<Key, Value>();
  return (key) => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key) as Value;
  };
}

/** The same for texts. They are never forgotten, which is fine for the few megabytes of a course. */
export function memoiseByText<Value>(compute: (text: string) => Value): (text: string) => Value {
  const results = new Map<string, Value>();
  return (text) => {
    if (!results.has(text)) results.set(text, compute(text));
    return results.get(text) as Value;
  };
}
