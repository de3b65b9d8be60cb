import { useRef } from 'preact/hooks';
import type { MoveHandle } from '#simulation/simulator/board.ts';
import type { NodeSeat } from './board-layout.ts';
import styles from './messages.module.css';
import type { MessageLayerProps } from './messages.tsx';
import { boxToStyle } from './stage-geometry.ts';

interface FlyingMessageProps extends MessageLayerProps {
  readonly lastMove: MoveHandle | undefined;
}

/**
 * Animates the last move's message as it leaves its chip, to arrive or be lost. Renders nothing unless that chip was on
 * screen in the previous state, so Undo isn't animated.
 */
export function FlyingMessage(props: FlyingMessageProps) {
  // Tracks the props for the current and previous board states. `count` goes up with each new state, and is used as the
  // key to restart the animation.
  const propsHistory = useRef({ now: props, before: props, count: 0 });
  const { now, before, count } = propsHistory.current;
  propsHistory.current =
    now.state === props.state ? { now: props, before, count } : { now: props, before: now, count: count + 1 };
  const { controls: previousControls, chipBoxes: previousChipBoxes } = propsHistory.current.before;
  const { lastMove, seats } = props;
  if (lastMove?.on !== 'message' || propsHistory.current.count === 0) return null;
  const chip = previousControls.chips.find(({ messages }) => messages.some(({ key }) => key === lastMove.key));
  const message = chip?.messages.find(({ key }) => key === lastMove.key);
  const box = chip && previousChipBoxes.get(chip.key);
  if (!message || !box) return null;
  const [x, y] = (seats[message.to] as NodeSeat).place.at;
  return (
    <div
      key={propsHistory.current.count}
      class={styles.flight}
      style={{ ...boxToStyle(box), '--receiver': `${Math.round(x - box[0][0])}px ${Math.round(y - box[0][1])}px` }}
      data-flight={lastMove.kind === 'drop' ? 'lost' : 'arrives'}
      data-label={chip.label}
    />
  );
}
