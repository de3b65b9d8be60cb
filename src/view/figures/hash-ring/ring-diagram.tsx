import type { Point } from '#content/figures/drawing.ts';
import { svgCanvasClass } from '#view/ui/drawing/canvas.ts';
import styles from './hash-ring.module.css';
import {
  allRingServers,
  KEY_COUNT,
  computeServerPoints,
  hashToRingFraction,
  type RingServer,
  type ServerPoint,
} from './placement.ts';
import type { PlacedKey, RingState } from './ring-state.ts';

const RING_RADIUS = 124;
const OUTER_LANE_RADIUS = 104;
/** The distance between two keys that just do not touch. */
const KEY_GAP = 13;

interface RingPictureProps {
  readonly serverPrefix: string;
  readonly state: RingState;
  readonly keys: readonly PlacedKey[];
  readonly meaning: string;
  readonly onToggle: (server: RingServer) => void;
}

/** The servers' shares are arcs of the ring, and the keys lie inside it, each at the angle of its hash. */
export function HashRingDiagram({ serverPrefix, state, keys, meaning, onToggle }: RingPictureProps) {
  const { rule, servers, changed } = state;
  const points = computeServerPoints(serverPrefix, servers, rule);
  const places = placesOf(keys);
  const movedCount = keys.filter(({ movedFrom }) => movedFrom).length;
  return (
    <svg class={`${svgCanvasClass} ${styles.picture}`} viewBox="-144 -144 288 288" role="img" aria-label={meaning}>
      <circle class={styles.track} r={RING_RADIUS} />
      {points.map((point, index) => (
        <Arc key={point.hash} from={points.at(index - 1) as ServerPoint} to={point} />
      ))}
      {keys.map(({ hash, owner, movedFrom }, index) => (
        <g
          key={hash}
          class={styles.key}
          data-server={owner}
          data-moved={changed && movedFrom !== undefined}
          transform={`translate(${places[index]?.join(' ')})`}
        >
          <circle r="6" />
          {movedFrom && <text>{owner}</text>}
        </g>
      ))}
      {rule === 'one-point' &&
        computeServerPoints(serverPrefix, allRingServers, rule).map(({ server, hash }) => (
          <g
            key={server}
            class={styles.server}
            data-server={server}
            data-absent={!servers.includes(server)}
            transform={`translate(${pointAt(hashToRingFraction(hash), RING_RADIUS).join(' ')})`}
            onClick={() => onToggle(server)}
          >
            <circle class={styles.target} r="24" />
            <circle r="14" />
            <text>{server}</text>
          </g>
        ))}
      <text class={styles.count} y="-8">
        {changed ? movedCount : KEY_COUNT}
      </text>
      <text class={styles.unit} y="19">
        {changed ? `of ${KEY_COUNT} moved` : 'keys'}
      </text>
    </svg>
  );
}

/** The part of the ring that ends at a server's point. If it also begins there, it is the whole ring. */
function Arc({ from, to }: { readonly from: ServerPoint; readonly to: ServerPoint }) {
  const start = hashToRingFraction(from.hash);
  const length = (hashToRingFraction(to.hash) - start + 1) % 1 || 1;
  const halves = [0.5, 1].map((share) => pointAt(start + share * length, RING_RADIUS).join(' '));
  const path = halves.map((end) => `A${RING_RADIUS} ${RING_RADIUS} 0 0 1 ${end}`).join('');
  return <path class={styles.arc} data-server={to.server} d={`M${pointAt(start, RING_RADIUS).join(' ')}${path}`} />;
}

const pointAt = (turn: number, radius: number): Point => [
  Math.round(10 * radius * Math.sin(2 * Math.PI * turn)) / 10,
  Math.round(-10 * radius * Math.cos(2 * Math.PI * turn)) / 10,
];

/** A key that would cover another one moves inwards, so that its angle stays true. */
function placesOf(keys: readonly PlacedKey[]): readonly Point[] {
  const places: Point[] = [];
  const isTaken = ([x, y]: Point) => places.some((other) => Math.hypot(x - other[0], y - other[1]) < KEY_GAP);
  for (const { hash } of keys) {
    let radius = OUTER_LANE_RADIUS;
    while (radius > 0 && isTaken(pointAt(hashToRingFraction(hash), radius))) radius--;
    places.push(pointAt(hashToRingFraction(hash), radius));
  }
  return places;
}
