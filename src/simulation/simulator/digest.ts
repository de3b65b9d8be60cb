/**
 * Digests of states, which we store in proofs and share links. They don't depend on the order of an object's fields.
 * They do depend on field names, so renaming a field in a protocol's state or messages changes them.
 *
 * A set of states is digested by summing with `addDigests`, so the order of the states doesn't matter.
 */

/** A 64-bit number stored as two 32-bit halves, because BigInt arithmetic is slow. */
export interface Digest {
  readonly high: number;
  readonly low: number;
}

export const zeroDigest: Digest = { high: 0, low: 0 };

/**
 * Serialises a value as JSON, with every object's keys sorted. It only supports plain objects, arrays and primitives: a
 * `Map`, `Set` or `Date` becomes `{}`.
 */
export const canonicalJson = (value: unknown): string => toSortedJson(value, canonicalJson);

/**
 * Returns a version of `canonicalJson` that caches the JSON for every object, so that objects shared between values are
 * only serialised once. The values must never be mutated.
 */
export function createCachedCanonicalJson(): (value: unknown) => string {
  const cache = new WeakMap<object, string>();
  const serialise = (value: unknown): string => {
    if (value === null || typeof value !== 'object') return toSortedJson(value, serialise);
    const cachedJson = cache.get(value);
    if (cachedJson !== undefined) return cachedJson;
    const json = toSortedJson(value, serialise);
    cache.set(value, json);
    return json;
  };
  return serialise;
}

/** Serialises one level of a value. Like `JSON.stringify`, it omits fields that are `undefined`. */
function toSortedJson(value: unknown, serialiseChild: (child: unknown) => string): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value) ?? 'null';
  if (Array.isArray(value)) return `[${value.map(serialiseChild).join(',')}]`;
  const entries = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{${entries
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, field]) => `${JSON.stringify(key)}:${serialiseChild(field)}`)
    .join(',')}}`;
}

/**
 * Computes two 32-bit hashes of a string, and then mixes their bits so that similar strings get very different digests.
 * The first hash is FNV-1a. The second is seeded with the FNV prime and uses MurmurHash2's multiplier.
 *
 * Any change here invalidates the stored proofs and share links.
 */
export function hash64(text: string): Digest {
  let high = 0x811c9dc5;
  let low = 0x01000193;
  for (let index = 0; index < text.length; index++) {
    const codeUnit = text.charCodeAt(index);
    high = Math.imul(high ^ codeUnit, 0x01000193);
    low = Math.imul(low ^ codeUnit, 0x5bd1e995);
    low ^= low >>> 15;
  }
  return { high: mixBits(high ^ low), low: mixBits(low + high) };
}

/** MurmurHash3's 32-bit finaliser. */
function mixBits(value: number): number {
  let bits = value >>> 0;
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (bits ^ (bits >>> 16)) >>> 0;
}

/** Adds modulo 2^64, so a sum of digests doesn't depend on their order. */
export function addDigests(a: Digest, b: Digest): Digest {
  const low = a.low + b.low;
  const carry = low > 0xffffffff ? 1 : 0;
  return { high: (a.high + b.high + carry) >>> 0, low: low >>> 0 };
}

export const formatDigest = ({ high, low }: Digest): string =>
  high.toString(16).padStart(8, '0') + low.toString(16).padStart(8, '0');

/**
 * Returns the first eight hex digits of the state's digest. If `serialiser` has a `toJson`, its result is digested
 * instead.
 */
export const shortDigest = <State>(
  serialiser: { readonly toJson?: ((state: State) => unknown) | undefined },
  state: State,
): string => formatDigest(hash64(canonicalJson(serialiser.toJson?.(state) ?? state))).slice(0, 8);
