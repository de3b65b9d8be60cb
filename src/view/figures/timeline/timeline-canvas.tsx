/**
 * Draws a timeline's layout. Every tap changes the timeline, so this uses far fewer DOM elements than
 * `PixelPictureView` would: all wires of one kind share a single path, and a label keeps its element when it moves.
 */
import type { ComponentChildren, VNode } from 'preact';
import { groupBy } from '#base/group-by.ts';
import type { Point } from '#content/figures/drawing.ts';
import type { PixelPicture } from '#content/figures/pixel-picture.ts';
import { PILL_LINE_HEIGHT } from '#view/figures/pictures/pill-size.ts';
import { BarShape, NoteShape } from '#view/figures/pictures/pixel-shapes.tsx';
import pictureStyles from '#view/figures/pictures/picture.module.css';
import { svgCanvasClass as canvasClass } from '#view/ui/drawing/canvas.ts';
import { Cross, NodeShape } from '#view/ui/drawing/shapes.tsx';
import { envelopePath } from './envelope.ts';
import type { TimelineLayout } from './lay-out-in-order.ts';
import type { TimelineShape } from './timeline-sheet.ts';
import styles from './timeline.module.css';

interface TimelineCanvasProps {
  readonly layout: TimelineLayout;
  /** Drawn behind the timeline's events. */
  readonly background?: ComponentChildren;
  /** Drawn on top of everything else. */
  readonly children?: ComponentChildren;
}

export function TimelineCanvas({
  layout: { pixels, width, height, shapes, envelopes },
  background,
  children,
}: TimelineCanvasProps): VNode {
  const { meaning, wires = [], bars = [], nodes = [], crosses = [], notes = [] } = pixels;
  const wiresByKind = groupBy(wires, ({ state, tone }) => `${state} ${tone}`);
  const countByText = new Map<string, number>();
  // A label's key is its text plus an occurrence number, so the key stays the same when the label moves.
  const nextNoteKey = (text: string): string =>
    `${text} ${countByText.set(text, (countByText.get(text) ?? 0) + 1).get(text)}`;
  return (
    <div class={`${pictureStyles.pixels} ${styles.drawn}`}>
      <svg class={canvasClass} viewBox={`0 0 ${width} ${height}`} role="img" aria-label={meaning}>
        {bars.map((bar, index) => bar.tone === 'frame' && <BarShape key={index} {...bar} />)}
        {background}
        {shapes.map((shape, index) => !shape.lines && <Rectangle key={index} {...shape} />)}
        {[...wiresByKind].map(([kind, group]) => (
          <path
            key={kind}
            class={styles.wires}
            data-state={group[0]?.state}
            data-tone={group[0]?.tone}
            d={group.map(toWirePath).join('')}
          />
        ))}
        {bars.map((bar, index) => bar.tone !== 'frame' && <BarShape key={index} {...bar} />)}
        <path class={styles.envelopes} d={envelopes.map(envelopePath).join('')} />
        {nodes.map((node, index) => (
          <NodeShape key={index} {...node} />
        ))}
        {crosses.map(({ at }, index) => (
          <Cross key={index} at={at} />
        ))}
        {shapes.map((shape, index) => shape.lines && <Rectangle key={index} {...shape} />)}
        {notes.map((note) => (
          <NoteShape key={nextNoteKey(note.text)} {...note} />
        ))}
        {children}
      </svg>
    </div>
  );
}

function Rectangle({ kind, at: [x, y], size: [width, height], lines, tone }: TimelineShape): VNode {
  const rect = (
    <rect data-shape={kind} {...{ x, y, width, height }} rx={Math.min(kind === 'pill' ? 10 : 5, width / 2)} />
  );
  if (!lines) return rect;
  return (
    <g data-tone={tone}>
      {rect}
      {lines.map((line, index) => (
        <text key={index} x={x + width / 2} y={y + height / 2 + (index - (lines.length - 1) / 2) * PILL_LINE_HEIGHT}>
          {line}
        </text>
      ))}
    </g>
  );
}

/**
 * Returns the SVG path of a wire and its arrowhead. The casts are safe because a timeline's wires never refer to node
 * IDs.
 */
function toWirePath({ from, to, hasArrow }: NonNullable<PixelPicture['wires']>[number]): string {
  const [fromX, fromY] = from as Point;
  const [x, y] = to as Point;
  const angle = Math.atan2(y - fromY, x - fromX);
  // Each side of the arrowhead is 6.4 units long, and is turned `angleOffset` radians from the wire.
  const arrowheadPoint = (angleOffset: number): string =>
    formatPoint(x - 6.4 * Math.cos(angle + angleOffset), y - 6.4 * Math.sin(angle + angleOffset));
  return `M${formatPoint(fromX, fromY)}L${formatPoint(x, y)}${hasArrow ? `M${arrowheadPoint(0.67)}L${formatPoint(x, y)}L${arrowheadPoint(-0.67)}` : ''}`;
}

const formatPoint = (x: number, y: number): string => `${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10}`;
