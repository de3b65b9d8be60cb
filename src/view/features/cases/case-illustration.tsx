import type { VNode } from 'preact';
import { svgCanvasClass } from '#view/ui/drawing/canvas.ts';
import { NodeShape } from '#view/ui/drawing/shapes.tsx';

const LINE_ENDS = [116, 92, 126, 96];
const SUSPECT_LINE = 2;

/** A design's sentences as lines, one of which is questioned. */
export const CaseIllustration = (): VNode => (
  <svg class={svgCanvasClass} viewBox="0 0 160 100">
    {LINE_ENDS.map((end, index) => {
      const y = 17 + 22 * index;
      const isSuspect = index === SUSPECT_LINE;
      return (
        <g key={index}>
          <path d={`M32 ${y}H${end}`} stroke={isSuspect ? 'var(--bright)' : 'var(--field-line)'} />
          <NodeShape at={[32, y]} size="small" state={isSuspect ? 'filled' : undefined} />
          {isSuspect && (
            <g transform={`translate(${end} ${y}) scale(1.5)`}>
              <NodeShape at={[0, 0]} state="filled" label="?" />
            </g>
          )}
        </g>
      );
    })}
  </svg>
);
