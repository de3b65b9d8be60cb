/**
 * Ignores the second half of a double tap if the first half has put another control under the finger, such as Next
 * after an answer. A control that stays as it was can be tapped as quickly as the learner likes.
 */
import { isDoubleTap } from '#view/features/cards/double-tap.ts';

interface Tap {
  readonly control: Element;
  readonly label: string | null;
  /** Where the control stood before it acted. */
  readonly box: DOMRect;
  readonly atMs: number;
}

const CONTROLS = 'a[href], button, label, summary, [role=button]';

/** The second tap may land this far outside the first one's control. */
const SLACK_PX = 8;

export function ignoreDoubleTaps(): void {
  let first: Tap | undefined;
  /** The touch or press that leads to the next click. Keys and scripts click without one. */
  let press: PointerEvent | undefined;

  const isStray = (event: MouseEvent): boolean => {
    if (!first || !press || event.detail === 0) return false;
    // The system counts the clicks of a mouse, with the speed that its user has chosen.
    const isSecond = press.pointerType === 'mouse' ? event.detail > 1 : isDoubleTap(first.atMs, press.timeStamp);
    const control = controlOf(event);
    const isUnchanged = control === first.control && control.textContent === first.label;
    return isSecond && !isUnchanged && isNear(event, first.box);
  };
  const click = (event: MouseEvent): void => {
    if (!press) return;
    const control = controlOf(event);
    if (isStray(event)) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else if (control) {
      first = { control, label: control.textContent, box: control.getBoundingClientRect(), atMs: press.timeStamp };
    } else first = undefined;
    // A label passes its click on to its field, which is no second tap.
    press = undefined;
  };

  document.addEventListener('pointerdown', (event) => (press = event), true);
  // The focus has to stay too, because it may be on a verdict that a screen reader is reading.
  document.addEventListener('mousedown', (event) => void (isStray(event) && event.preventDefault()), true);
  document.addEventListener('click', click, true);
}

const controlOf = ({ target }: Event): Element | null => (target instanceof Element ? target.closest(CONTROLS) : null);

function isNear({ clientX, clientY }: MouseEvent, { left, right, top, bottom }: DOMRect): boolean {
  const isWithinWidth = clientX >= left - SLACK_PX && clientX <= right + SLACK_PX;
  return isWithinWidth && clientY >= top - SLACK_PX && clientY <= bottom + SLACK_PX;
}
