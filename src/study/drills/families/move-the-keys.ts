import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import {
  sampleWithMistakes,
  buildAnswerOptions,
  type CandidateAnswers,
  type WithMistakes,
} from '../candidate-answers.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

interface Ring {
  /** The ring positions of the servers that stay, in ascending order. */
  readonly staying: readonly number[];
  /** The ring positions of the server that joins or leaves. */
  readonly changing: readonly number[];
  readonly isJoining: boolean;
  /** The ring position (hash) of each key. */
  readonly keys: readonly number[];
  /** The replication factor. */
  readonly copies: number;
}

const RING_SIZE = 100;
const KEY_COUNT = 6;

/** Asks how many keys move when a server joins or leaves a consistent-hashing ring. */
export const moveTheKeys: DrillFamily<WithMistakes<Ring>> = {
  id: 'move-the-keys',
  title: 'How many keys move on this ring?',

  draw: (random, level) => sampleWithMistakes(random, () => drawRing(random, level), listAnswers),

  ask(ring) {
    const { changing, isJoining, copies: replicationFactor, mistakes } = ring;
    const movedKeys = findAffectedKeys(ring, clockwiseDistance, replicationFactor);
    const ruleText =
      replicationFactor === 1 ? 'belongs to the next server point' : 'is replicated on the next two servers';
    const changeText = isJoining
      ? `A server joins at ${changing[0]}`
      : `The server at points ${changing.join(' and ')} leaves`;
    const question =
      replicationFactor === 1 ? 'How many of these keys move?' : 'How many of these keys are copied to it?';
    return {
      kind: 'single',
      text: `A ring runs clockwise from 0 to ${RING_SIZE - 1} and wraps around. Each key ${ruleText} after its hash. ${changeText}.`,
      prompt: question,
      picture: buildPicture(ring, []),
      options: buildAnswerOptions(listAnswers(ring), mistakes, ` of ${KEY_COUNT}`),
      solution: {
        text: `Go clockwise from each key and check whether this server is ${replicationFactor === 1 ? 'the first one' : 'one of the first two'} you reach. ${movedKeys.length === 0 ? 'That isn’t true for any key' : `That’s true for ${movedKeys.length > 1 ? 'keys' : 'key'} ${formatList(movedKeys)}`}.`,
        picture: buildPicture(ring, movedKeys),
      },
    };
  },
};

const sortAscending = (positions: readonly number[]): readonly number[] => positions.toSorted((a, b) => a - b);

/** The points are in clockwise order but not to scale, because close neighbours would overlap. */
function buildPicture(
  { staying, changing, isJoining, keys }: Ring,
  movedKeys: readonly number[],
): PictureOf<'network'> {
  const servers = isJoining ? staying : sortAscending([...staying, ...changing]);
  const points = sortAscending([...staying, ...changing, ...keys]);
  const ids = points.map(getPointId);
  const topRowLength = Math.ceil(ids.length / 2) - 1;
  return {
    kind: 'network',
    meaning: `Before the change, the ring has server points at ${formatList(servers)}, and keys at ${formatList(keys)}.`,
    caption: `Servers are filled, and keys are open. The dashed server ${isJoining ? 'joins' : 'leaves'}.`,
    // The built-in ring layout would take seven rows, which is too tall for a phone. This one runs along the top row,
    // through one point on the right, back along the bottom row and through one point on the left.
    places: [
      ids.slice(0, topRowLength).join(' '),
      `${ids.at(-1)} . . . . . ${ids[topRowLength]}`,
      ids
        .slice(topRowLength + 1, -1)
        .toReversed()
        .join(' '),
    ],
    nodes: points.map((point) => ({
      id: getPointId(point),
      label: String(point),
      ...(staying.includes(point) && { state: 'filled' }),
      ...(changing.includes(point) && { state: 'faint' }),
      ...(movedKeys.includes(point) && { tone: 'strong' }),
    })),
    wires: ids.map((to, index) => ({ from: ids.at(index - 1) ?? to, to, hasArrow: true })),
  };
}

const getPointId = (point: number): string => `point-${point}`;

/**
 * At level 1 a server joins, at level 2 a server with two points leaves, and at level 3 one joins a ring with two
 * replicas per key.
 */
function drawRing(random: Random, level: DrillLevel): Ring {
  const positions = shuffle([...Array(RING_SIZE).keys()], random);
  // Each call removes its positions from the pool, so no two points coincide.
  const takePositions = (count: number) => sortAscending(positions.splice(0, count));
  return {
    staying: takePositions(level === 1 ? 3 : 4),
    changing: takePositions(level === 2 ? 2 : 1),
    isJoining: level !== 2,
    keys: takePositions(KEY_COUNT),
    copies: level === 3 ? 2 : 1,
  };
}

type DistanceFunction = (key: number, point: number) => number;

const clockwiseDistance: DistanceFunction = (key, point) => (point - key + RING_SIZE) % RING_SIZE;
const anticlockwiseDistance: DistanceFunction = (key, point) => clockwiseDistance(point, key);
const shortestDistance: DistanceFunction = (key, point) =>
  Math.min(clockwiseDistance(key, point), anticlockwiseDistance(key, point));

/** Returns the `count` points that are closest to the key, as measured by `distance`. */
const findNearestPoints = (
  key: number,
  points: readonly number[],
  distance: DistanceFunction,
  count: number,
): readonly number[] => points.toSorted((a, b) => distance(key, a) - distance(key, b)).slice(0, count);

/** Returns the keys that the joining or leaving server stores while it's on the ring. */
const findAffectedKeys = (
  { staying, changing, keys }: Ring,
  distance: DistanceFunction,
  replicaCount: number,
): readonly number[] =>
  keys.filter((key) =>
    findNearestPoints(key, [...staying, ...changing], distance, replicaCount).some((point) => changing.includes(point)),
  );

function listAnswers(ring: Ring): CandidateAnswers {
  const { staying, changing, keys, copies: replicationFactor } = ring;
  const countKeys = (distance: DistanceFunction, replicaCount = replicationFactor) =>
    findAffectedKeys(ring, distance, replicaCount).length;
  // The next server clockwise from each changing point, and the keys that those servers store when the joining or
  // leaving server isn't on the ring.
  const neighbours = changing.flatMap((point) => findNearestPoints(point, staying, clockwiseDistance, 1));
  const neighbourKeys = keys.filter((key) =>
    findNearestPoints(key, staying, clockwiseDistance, replicationFactor).some((point) => neighbours.includes(point)),
  );
  const firstPointKeys = findAffectedKeys(
    { ...ring, changing: changing.slice(0, 1), staying: [...staying, ...changing.slice(1)] },
    clockwiseDistance,
    replicationFactor,
  );
  return [
    [
      'moved',
      countKeys(clockwiseDistance),
      'Only the keys that map to this server move, and the rest stay where they are.',
    ],
    [
      'first-copies-only',
      countKeys(clockwiseDistance, 1),
      'This leaves out the keys for which the new server is the second replica.',
    ],
    ['first-point-only', firstPointKeys.length, 'This counts only one of the server’s two points.'],
    [
      'wrong-direction',
      countKeys(anticlockwiseDistance),
      'This goes anticlockwise from each key, but a key’s server is found by going clockwise.',
    ],
    [
      'nearest-server',
      countKeys(shortestDistance),
      'This takes the nearest server on either side, but a lookup only goes clockwise.',
    ],
    [
      'all-of-the-neighbour',
      neighbourKeys.length,
      'This also counts keys that the next server has both before and after the change.',
    ],
    ['nothing-moves', 0, 'Lookups use the new ring, so any keys that map to this server have to move.'],
    [
      'everything-moves',
      KEY_COUNT,
      'Most keys would move if you took the hash modulo the number of servers, but a ring leaves the other arcs alone.',
    ],
  ];
}
