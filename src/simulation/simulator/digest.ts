/**
 * Digests of states, which we store in proofs and shared links. They do not depend on the order of an object's fields,
 * or on the order in which a search finds the states. But they do depend on the names of the fields, so renaming a
 * field of a protocol's state or message changes them.
 */

/** A 64-bit number in two 32-bit halves, because 64-bit arithmetic on BigInt is slow. */
export interface Digest {
  readonly high: number;
  readonly low: number;
}

export const zeroDigest: Digest = { high: 0, low: 0 };

/** JSON in which the keys of every object are sorted. */
export const canonicalJson = (value: unknown): string => writeJson(value, canonicalJson);

/**
 * Returns a function like `canonicalJson` that remembers the text of every object, so that parts which several values
 * share are written only once. The values must never change.
 */
export function createCachedCanonicalJson(): (value: unknown) => string {
  const texts = new WeakMap<object, string>();
  const textOf = (value: unknown): string => {
    if (value === null || typeof value !== 'object') return writeJson(value, textOf);
    const known = texts.get(value);
    if (known !== undefined) return known;
    const text = writeJson(value, textOf);
    texts.set(value, text);
    return text;
  };
  return textOf;
}

function writeJson(value: unknown, textOf: (part: unknown) => string): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value) ?? 'null';
  if (Array.isArray(value)) return `[${value.map(textOf).join(',')}]`;
  const entries = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{${entries
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([key, field]) => `${JSON.stringify(key)}:${textOf(field)}`)
    .join(',')}}`;
}

/**
 * Two 32-bit hashes of a text, the first of which is FNV-1a. Their bits are then mixed, so that similar texts get very
 * different digests.
 */
export function hash64(text: string): Digest {
  let high = 0x811c9dc5;
  let low = 0x01000193;
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index);
    high = Math.imul(high ^ unit, 0x01000193);
    low = Math.imul(low ^ unit, 0x5bd1e995);
    low ^= low >>> 15;
  }
  return { high: mixBits(high ^ low), low: mixBits(low + high) };
}

function mixBits(value: number): number {
  let mixing = value >>> 0;
  mixing = Math.imul(mixing ^ (mixing >>> 16), 0x85ebca6b);
  mixing = Math.imul(mixing ^ (mixing >>> 13), 0xc2b2ae35);
  return (mixing ^ (mixing >>> 16)) >>> 0;
}

/** The sum modulo 2^64, which does not depend on the order of the digests. */
export function addDigests(one: Digest, other: Digest): Digest {
  const low = one.low + other.low;
  const carry = low > 0xffffffff ? 1 : 0;
  return { high: (one.high + other.high + carry) >>> 0, low: low >>> 0 };
}

export const formatDigest = ({ high, low }: Digest): string =>
  high.toString(16).padStart(8, '0') + low.toString(16).padStart(8, '0');

/** Eight digits that change with the state. */
export const shortDigest = <State>(
  system: { readonly toJson?: ((state: State) => unknown) | undefined },
  state: State,
): string => formatDigest(hash64(canonicalJson(system.toJson?.(state) ?? state))).slice(0, 8);
