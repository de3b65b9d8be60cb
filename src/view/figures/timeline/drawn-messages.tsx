/** Lets the player tap the messages in flight in the diagram. */
import type { VNode } from 'preact';
import type { DrawnMessage } from './story-messages.ts';
import css from './timeline.module.css';

export interface InFlight {
  /** Gets several keys if the tap could mean several messages. */
  readonly onTap: (keys: readonly string[]) => void;
}

interface DrawnProps extends InFlight {
  readonly messages: readonly DrawnMessage[];
}

/** How far from a message a tap still counts, in units. */
const SLACK = 9;

/** Invisible areas on the canvas. */
export function MessageTargets({ messages, onTap }: DrawnProps): VNode {
  return (
    <g class={css.targets} aria-hidden="true">
      {messages.map(({ keys, y, box: { left, right, up, down } }) => (
        <rect
          key={keys.join()}
          data-drawn={keys.length}
          x={left - SLACK}
          y={y - up - 2}
          width={right - left + 2 * SLACK}
          height={up + down + 4}
          onClick={({ detail }) => detail < 2 && onTap(keys)}
        />
      ))}
    </g>
  );
}
