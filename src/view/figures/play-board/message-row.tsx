/** The buttons for the messages in flight: rows inside the picture on a phone, and a grid beside it on a laptop. */
import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { usePictureSpace } from '#view/figures/pictures/use-picture-space.ts';
import { envelopePath } from '#view/figures/timeline/envelope.ts';
import { FAULT_BUTTONS } from '#view/figures/timeline/faults.ts';
import type { MessageButton } from './message-buttons.ts';
import buttonStyles from './move-button.module.css';
import { MoveButton } from './move-button.tsx';
import styles from './play-board.module.css';
import type { MessageRowConfig } from './play-board-props.ts';
import { layOutRows, MAX_CELLS, selectMessages, type PlacedButton } from './row-layout.ts';
import type { BoardControls } from './use-board-controls.ts';
import { useSpareRows } from './use-spare-rows.ts';

interface MessagesProps extends MessageRowConfig {
  readonly controls: BoardControls;
}

const NO_MESSAGES = 'No messages in flight';

/**
 * The row's height never changes, so new messages don't squeeze the picture. Further rows lie over the empty part of the
 * timeline.
 */
export function MessageRow({ lanes, hasArrows, controls }: MessagesProps): VNode {
  const rowRef = useRef<HTMLDivElement>(null);
  const space = usePictureSpace(rowRef, 'messageRow');
  const maxRows = 1 + useSpareRows(rowRef);
  const { buttons, width } = layOutRows(controls.messages, lanes, space, controls.isHinted, maxRows);
  return (
    <div class={styles.messages}>
      <div
        class={styles.row}
        ref={rowRef}
        style={{ '--cell': `${100 * width}%` }}
        data-crowded={width === 1 / MAX_CELLS}
      >
        {hasArrows && (
          <svg class={styles.arrows} aria-hidden="true">
            <path
              d={toArrowsPath(
                buttons.filter(({ row }) => row === 0),
                space.widthPx,
              )}
            />
          </svg>
        )}
        {buttons.length === 0 && <p>{NO_MESSAGES}</p>}
        <MessageButtons {...{ buttons, controls }} />
      </div>
    </div>
  );
}

/** Two rows of four are all that fit below the story on a small laptop. */
const MAX_GRID_CELLS = 8;
const MAX_WIDE_CELLS = 6;

export function MessageGrid({ controls }: MessagesProps): VNode {
  const { messages, fault, isHinted } = controls;
  const buttons = selectMessages(messages, MAX_GRID_CELLS, isHinted);
  const heading = messages.length === 0 ? NO_MESSAGES : 'Deliver a message';
  return (
    <div class={styles.messageGrid}>
      <p class={styles.heading}>{fault ? FAULT_BUTTONS[fault].question : heading}</p>
      <div style={{ '--columns': buttons.length > MAX_WIDE_CELLS ? '4' : '3' }}>
        <MessageButtons {...{ buttons, controls }} />
      </div>
    </div>
  );
}

interface MessageButtonsProps {
  readonly buttons: readonly (MessageButton & Partial<PlacedButton>)[];
  readonly controls: BoardControls;
}

/**
 * The buttons are keyed by position, so that a keyboard user's focus stays on the same element. Otherwise, a screen
 * reader would announce the next message before the result of the move. A tap recreates them instead, because the app
 * only ignores the second tap of a double tap if it lands on a different element.
 */
function MessageButtons({ buttons, controls }: MessageButtonsProps): VNode {
  const { messages, fault, inFlight, listMessages } = controls;
  const [tapCount, setTapCount] = useState(0);
  const handleClick = (button: MessageButton, { detail: clickCount }: MouseEvent): void => {
    // Ignore double taps here too, because the app's guard only loads on a page's first tap, which may be this one.
    if (clickCount > 1) return;
    setTapCount(tapCount + clickCount);
    controls.press(button);
  };
  const hiddenCount = messages.length - buttons.length;
  return (
    <>
      {buttons.map((button, position) => (
        <MoveButton
          key={`${tapCount} ${position}`}
          {...{ button, controls }}
          style={{ '--x': `${100 * (button.x ?? 0)}%`, '--row': `${button.row ?? 0}` }}
          data-kind={button.kind}
          data-lane={button.receiver}
          data-idle={button.isIdle}
          data-aims={fault}
          data-pointed={button.key === inFlight.pointedKey}
          onPointerEnter={({ pointerType }) => pointerType === 'mouse' && inFlight.onPoint(button.key)}
          onPointerLeave={({ pointerType }) => pointerType === 'mouse' && inFlight.onPoint(undefined)}
          onClick={(event) => handleClick(button, event)}
        >
          {button.kind === 'message' && <Envelope />}
        </MoveButton>
      ))}
      {hiddenCount > 0 && (
        <button
          type="button"
          class={buttonStyles.move}
          aria-haspopup="dialog"
          data-kind="more"
          onClick={() => listMessages(messages.map(({ key }) => key))}
        >
          <span>+{hiddenCount} more</span>
        </button>
      )}
    </>
  );
}

const Envelope = (): VNode => (
  <svg viewBox="-8 -6 16 12" aria-hidden="true">
    <path d={envelopePath([0, 0])} />
  </svg>
);

/** Draws an arrow from each button to its receiver. Neighbouring receivers turn at different heights, to stay apart. */
function toArrowsPath(buttons: readonly PlacedButton[], widthPx: number): string {
  const laneXs = [...new Set(buttons.map(({ laneX }) => laneX))];
  return buttons
    .map(({ x, laneX }) => {
      const turnY = laneXs.indexOf(laneX) % 2 === 0 ? 3 : 6;
      return `M${x * widthPx} 0V${turnY}H${laneX * widthPx}V11m-3.5-4l3.5 4l3.5-4`;
    })
    .join('');
}
