import type { Drawing, DrawingNode, DrawingWire, Point } from '#content/figures/drawing.ts';
import styles from './drawing.module.css';
import { getEdgePoint, getNodeHalfSize, pointAlong } from './geometry.ts';
import { Cross, WireMessage, NodeShape, TextShape } from './shapes.tsx';
import { Wire } from './wire.tsx';

interface DrawingViewProps {
  /** A course need not have drawings, and nothing stands in for one that is missing. */
  readonly drawing: Drawing | undefined;
  /** Set it if the words beside the drawing say all that a listener needs, as in a link. */
  readonly isDecorative?: boolean;
}

/** Draws a drawing of the course, as wide as its container and in the container's hue. */
export function DrawingView({ drawing, isDecorative = false }: DrawingViewProps) {
  if (!drawing) return null;
  const { meaning, isWide } = drawing;
  const spoken = isDecorative || !meaning ? { 'aria-hidden': true } : ({ role: 'img', 'aria-label': meaning } as const);
  return (
    <svg class={styles.canvas} viewBox={`0 0 ${isWide ? 320 : 160} 100`} {...spoken}>
      <DrawingParts {...drawing} />
    </svg>
  );
}

/** The inside of a drawing, for a canvas of another size. */
export function DrawingParts({ nodes, wires = [], notes = [] }: Pick<Drawing, 'nodes' | 'wires' | 'notes'>) {
  const laid = wires.map((wire) => layOutWire(wire, nodes));
  return (
    <>
      {laid.map((wire, index) => (
        <Wire key={index} {...wire} />
      ))}
      {nodes.map((node) => (
        <NodeShape key={node.id} {...node} />
      ))}
      {laid.map((wire, index) => (
        <WireOverlay key={index} {...wire} />
      ))}
      {notes.map((note, index) => (
        <TextShape key={index} {...note} />
      ))}
    </>
  );
}

interface LaidWire extends Omit<DrawingWire, 'from' | 'to'> {
  readonly from: Point;
  readonly to: Point;
  /** Where the line ends, which is before the node if it has an arrow. */
  readonly tip: Point;
}

export function layOutWire(wire: DrawingWire, nodes: readonly DrawingNode[]): LaidWire {
  const nodeAt = (end: DrawingWire['to']) => nodes.find(({ id }) => id === end);
  const pointAt = (end: DrawingWire['to']): Point => (typeof end === 'string' ? (nodeAt(end)?.at ?? [0, 0]) : end);
  const from = pointAt(wire.from);
  const to = pointAt(wire.to);
  const target = nodeAt(wire.to);
  const arrivesFrom: Point = wire.isCurved ? [from[0], to[1]] : from;
  return {
    ...wire,
    from,
    to,
    tip: wire.hasArrow && target ? getEdgePoint(arrivesFrom, to, getNodeHalfSize(target)) : to,
  };
}

/** The cross and the message of a wire. If it has both, the message has not reached the cross yet. */
export function WireOverlay({ from, to, state, hue, isCurved, message }: LaidWire) {
  const isCut = state === 'cut';
  const at = (share: number): Point => pointAlong(from, to, share, isCurved);
  return (
    <g data-hue={hue}>
      {isCut && <Cross at={at(message ? 0.64 : 0.5)} />}
      {message && <WireMessage at={at(message.along ?? (isCut ? 0.36 : 0.5))} label={message.label} />}
    </g>
  );
}
