import type { ComponentChildren } from 'preact';
import type { Scene } from '#content/figures/scene.ts';
import { svgCanvasClass as canvasClass } from '#view/ui/drawing/canvas.ts';
import { Cross, NodeShape } from '#view/ui/drawing/shapes.tsx';
import { layOutWire, WireOverlay } from '#view/ui/drawing/drawing-view.tsx';
import { Wire } from '#view/ui/drawing/wire.tsx';
import type { PictureLayout } from './lay-out-picture.ts';
import { BarShape, ChartShape, LogShape, NoteShape } from './scene-shapes.tsx';
import styles from './scene.module.css';

interface SceneCanvasProps {
  readonly canvas: PictureLayout;
  /** The scene before a change. What has been added since then fades in. */
  readonly before: Scene;
  /** Drawn on the same canvas, but outside the image, so that it can hold controls. */
  readonly children?: ComponentChildren;
}

type PartKind = 'bars' | 'charts' | 'wires' | 'logs' | 'nodes' | 'crosses' | 'notes';
type PartOf<Kind extends PartKind> = NonNullable<Scene[Kind]>[number];

const keyOf = (part: PartOf<PartKind>): string => part.id ?? JSON.stringify(part);

/** Draws the parts of a scene, each where it says. */
export function SceneCanvas({ canvas: { scene, width, height }, before, children }: SceneCanvasProps) {
  const { meaning, nodes = [] } = scene;
  const viewBox = `0 0 ${width} ${height}`;
  const layer = <Kind extends PartKind>(kind: Kind, draw: (part: PartOf<Kind>) => ComponentChildren) => {
    const partsOf = (each: Scene): readonly PartOf<Kind>[] => each[kind] ?? [];
    const earlier = new Set(partsOf(before).map(keyOf));
    const drawn = [...new Map(partsOf(scene).map((part) => [keyOf(part), part]))].map(([key, part]) => {
      const shape = draw(part);
      const tone = 'tone' in part ? part.tone : undefined;
      return (
        shape && (
          <g key={key} class={earlier.has(key) ? undefined : styles.added} data-tone={tone}>
            {shape}
          </g>
        )
      );
    });
    return <g>{drawn}</g>;
  };
  return (
    <div class={styles.scene}>
      <svg class={canvasClass} viewBox={viewBox} role="img" aria-label={meaning}>
        {layer('bars', (bar) => bar.tone === 'frame' && <BarShape {...bar} />)}
        {layer('wires', (wire) => (
          <Wire {...layOutWire(wire, nodes)} />
        ))}
        {layer('bars', (bar) => bar.tone !== 'frame' && <BarShape {...bar} />)}
        {layer('charts', ChartShape)}
        {layer('logs', LogShape)}
        {layer('nodes', NodeShape)}
        {layer(
          'wires',
          (wire) => (wire.message ?? wire.state === 'cut') && <WireOverlay {...layOutWire(wire, nodes)} />,
        )}
        {layer('crosses', Cross)}
        {layer('notes', NoteShape)}
      </svg>
      {children && (
        <svg class={canvasClass} viewBox={viewBox} role="none">
          {children}
        </svg>
      )}
    </div>
  );
}
