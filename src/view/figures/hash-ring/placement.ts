/** Which server owns which key, under each of three rules. It knows nothing about how the ring is drawn. */
import { computeChecksum } from '#base/checksum.ts';

export const allRingServers = ['A', 'B', 'C', 'D', 'E'] as const;
export type RingServer = (typeof allRingServers)[number];

/** The hash modulo the number of servers, or a ring on which each server has one point or many. */
export type PlacementRule = 'remainder' | 'one-point' | 'many-points';

export const KEY_COUNT = 60;
export const VIRTUAL_NODE_COUNT = 32;
const HASHES = 2 ** 53;

export interface ServerPoint {
  readonly server: RingServer;
  readonly hash: number;
}

const hashOf = (text: string): number => parseInt(computeChecksum(text), 36);

/** How far round the ring a hash lies, from 0 up to 1. */
export const hashToRingFraction = (hash: number): number => hash / HASHES;

export const computeKeyHashes = (prefix: string): readonly number[] =>
  Array.from({ length: KEY_COUNT }, (_, index) => hashOf(`${prefix}${index + 1}`));

/** The points of these servers in clockwise order. The remainder uses no points. */
export function computeServerPoints(
  prefix: string,
  servers: readonly RingServer[],
  rule: PlacementRule,
): readonly ServerPoint[] {
  const length = { remainder: 0, 'one-point': 1, 'many-points': VIRTUAL_NODE_COUNT }[rule];
  return servers
    .flatMap((server) =>
      Array.from({ length }, (_, index) => ({ server, hash: hashOf(`${prefix}${server}#${index}`) })),
    )
    .toSorted((one, other) => one.hash - other.hash);
}

/** The owner of each key. There must be at least one server. */
export function computeKeyOwners(
  keys: readonly number[],
  prefix: string,
  servers: readonly RingServer[],
  rule: PlacementRule,
): readonly RingServer[] {
  if (rule === 'remainder') return keys.map((key) => servers[key % servers.length] as RingServer);
  const points = computeServerPoints(prefix, servers, rule);
  return keys.map((key) => (points.find(({ hash }) => hash >= key) ?? (points[0] as ServerPoint)).server);
}
