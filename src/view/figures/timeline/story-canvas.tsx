/**
 * Draws a story that has been laid out. Every tap changes it, so it needs far fewer elements than `SceneCanvas` would use:
 * all wires of one kind are a single path, and a label keeps its element when it moves.
 */
import type { ComponentChildren, VNode } from 'preact';
import { groupBy } from '#base/group-by.ts';
import type { Point } from '#content/figures/drawing.ts';
import type { Scene } from '#content/figures/scene.ts';
import { PILL_LINE_HEIGHT } from '#view/figures/pictures/pill-size.ts';
import { BarShape, NoteShape } from '#view/figures/pictures/scene-shapes.tsx';
import sceneCss from '#view/figures/pictures/scene.module.css';
import { svgCanvasClass as canvasClass } from '#view/ui/drawing/canvas.ts';
import { Cross, NodeShape } from '#view/ui/drawing/shapes.tsx';
import { envelopePath } from './envelope.ts';
import type { StoryLayout } from './lay-out-story.ts';
import type { TimelineShape } from './timeline-sheet.ts';
import styles from './timeline.module.css';

interface StoryCanvasProps {
  readonly layout: StoryLayout;
  /** Drawn below everything else. */
  readonly background?: ComponentChildren;
  /** Drawn above everything else. */
  readonly children?: ComponentChildren;
}

export function StoryCanvas({
  layout: { scene, width, height, shapes, envelopes },
  background,
  children,
}: StoryCanvasProps): VNode {
  const { meaning, wires = [], bars = [], nodes = [], crosses = [], notes = [] } = scene;
  const kinds = groupBy(wires, ({ state, tone }) => `${state} ${tone}`);
  const seen = new Map<string, number>();
  const keyOf = (text: string): string => `${text} ${seen.set(text, (seen.get(text) ?? 0) + 1).get(text)}`;
  return (
    <div class={`${sceneCss.scene} ${styles.story}`}>
      <svg class={canvasClass} viewBox={`0 0 ${width} ${height}`} role="img" aria-label={meaning}>
        {bars.map((bar, index) => bar.tone === 'frame' && <BarShape key={index} {...bar} />)}
        {background}
        {shapes.map((shape, index) => !shape.lines && <Rectangle key={index} {...shape} />)}
        {[...kinds].map(([kind, all]) => (
          <path
            key={kind}
            class={styles.wires}
            data-state={all[0]?.state}
            data-tone={all[0]?.tone}
            d={all.map(lineOf).join('')}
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
          <NoteShape key={keyOf(note.text)} {...note} />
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

/** A story's wires run between points. */
function lineOf({ from, to, hasArrow }: NonNullable<Scene['wires']>[number]): string {
  const [fromX, fromY] = from as Point;
  const [x, y] = to as Point;
  const angle = Math.atan2(y - fromY, x - fromX);
  const barb = (turn: number): string => rounded(x - 6.4 * Math.cos(angle + turn), y - 6.4 * Math.sin(angle + turn));
  return `M${rounded(fromX, fromY)}L${rounded(x, y)}${hasArrow ? `M${barb(0.67)}L${rounded(x, y)}L${barb(-0.67)}` : ''}`;
}

const rounded = (x: number, y: number): string => `${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10}`;
