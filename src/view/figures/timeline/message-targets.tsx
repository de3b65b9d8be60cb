/** Makes the diagram's in-flight messages tappable. */
import type { VNode } from 'preact';
import type { DrawnMessage } from './draw-messages.ts';
import boardStyles from './timeline-board.module.css';
import styles from './timeline.module.css';

export interface InFlightTapHandlers {
  /** Receives the keys of all messages that were sent together, and the tap's x position as a fraction of the width. */
  readonly onTap: (keys: readonly string[], xFraction: number) => void;
  /** Only controls which messages are faded. `onTap` is called either way. */
  readonly canTap: (key: string) => boolean;
}

interface MessageTargetsProps extends InFlightTapHandlers {
  readonly messages: readonly DrawnMessage[];
}

/** How far to the left or right of a message a tap still counts, in canvas units. */
const TAP_MARGIN = 9;

function toWidthFraction(clientX: number, target: Element): number {
  const { left, width } = (target.closest('svg') ?? target).getBoundingClientRect();
  return (clientX - left) / width;
}

/**
 * Renders an invisible tap area for each message, and an overlay that fades the envelopes that can't be tapped. The
 * second click of a double tap (`detail` of 2) is ignored.
 */
export function MessageTargets({ messages, onTap, canTap }: MessageTargetsProps): VNode {
  const overlayPaths = messages
    .filter(({ keys }) => !keys.some(canTap))
    .map(({ y, box }) => `M${box.left - 2} ${y - 6}H${box.right + 2}v12H${box.left - 2}z`);
  return (
    <g class={styles.targets} aria-hidden="true">
      {overlayPaths.length > 0 && <path class={boardStyles.veil} d={overlayPaths.join('')} />}
      {messages.map(({ keys, y, box: { left, right, up, down } }) => (
        <rect
          key={keys.join()}
          data-drawn={keys.length}
          x={left - TAP_MARGIN}
          y={y - up - 2}
          width={right - left + 2 * TAP_MARGIN}
          height={up + down + 4}
          onClick={({ detail, clientX, currentTarget }) =>
            detail < 2 && onTap(keys, toWidthFraction(clientX, currentTarget))
          }
        />
      ))}
    </g>
  );
}
