import { useLayoutEffect, useId, useRef } from 'preact/hooks';
import { AnsweredSteps } from './answered-steps.tsx';
import type { AnswerOption } from './option-row.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import iconButtonStyles from '#view/ui/controls/icon-button.module.css';
import { announce } from '#view/ui/layout/live-region.tsx';
import optionStyles from './option-row.module.css';
import styles from './order-list.module.css';
import { QuestionGroup, type QuestionGroupProps } from './question-group.tsx';
import { preventScrollWhileDragging, useRowDrag } from './use-row-drag.ts';

interface OrderListProps extends QuestionGroupProps {
  /** The steps to arrange. Their position in this array doesn't matter. */
  readonly steps: readonly AnswerOption[];
  /** The step IDs, as the learner has arranged them. */
  readonly order: readonly string[];
  readonly onReorder: (order: readonly string[]) => void;
  /** The IDs in the correct order, once the question is answered. */
  readonly right?: readonly string[] | undefined;
}

/**
 * An ordering question. Steps can be moved by dragging, with their buttons, or with the arrow keys on those buttons.
 */
export function OrderList({ steps, order, onReorder, right: correctOrder, ...groupProps }: OrderListProps) {
  const id = useId();
  const listRef = useRef<HTMLOListElement>(null);
  // The `data-move` value of the button to refocus after a move.
  const refocusKey = useRef<string | null>(null);
  // A button loses the focus when it moves in the DOM, so restore the focus before the next paint.
  useLayoutEffect(() => {
    if (refocusKey.current !== null) {
      listRef.current?.querySelector<HTMLElement>(`[data-move="${refocusKey.current}"]`)?.focus();
    }
    refocusKey.current = null;
  }, [order]);
  const reorder = (from: number, to: number) => {
    onReorder(order.toSpliced(from, 1).toSpliced(to, 0, ...order.slice(from, from + 1)));
    announce(`Now step ${to + 1} of ${order.length}`);
  };
  const startDrag = useRowDrag(reorder);

  if (correctOrder !== undefined) {
    return (
      <QuestionGroup {...groupProps}>
        <AnsweredSteps steps={steps} order={order} right={correctOrder} />
      </QuestionGroup>
    );
  }
  const moveStep = (stepId: string, direction: Direction) => {
    const newIndex = order.indexOf(stepId) + (direction === 'up' ? -1 : 1);
    if (newIndex < 0 || newIndex >= order.length) return;
    refocusKey.current = `${direction} ${stepId}`;
    reorder(order.indexOf(stepId), newIndex);
  };
  return (
    <QuestionGroup {...groupProps} hint="Drag the steps by their handles, or use the arrows.">
      <ol class={`stack ${styles.steps}`} ref={listRef}>
        {order.map((stepId, index) => (
          <li
            key={stepId}
            class={classNames(optionStyles.box, styles.step)}
            onPointerDown={startDrag}
            onTouchMove={preventScrollWhileDragging}
          >
            <span class={styles.handle} data-handle aria-hidden="true">
              {index + 1}
            </span>
            <span class={styles.text} id={`${id}-${stepId}`}>
              {steps.find((step) => step.id === stepId)?.text}
            </span>

            <MoveButton
              direction="up"
              stepId={stepId}
              textId={`${id}-${stepId}`}
              isDisabled={index === 0}
              onMove={moveStep}
            />
            <MoveButton
              direction="down"
              stepId={stepId}
              textId={`${id}-${stepId}`}
              isDisabled={index === order.length - 1}
              onMove={moveStep}
            />
          </li>
        ))}
      </ol>
    </QuestionGroup>
  );
}

type Direction = 'up' | 'down';

interface MoveButtonProps {
  readonly direction: Direction;
  readonly stepId: string;
  /** The ID of the element that contains the step's text. */
  readonly textId: string;
  readonly isDisabled: boolean;
  readonly onMove: (stepId: string, direction: Direction) => void;
}

function MoveButton({ direction, stepId, textId, isDisabled, onMove }: MoveButtonProps) {
  const id = useId();
  return (
    <button
      class={iconButtonStyles.iconButton}
      type="button"
      data-move={`${direction} ${stepId}`}
      aria-labelledby={`${id} ${textId}`}
      aria-disabled={isDisabled ? 'true' : undefined}
      onClick={() => onMove(stepId, direction)}
      onKeyDown={(event) => {
        if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
        event.preventDefault();
        onMove(stepId, event.key === 'ArrowUp' ? 'up' : 'down');
      }}
    >
      <Icon name={direction} />
      {/* Label the button with this span, not with itself, or the Orca screen reader reads the step twice. */}
      <span class="hidden-text" id={id}>
        Move {direction}
      </span>
    </button>
  );
}
