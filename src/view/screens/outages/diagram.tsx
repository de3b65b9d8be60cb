import type { CoverDrawing, Point } from '#content/figures/drawing.ts';
import { DIAGRAM_SIZE, getOutageWireKey } from '#content/outages/outage-diagram.ts';
import type { DiagramOverrides, OutageDiagram } from '#content/outages/outage.ts';
import { svgCanvasClass } from '#view/ui/drawing/canvas.ts';
import { getNodeHalfSize } from '#view/ui/drawing/geometry.ts';
import { TextShape } from '#view/ui/drawing/shapes.tsx';
import { DrawingParts } from '#view/ui/drawing/drawing-view.tsx';
import styles from './diagram.module.css';

interface OutageDiagramViewProps {
  readonly diagram: OutageDiagram;
  /** Changes to the diagram's parts and wires at this moment. */
  readonly overrides: DiagramOverrides;
  /** A description of the diagram for screen readers. */
  readonly meaning: string;
  /** The IDs of the parts that have evidence. */
  readonly tappablePartIds?: readonly string[];
  /** The IDs of the parts whose evidence the learner has looked at. */
  readonly seenPartIds?: readonly string[];
  /** The ID of the part that the text beside the diagram refers to. */
  readonly highlightedPart?: string | undefined;
  /** Called with the ID of the part that was tapped. */
  readonly onTap?: (part: string) => void;
}

const { width, height } = DIAGRAM_SIZE;

/**
 * An outage's system diagram. A part is one of its nodes, and evidence is what the learner finds by tapping a part.
 * Each part that has evidence gets a button on top of it.
 */
export function OutageDiagramView({
  diagram,
  overrides,
  meaning,
  tappablePartIds = [],
  seenPartIds = [],
  highlightedPart,
  onTap,
}: OutageDiagramViewProps) {
  const parts = diagram.parts.map((part) => ({ ...part, ...overrides.parts?.[part.id] }));
  const notes = parts.flatMap(({ name, note }) => (note ? [`${name}: ${note}.`] : []));
  const partsWithEvidence = parts.filter(({ id }) => tappablePartIds.includes(id));
  return (
    <div class={styles.diagram}>
      <svg
        class={svgCanvasClass}
        viewBox={`0 0 ${width} ${height}`}
        role="img"
        aria-label={[meaning, ...notes].join(' ')}
      >
        {diagram.areas?.map((area) => (
          <Area key={area.name} {...area} />
        ))}
        {parts.map(({ id, name, at }) => id === highlightedPart && <HighlightHalo key={id} name={name} at={at} />)}
        <DrawingParts {...buildDrawing(diagram, overrides)} />
        <g class={styles.notes} data-notes>
          {parts.map(
            ({ id, at, note, hasCrown }) =>
              note && <TextShape key={id} at={getNotePosition(at, hasCrown)} text={note} />,
          )}
        </g>
        {partsWithEvidence.map(
          ({ id, name, at }) => !seenPartIds.includes(id) && <UnseenBadge key={id} name={name} at={at} />,
        )}
      </svg>
      {partsWithEvidence.map(({ id, name, at }) => (
        <button
          key={id}
          type="button"
          class={styles.target}
          ref={(button) => positionButton(button, { name, at })}
          aria-label={seenPartIds.includes(id) ? `Look at ${name} again` : `Look at ${name}`}
          onClick={() => onTap?.(id)}
        />
      ))}
    </div>
  );
}

/**
 * Positions a button over its part. The content security policy blocks style attributes in prerendered pages, so this
 * has to be done from script.
 */
function positionButton(button: HTMLElement | null, { name, at: [x, y] }: PartPlacement): void {
  if (!button) return;
  button.style.left = toPercentage(x, width);
  button.style.top = toPercentage(y, height);
  button.style.width = toPercentage(2 * getHalfWidth(name) + 8, width);
}

/**
 * Returns the position of a part's note. Notes go below their parts, except in the top row, where the wires lead down.
 * There they go above, unless the part has a crown.
 */
const getNotePosition = ([x, y]: Point, hasCrown = false): Point => [
  x,
  y < 0.4 * height && !hasCrown ? y - 23 : y + 23,
];

const toPercentage = (value: number, total: number): string => `${(100 * value) / total}%`;
const getHalfWidth = (name: string): number => getNodeHalfSize({ label: name })[0];

function buildDrawing(
  { parts, wires }: OutageDiagram,
  overrides: DiagramOverrides,
): Pick<CoverDrawing, 'nodes' | 'wires'> {
  return {
    nodes: parts.map(({ id, name, at }) => {
      const { state, hasCrown } = overrides.parts?.[id] ?? {};
      return { id, at, label: name, state, hasCrown };
    }),
    wires: wires.map((wire) => {
      const state = overrides.wires?.[getOutageWireKey(wire)];
      return state === 'busy' ? { ...wire, hasArrow: true, message: {} } : { ...wire, hasArrow: true, state };
    }),
  };
}

/** A labelled rectangle behind the parts, which groups them. */
function Area({ name, from: [left, top], to: [right, bottom] }: NonNullable<OutageDiagram['areas']>[number]) {
  return (
    <g class={styles.area}>
      <rect x={left} y={top} width={right - left} height={bottom - top} rx="12" />
      <text x={left + 9} y={top + 10}>
        {name}
      </text>
    </g>
  );
}

interface PartPlacement {
  readonly name: string;
  readonly at: Point;
}

function HighlightHalo({ name, at: [x, y] }: PartPlacement) {
  const halfWidth = getHalfWidth(name) + 5;
  return <rect class={styles.halo} x={x - halfWidth} y={y - 17} width={2 * halfWidth} height="34" rx="17" />;
}

/**
 * Marks evidence that hasn't been looked at. It's in the left corner, because a part that's down has a cross in the
 * right one.
 */
const UnseenBadge = ({ name, at: [x, y] }: PartPlacement) => (
  <g class={styles.unseen} transform={`translate(${x - getHalfWidth(name) + 1} ${y - 13})`}>
    <circle r="7.5" />
    <text>?</text>
  </g>
);
