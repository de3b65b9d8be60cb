import type { ComponentChildren } from 'preact';
import type { PixelPicture } from '#content/figures/pixel-picture.ts';
import { svgCanvasClass as canvasClass } from '#view/ui/drawing/canvas.ts';
import { Cross, NodeShape } from '#view/ui/drawing/shapes.tsx';
import { layOutWire, WireOverlay } from '#view/ui/drawing/drawing-view.tsx';
import { Wire } from '#view/ui/drawing/wire.tsx';
import type { PictureLayout } from './lay-out-picture.ts';
import { BarShape, ChartShape, LogShape, NoteShape } from './pixel-shapes.tsx';
import styles from './picture.module.css';

interface PixelPictureViewProps {
  readonly layout: PictureLayout;
  /** The picture before it changed. Any parts that have been added since then fade in. */
  readonly previousPixels: PixelPicture;
  /** Drawn in the same coordinates but outside the `img` role, so that it can contain controls. */
  readonly children?: ComponentChildren;
}

type PartKind = 'bars' | 'charts' | 'wires' | 'logs' | 'nodes' | 'crosses' | 'notes';
type PartOf<Kind extends PartKind> = NonNullable<PixelPicture[Kind]>[number];

const keyOf = (part: PartOf<PartKind>): string => part.id ?? JSON.stringify(part);

/** Draws the parts of a picture at their own coordinates, in layers from back to front. */
export function PixelPictureView({
  layout: { pixels, width, height },
  previousPixels,
  children,
}: PixelPictureViewProps) {
  const { meaning, nodes = [] } = pixels;
  const viewBox = `0 0 ${width} ${height}`;
  const renderLayer = <Kind extends PartKind>(kind: Kind, draw: (part: PartOf<Kind>) => ComponentChildren) => {
    const getParts = (source: PixelPicture): readonly PartOf<Kind>[] => source[kind] ?? [];
    const previousKeys = new Set(getParts(previousPixels).map(keyOf));
    // The map removes parts with duplicate keys. `draw` returns a falsy value for a part that isn't in this layer.
    const elements = [...new Map(getParts(pixels).map((part) => [keyOf(part), part]))].map(([key, part]) => {
      const shape = draw(part);
      const tone = 'tone' in part ? part.tone : undefined;
      return (
        shape && (
          <g key={key} class={previousKeys.has(key) ? undefined : styles.added} data-tone={tone}>
            {shape}
          </g>
        )
      );
    });
    return <g>{elements}</g>;
  };
  return (
    <div class={styles.pixels}>
      <svg class={canvasClass} viewBox={viewBox} role="img" aria-label={meaning}>
        {renderLayer('bars', (bar) => bar.tone === 'frame' && <BarShape {...bar} />)}
        {renderLayer('wires', (wire) => (
          <Wire {...layOutWire(wire, nodes)} />
        ))}
        {renderLayer('bars', (bar) => bar.tone !== 'frame' && <BarShape {...bar} />)}
        {renderLayer('charts', ChartShape)}
        {renderLayer('logs', LogShape)}
        {renderLayer('nodes', NodeShape)}
        {renderLayer(
          'wires',
          (wire) => (wire.message ?? wire.state === 'cut') && <WireOverlay {...layOutWire(wire, nodes)} />,
        )}
        {renderLayer('crosses', Cross)}
        {renderLayer('notes', NoteShape)}
      </svg>
      {children && (
        <svg class={canvasClass} viewBox={viewBox} role="none">
          {children}
        </svg>
      )}
    </div>
  );
}
