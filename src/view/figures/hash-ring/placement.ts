/** Computes which server owns each key under three placement rules, independently of how the ring is drawn. */
import { computeChecksum } from '#base/checksum.ts';

export const allRingServers = ['A', 'B', 'C', 'D', 'E'] as const;
export type RingServer = (typeof allRingServers)[number];

/** The hash modulo the number of servers, or consistent hashing with one point or many (virtual nodes) per server. */
export type PlacementRule = 'remainder' | 'one-point' | 'many-points';

export const KEY_COUNT = 60;
export const VIRTUAL_NODE_COUNT = 32;
/** `computeChecksum` returns a 53-bit hash, written in base 36. */
const HASH_SPACE_SIZE = 2 ** 53;

export interface ServerPoint {
  readonly server: RingServer;
  readonly hash: number;
}

const computeHash = (text: string): number => parseInt(computeChecksum(text), 36);

/** Returns a hash's position around the ring, from 0 (inclusive) to 1 (exclusive). */
export const hashToRingFraction = (hash: number): number => hash / HASH_SPACE_SIZE;

/** Hashes the keys `<prefix>1`, `<prefix>2` and so on. */
export const computeKeyHashes = (prefix: string): readonly number[] =>
  Array.from({ length: KEY_COUNT }, (_, index) => computeHash(`${prefix}${index + 1}`));

/** Returns the servers' points in clockwise order. The `remainder` rule has no points. */
export function computeServerPoints(
  prefix: string,
  servers: readonly RingServer[],
  rule: PlacementRule,
): readonly ServerPoint[] {
  const pointsPerServer = { remainder: 0, 'one-point': 1, 'many-points': VIRTUAL_NODE_COUNT }[rule];
  return servers
    .flatMap((server) =>
      Array.from({ length: pointsPerServer }, (_, index) => ({
        server,
        hash: computeHash(`${prefix}${server}#${index}`),
      })),
    )
    .toSorted((a, b) => a.hash - b.hash);
}

/** Returns the owner of each key. There must be at least one server. */
export function computeKeyOwners(
  keyHashes: readonly number[],
  prefix: string,
  servers: readonly RingServer[],
  rule: PlacementRule,
): readonly RingServer[] {
  if (rule === 'remainder') return keyHashes.map((keyHash) => servers[keyHash % servers.length] as RingServer);
  const points = computeServerPoints(prefix, servers, rule);
  // A key belongs to the next point clockwise, wrapping around to the first point.
  return keyHashes.map((keyHash) => (points.find(({ hash }) => hash >= keyHash) ?? (points[0] as ServerPoint)).server);
}
