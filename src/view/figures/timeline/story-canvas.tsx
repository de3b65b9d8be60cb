/**
 * Draws a story that has been laid out. Every tap changes it, so it needs far fewer elements than `SceneCanvas` would use:
 * all wires of one kind are a single path, and a label keeps its element when it moves.
 */
import type { ComponentChildren, VNode } from 'preact';
import { groupedBy } from '#base/grouped-by.ts';
import type { Point } from '#content/drawing.ts';
import type { Scene } from '#content/scene.ts';
import { Bar, Words } from '#figures/pictures/scene-parts.tsx';
import sceneCss from '#figures/pictures/scene.module.css';
import { canvas as canvasClass } from '#ui/drawing/canvas.ts';
import { Cross, Node } from '#ui/drawing/parts.tsx';
import { envelopeAt } from './envelope.ts';
import type { StoryLayout } from './lay-out-story.ts';
import css from './timeline.module.css';

interface StoryCanvasProps {
  readonly layout: StoryLayout;
  /** Drawn above everything else. */
  readonly children?: ComponentChildren;
}

export function StoryCanvas({ layout: { scene, width, height, inFlight }, children }: StoryCanvasProps): VNode {
  const { meaning, wires = [], bars = [], nodes = [], crosses = [], notes = [] } = scene;
  const kinds = groupedBy(wires, ({ state, tone }) => `${state} ${tone}`);
  const seen = new Map<string, number>();
  const keyOf = (text: string): string => `${text} ${seen.set(text, (seen.get(text) ?? 0) + 1).get(text)}`;
  return (
    <div class={sceneCss.scene}>
      <svg class={canvasClass} viewBox={`0 0 ${width} ${height}`} role="img" aria-label={meaning}>
        {bars.map((bar, index) => bar.tone === 'frame' && <Bar key={index} {...bar} />)}
        {[...kinds].map(([kind, all]) => (
          <path
            key={kind}
            class={css.wires}
            data-state={all[0]?.state}
            data-tone={all[0]?.tone}
            d={all.map(lineOf).join('')}
          />
        ))}
        {bars.map((bar, index) => bar.tone !== 'frame' && <Bar key={index} {...bar} />)}
        <path class={css.envelopes} d={inFlight.flatMap(({ envelopes }) => envelopes.map(envelopeAt)).join('')} />
        {nodes.map((node, index) => (
          <Node key={index} {...node} />
        ))}
        {crosses.map(({ at }, index) => (
          <Cross key={index} at={at} />
        ))}
        {notes.map((note) => (
          <Words key={keyOf(note.text)} {...note} />
        ))}
        {children}
      </svg>
    </div>
  );
}

/** A story's wires run between points, and those with an arrow are level. */
function lineOf({ from, to, hasArrow }: NonNullable<Scene['wires']>[number]): string {
  const [[fromX, fromY], [x, y]] = [from, to] as [Point, Point];
  const back = x < fromX ? 5 : -5;
  return `M${fromX} ${fromY}L${x} ${y}${hasArrow ? `m${back} -4l${-back} 4l${back} 4` : ''}`;
}
