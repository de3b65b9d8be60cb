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
/** The furthest that a key is drawn from the centre of the ring. */
const MAX_KEY_RADIUS = 104;
/** The minimum distance between the centres of two keys, so that they don't touch. */
const MIN_KEY_DISTANCE = 13;

interface HashRingDiagramProps {
  readonly serverPrefix: string;
  readonly state: RingState;
  readonly keys: readonly PlacedKey[];
  /** The diagram's text alternative for screen readers. */
  readonly altText: string;
  readonly onToggle: (server: RingServer) => void;
}

/** Draws each server's range as an arc of the ring, and each key inside the ring at the angle of its hash. */
export function HashRingDiagram({ serverPrefix, state, keys, altText, onToggle }: HashRingDiagramProps) {
  const { rule, servers, lastToggledServer } = state;
  const points = computeServerPoints(serverPrefix, servers, rule);
  const keyPositions = layOutKeys(keys);
  const movedCount = keys.filter(({ movedFrom }) => movedFrom).length;
  return (
    <svg class={`${svgCanvasClass} ${styles.picture}`} viewBox="-144 -144 288 288" role="img" aria-label={altText}>
      <circle class={styles.track} r={RING_RADIUS} />
      {points.map((point, index) => (
        <Arc key={point.hash} from={points.at(index - 1) as ServerPoint} to={point} />
      ))}
      {keys.map(({ hash, owner, movedFrom }, index) => (
        <g
          key={hash}
          class={styles.key}
          data-server={owner}
          data-moved={lastToggledServer && movedFrom !== undefined}
          transform={`translate(${keyPositions[index]?.join(' ')})`}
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
            transform={`translate(${polarToPoint(hashToRingFraction(hash), RING_RADIUS).join(' ')})`}
            onClick={() => onToggle(server)}
          >
            <circle class={styles.target} r="24" />
            <circle r="14" />
            <text>{server}</text>
          </g>
        ))}
      <text class={styles.count} y="-8">
        {lastToggledServer ? movedCount : KEY_COUNT}
      </text>
      <text class={styles.unit} y="19">
        {lastToggledServer ? `of ${KEY_COUNT} moved` : 'keys'}
      </text>
    </svg>
  );
}

/** The segment of the ring that ends at a server's point. If it also starts there, it's the whole ring. */
function Arc({ from, to }: { readonly from: ServerPoint; readonly to: ServerPoint }) {
  const start = hashToRingFraction(from.hash);
  // `+ 1` and `% 1` handle an arc that wraps past the top, and `|| 1` turns a length of 0 into the whole ring.
  const length = (hashToRingFraction(to.hash) - start + 1) % 1 || 1;
  // Draw it in two halves, because a single SVG arc can't form a full circle.
  const halfArcEnds = [0.5, 1].map((fraction) => polarToPoint(start + fraction * length, RING_RADIUS).join(' '));
  const path = halfArcEnds.map((end) => `A${RING_RADIUS} ${RING_RADIUS} 0 0 1 ${end}`).join('');
  return (
    <path class={styles.arc} data-server={to.server} d={`M${polarToPoint(start, RING_RADIUS).join(' ')}${path}`} />
  );
}

/** Converts a position around the ring (0 to 1, clockwise from the top) to x and y, rounded to one decimal place. */
const polarToPoint = (ringFraction: number, radius: number): Point => [
  Math.round(10 * radius * Math.sin(2 * Math.PI * ringFraction)) / 10,
  Math.round(-10 * radius * Math.cos(2 * Math.PI * ringFraction)) / 10,
];

/** Positions the keys. A key that would overlap another moves inwards, which preserves its angle. */
function layOutKeys(keys: readonly PlacedKey[]): readonly Point[] {
  const positions: Point[] = [];
  const isOccupied = ([x, y]: Point) =>
    positions.some((position) => Math.hypot(x - position[0], y - position[1]) < MIN_KEY_DISTANCE);
  for (const { hash } of keys) {
    let radius = MAX_KEY_RADIUS;
    while (radius > 0 && isOccupied(polarToPoint(hashToRingFraction(hash), radius))) radius--;
    positions.push(polarToPoint(hashToRingFraction(hash), radius));
  }
  return positions;
}
