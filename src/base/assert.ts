/** Throws if `condition` is false. Use it for conditions that only a bug can violate, never to validate input. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new Error(`Assertion failed: ${message}`);
}

/** Call this in the default branch of an exhaustive switch, so that an unhandled union member is a compile error. */
export function unreachable(value: never): never {
  throw new Error(`Unreachable: ${JSON.stringify(value)}`);
}
