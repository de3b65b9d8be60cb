import type { CoverDrawing, DrawingNode, DrawingWire, Point } from '#content/figures/drawing.ts';
import styles from './drawing.module.css';
import { getEdgePoint, getNodeHalfSize, pointAlong } from './geometry.ts';
import { Cross, WireMessage, NodeShape, TextShape } from './shapes.tsx';
import { Wire } from './wire.tsx';

interface DrawingViewProps {
  /** Drawings are optional in a course, and there's no placeholder for a missing one. */
  readonly drawing: CoverDrawing | undefined;
  /** Hides the drawing from screen readers. Set it if the adjacent text says all they need, as in a link. */
  readonly isDecorative?: boolean;
}

/** Renders one of the course's drawings, using its container's width and hue. */
export function DrawingView({ drawing, isDecorative = false }: DrawingViewProps) {
  if (!drawing) return null;
  const { meaning, isWide } = drawing;
  const ariaProps =
    isDecorative || !meaning ? { 'aria-hidden': true } : ({ role: 'img', 'aria-label': meaning } as const);
  return (
    <svg class={styles.canvas} viewBox={`0 0 ${isWide ? 320 : 160} 100`} {...ariaProps}>
      <DrawingParts {...drawing} />
    </svg>
  );
}

/** Renders a drawing's shapes without the `svg` element, for use on a canvas of a different size. */
export function DrawingParts({ nodes, wires = [], notes = [] }: Pick<CoverDrawing, 'nodes' | 'wires' | 'notes'>) {
  const positionedWires = wires.map((wire) => layOutWire(wire, nodes));
  return (
    <>
      {positionedWires.map((wire, index) => (
        <Wire key={index} {...wire} />
      ))}
      {nodes.map((node) => (
        <NodeShape key={node.id} {...node} />
      ))}
      {positionedWires.map((wire, index) => (
        <WireOverlay key={index} {...wire} />
      ))}
      {notes.map((note, index) => (
        <TextShape key={index} {...note} />
      ))}
    </>
  );
}

interface PositionedWire extends Omit<DrawingWire, 'from' | 'to'> {
  readonly from: Point;
  readonly to: Point;
  /** Where the line ends. With an arrowhead, this is just outside the target node. */
  readonly tip: Point;
}

/** Resolves a wire's ends, which can be node IDs, to points. */
export function layOutWire(wire: DrawingWire, nodes: readonly DrawingNode[]): PositionedWire {
  const findNode = (end: DrawingWire['to']) => nodes.find(({ id }) => id === end);
  const resolvePoint = (end: DrawingWire['to']): Point =>
    typeof end === 'string' ? (findNode(end)?.at ?? [0, 0]) : end;
  const from = resolvePoint(wire.from);
  const to = resolvePoint(wire.to);
  const target = findNode(wire.to);
  // A curved wire arrives horizontally.
  const approachPoint: Point = wire.isCurved ? [from[0], to[1]] : from;
  return {
    ...wire,
    from,
    to,
    tip: wire.hasArrow && target ? getEdgePoint(approachPoint, to, getNodeHalfSize(target)) : to,
  };
}

/** Draws a wire's cross and message. If it has both, the message is shown on its way to the cross. */
export function WireOverlay({ from, to, state, hue, isCurved, message }: PositionedWire) {
  const isCut = state === 'cut';
  const pointOnWire = (progress: number): Point => pointAlong(from, to, progress, isCurved);
  return (
    <g data-hue={hue}>
      {isCut && <Cross at={pointOnWire(message ? 0.64 : 0.5)} />}
      {message && <WireMessage at={pointOnWire(message.along ?? (isCut ? 0.36 : 0.5))} label={message.label} />}
    </g>
  );
}
