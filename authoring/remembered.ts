/**
 * Computes the result only once for each object, for as long as that object lives. Nothing in a course is ever changed in
 * place, so the result cannot go stale, provided that it depends on nothing but the object.
 */
export function remembered<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const results = new WeakMap<Key, Value>();
  return (key) => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key) as Value;
  };
}
