/** Lets the player tap the messages in flight in the diagram. */
import type { VNode } from 'preact';
import type { DrawnMessage } from './story-messages.ts';
import board from './timeline-board.module.css';
import styles from './timeline.module.css';

export interface InFlightTapHandlers {
  /** Gets the keys of all messages that were sent together, and where the tap was, as a share of the width. */
  readonly onTap: (keys: readonly string[], share: number) => void;
  readonly canTap: (key: string) => boolean;
}

interface DrawnProps extends InFlightTapHandlers {
  readonly messages: readonly DrawnMessage[];
}

/** How far from a message a tap still counts, in units. */
const SLACK = 9;

function shareAt(x: number, target: Element): number {
  const { left, width } = (target.closest('svg') ?? target).getBoundingClientRect();
  return (x - left) / width;
}

/** Invisible areas on the canvas, and a veil that fades each envelope that can't be tapped. */
export function MessageTargets({ messages, onTap, canTap }: DrawnProps): VNode {
  const veils = messages
    .filter(({ keys }) => !keys.some(canTap))
    .map(({ y, box }) => `M${box.left - 2} ${y - 6}H${box.right + 2}v12H${box.left - 2}z`);
  return (
    <g class={styles.targets} aria-hidden="true">
      {veils.length > 0 && <path class={board.veil} d={veils.join('')} />}
      {messages.map(({ keys, y, box: { left, right, up, down } }) => (
        <rect
          key={keys.join()}
          data-drawn={keys.length}
          x={left - SLACK}
          y={y - up - 2}
          width={right - left + 2 * SLACK}
          height={up + down + 4}
          onClick={({ detail, clientX, currentTarget }) => detail < 2 && onTap(keys, shareAt(clientX, currentTarget))}
        />
      ))}
    </g>
  );
}
