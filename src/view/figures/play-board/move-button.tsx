import type { ButtonHTMLAttributes, VNode } from 'preact';
import { toMoveAttribute } from '#view/figures/board-model/move-choices.ts';
import type { ActionButton } from './action-buttons.ts';
import styles from './move-button.module.css';
import type { BoardButton } from './move-offer.ts';
import { preventNameBreaks } from './name-breaks.ts';
import type { BoardControls } from './use-board-controls.ts';

interface MoveButtonProps extends ButtonHTMLAttributes {
  readonly button: BoardButton & Partial<Pick<ActionButton, 'fault' | 'isDisabled'>>;
  readonly controls: BoardControls;
}

/** The button for an action, a message or a fault's target. `children` come before the label. */
export function MoveButton({ button, controls, children, ...attributes }: MoveButtonProps): VNode {
  const { key, label, detail, move, fault, refusal, isDisabled = !move } = button;
  const digit = controls.inFlight.digits.get(key);
  const fullLabel = detail ? `${label}, ${detail}` : label;
  const sentence = move?.sentence ?? fullLabel;
  return (
    <button
      type="button"
      class={styles.move}
      aria-label={isDisabled ? `Not allowed: ${fullLabel}. ${refusal}` : nameMove(sentence, fullLabel)}
      aria-disabled={isDisabled || undefined}
      aria-pressed={fault && fault === controls.fault}
      aria-keyshortcuts={digit}
      data-sentence={sentence}
      data-fault={fault}
      data-makes={toMoveAttribute(move)}
      data-shown={controls.isHinted(button)}
      // A tap leaves the focus alone, because the button may be about to disappear.
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => controls.press(button)}
      {...attributes}
    >
      {children}
      <span>
        {preventNameBreaks(label)} {detail && <small>{preventNameBreaks(detail)}</small>}
      </span>
      {digit !== undefined && !isDisabled && <kbd data-digit={digit} />}
    </button>
  );
}

/**
 * A label is too short to be understood without the picture, so screen readers get the move's whole sentence first.
 * The name still has to contain the label, because that's what someone who uses voice control will say.
 */
const nameMove = (sentence: string, label: string): string =>
  sentence.toLowerCase() === label.toLowerCase() ? sentence : `${sentence}. ${label}`;
