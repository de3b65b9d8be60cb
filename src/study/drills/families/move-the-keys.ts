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
  /** The points of the servers that stay, in rising order. */
  readonly staying: readonly number[];
  /** The points of the server that joins or leaves. */
  readonly changing: readonly number[];
  readonly isJoining: boolean;
  readonly keys: readonly number[];
  readonly copies: number;
}

const SIZE = 100;
const KEY_COUNT = 6;

export const moveTheKeys: DrillFamily<WithMistakes<Ring>> = {
  id: 'move-the-keys',
  title: 'How many keys move on this ring?',

  draw: (random, level) => sampleWithMistakes(random, () => drawRing(random, level), answersOf),

  ask(ring) {
    const { changing, isJoining, copies, mistakes } = ring;
    const moved = keysOfChanging(ring, clockwise, copies);
    const rule = copies === 1 ? 'belongs to the next server point' : 'is replicated on the next two servers';
    const change = isJoining
      ? `A server joins at ${changing[0]}`
      : `The server at points ${changing.join(' and ')} leaves`;
    const question = copies === 1 ? 'How many of these keys move?' : 'How many of these keys are copied to it?';
    return {
      kind: 'single',
      text: `A ring runs clockwise from 0 to ${SIZE - 1} and wraps around. Each key ${rule} after its hash. ${change}.`,
      prompt: question,
      picture: pictureOf(ring, []),
      options: buildAnswerOptions(answersOf(ring), mistakes, ` of ${KEY_COUNT}`),
      solution: {
        text: `Go clockwise from each key and check whether this server is ${copies === 1 ? 'the first one' : 'one of the first two'} you reach. ${moved.length === 0 ? 'That isn’t true for any key' : `That’s true for ${moved.length > 1 ? 'keys' : 'key'} ${formatList(moved)}`}.`,
        picture: pictureOf(ring, moved),
      },
    };
  },
};

const rising = (places: readonly number[]): readonly number[] => places.toSorted((one, other) => one - other);

/** The points are in clockwise order, but not to scale, because neighbours could overlap. */
function pictureOf({ staying, changing, isJoining, keys }: Ring, moved: readonly number[]): PictureOf<'network'> {
  const servers = isJoining ? staying : rising([...staying, ...changing]);
  const points = rising([...staying, ...changing, ...keys]);
  const ids = points.map(idOf);
  const top = Math.ceil(ids.length / 2) - 1;
  return {
    kind: 'network',
    meaning: `Before the change, the ring has server points at ${formatList(servers)}, and keys at ${formatList(keys)}.`,
    caption: `Servers are filled, and keys are open. The dashed server ${isJoining ? 'joins' : 'leaves'}.`,
    // The built-in ring layout would take seven rows, which is too tall for a phone.
    places: [
      ids.slice(0, top).join(' '),
      `${ids.at(-1)} . . . . . ${ids[top]}`,
      ids
        .slice(top + 1, -1)
        .toReversed()
        .join(' '),
    ],
    nodes: points.map((point) => ({
      id: idOf(point),
      label: String(point),
      ...(staying.includes(point) && { state: 'filled' }),
      ...(changing.includes(point) && { state: 'faint' }),
      ...(moved.includes(point) && { tone: 'strong' }),
    })),
    wires: ids.map((to, index) => ({ from: ids.at(index - 1) ?? to, to, hasArrow: true })),
  };
}

const idOf = (point: number): string => `point-${point}`;

function drawRing(random: Random, level: DrillLevel): Ring {
  const places = shuffle([...Array(SIZE).keys()], random);
  const take = (count: number) => rising(places.splice(0, count));
  return {
    staying: take(level === 1 ? 3 : 4),
    changing: take(level === 2 ? 2 : 1),
    isJoining: level !== 2,
    keys: take(KEY_COUNT),
    copies: level === 3 ? 2 : 1,
  };
}

type Distance = (key: number, point: number) => number;

const clockwise: Distance = (key, point) => (point - key + SIZE) % SIZE;
const backwards: Distance = (key, point) => clockwise(point, key);
const eitherWay: Distance = (key, point) => Math.min(clockwise(key, point), backwards(key, point));

const nearest = (key: number, points: readonly number[], distance: Distance, count: number): readonly number[] =>
  points.toSorted((one, other) => distance(key, one) - distance(key, other)).slice(0, count);

/** The keys of which the changing server has a copy while it is on the ring. */
const keysOfChanging = ({ staying, changing, keys }: Ring, distance: Distance, copies: number): readonly number[] =>
  keys.filter((key) =>
    nearest(key, [...staying, ...changing], distance, copies).some((point) => changing.includes(point)),
  );

function answersOf(ring: Ring): CandidateAnswers {
  const { staying, changing, keys, copies } = ring;
  const count = (distance: Distance, copyCount = copies) => keysOfChanging(ring, distance, copyCount).length;
  const neighbours = changing.flatMap((point) => nearest(point, staying, clockwise, 1));
  const ofNeighbours = keys.filter((key) =>
    nearest(key, staying, clockwise, copies).some((point) => neighbours.includes(point)),
  );
  const ofFirstPoint = keysOfChanging(
    { ...ring, changing: changing.slice(0, 1), staying: [...staying, ...changing.slice(1)] },
    clockwise,
    copies,
  );
  return [
    ['moved', count(clockwise), 'Only the keys that map to this server move, and the rest stay where they are.'],
    [
      'first-copies-only',
      count(clockwise, 1),
      'This leaves out the keys for which the new server is the second replica.',
    ],
    ['first-point-only', ofFirstPoint.length, 'This counts only one of the server’s two points.'],
    [
      'wrong-direction',
      count(backwards),
      'This goes anticlockwise from each key, but a key’s server is found by going clockwise.',
    ],
    [
      'nearest-server',
      count(eitherWay),
      'This takes the nearest server on either side, but a lookup only goes clockwise.',
    ],
    [
      'all-of-the-neighbour',
      ofNeighbours.length,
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
