import { useLayoutEffect, useId, useRef } from 'preact/hooks';
import { AnsweredSteps } from './answered-steps.tsx';
import type { AnswerOption } from './option-row.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import iconButton from '#view/ui/controls/icon-button.module.css';
import { announce } from '#view/ui/layout/live-region.tsx';
import optionCss from './option-row.module.css';
import styles from './order-list.module.css';
import { QuestionGroup, type QuestionGroupProps } from './question-group.tsx';
import { preventScrollWhileDragging, useRowDrag } from './use-row-drag.ts';

interface OrderListProps extends QuestionGroupProps {
  /** The steps in any order. `order` tells how the learner has arranged them. */
  readonly steps: readonly AnswerOption[];
  readonly order: readonly string[];
  readonly onReorder: (order: readonly string[]) => void;
  /** The ids in the right order, once the question is answered. */
  readonly right?: readonly string[] | undefined;
}

/** Steps to be put in order. They are moved by dragging, with their buttons, or with the arrow keys on those buttons. */
export function OrderList({ steps, order, onReorder, right, ...group }: OrderListProps) {
  const id = useId();
  const list = useRef<HTMLOListElement>(null);
  const moved = useRef<string | null>(null);
  // A button loses the focus when its element moves in the document, so we give it back before the next paint.
  useLayoutEffect(() => {
    if (moved.current !== null) list.current?.querySelector<HTMLElement>(`[data-move="${moved.current}"]`)?.focus();
    moved.current = null;
  }, [order]);
  const put = (from: number, to: number) => {
    onReorder(order.toSpliced(from, 1).toSpliced(to, 0, ...order.slice(from, from + 1)));
    announce(`Now step ${to + 1} of ${order.length}`);
  };
  const startDrag = useRowDrag(put);

  if (right !== undefined) {
    return (
      <QuestionGroup {...group}>
        <AnsweredSteps steps={steps} order={order} right={right} />
      </QuestionGroup>
    );
  }
  const move = (step: string, direction: Direction) => {
    const index = order.indexOf(step) + (direction === 'up' ? -1 : 1);
    if (index < 0 || index >= order.length) return;
    moved.current = `${direction} ${step}`;
    put(order.indexOf(step), index);
  };
  return (
    <QuestionGroup {...group} hint="Drag the steps by their handles, or use the arrows.">
      <ol class={`stack ${styles.steps}`} ref={list}>
        {order.map((step, index) => (
          <li
            key={step}
            class={classNames(optionCss.box, styles.step)}
            onPointerDown={startDrag}
            onTouchMove={preventScrollWhileDragging}
          >
            <span class={styles.handle} data-handle aria-hidden="true">
              {index + 1}
            </span>
            <span class={styles.text} id={`${id}-${step}`}>
              {steps.find((each) => each.id === step)?.text}
            </span>

            <MoveButton direction="up" step={step} textId={`${id}-${step}`} isDisabled={index === 0} onMove={move} />
            <MoveButton
              direction="down"
              step={step}
              textId={`${id}-${step}`}
              isDisabled={index === order.length - 1}
              onMove={move}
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
  readonly step: string;
  readonly textId: string;
  readonly isDisabled: boolean;
  readonly onMove: (step: string, direction: Direction) => void;
}

function MoveButton({ direction, step, textId, isDisabled, onMove }: MoveButtonProps) {
  const id = useId();
  return (
    <button
      class={iconButton.iconButton}
      type="button"
      data-move={`${direction} ${step}`}
      aria-labelledby={`${id} ${textId}`}
      aria-disabled={isDisabled ? 'true' : undefined}
      onClick={() => onMove(step, direction)}
      onKeyDown={(event) => {
        if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
        event.preventDefault();
        onMove(step, event.key === 'ArrowUp' ? 'up' : 'down');
      }}
    >
      <Icon name={direction} />
      {/* If the button named itself, Orca would say the step twice. */}
      <span class="hidden-text" id={id}>
        Move {direction}
      </span>
    </button>
  );
}
