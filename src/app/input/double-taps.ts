/**
 * Ignores the second tap of a double tap if the first tap put a different control under the finger, such as Next after
 * an answer. A control that doesn't change can be tapped as quickly as the learner likes.
 */
import { isDoubleTap } from '#view/features/cards/double-tap.ts';

interface Tap {
  readonly control: Element;
  /** The control's text before it handled the tap. */
  readonly label: string | null;
  /** The control's bounds before it handled the tap. */
  readonly box: DOMRect;
  readonly atMs: number;
}

const CONTROL_SELECTOR = 'a[href], button, label, summary, [role=button]';

/** A second tap can land this far outside the first tap's control and still be part of a double tap. */
const TOLERANCE_PX = 8;

export function ignoreDoubleTaps(): void {
  let lastTap: Tap | undefined;
  /** The pointer event that leads to the next click. Clicks from the keyboard or from scripts don't have one. */
  let pointerDown: PointerEvent | undefined;

  const isAccidentalTap = (event: MouseEvent): boolean => {
    // `detail` is the click count, which is 0 for a click from the keyboard or a script.
    if (!lastTap || !pointerDown || event.detail === 0) return false;
    // For a mouse, use the operating system's click count, which respects the user's double-click speed.
    const isSecondTap =
      pointerDown.pointerType === 'mouse' ? event.detail > 1 : isDoubleTap(lastTap.atMs, pointerDown.timeStamp);
    const control = findTargetControl(event);
    const isUnchanged = control === lastTap.control && control.textContent === lastTap.label;
    return isSecondTap && !isUnchanged && isNear(event, lastTap.box);
  };
  const handleClick = (event: MouseEvent): void => {
    if (!pointerDown) return;
    const control = findTargetControl(event);
    if (isAccidentalTap(event)) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else if (control) {
      lastTap = {
        control,
        label: control.textContent,
        box: control.getBoundingClientRect(),
        atMs: pointerDown.timeStamp,
      };
    } else lastTap = undefined;
    // A label forwards its click to its input, and that second click mustn't count as another tap.
    pointerDown = undefined;
  };

  document.addEventListener('pointerdown', (event) => (pointerDown = event), true);
  // Stop the accidental tap from moving the focus too, because a screen reader may be reading the focused feedback.
  document.addEventListener(
    'mousedown',
    (event) => {
      if (isAccidentalTap(event)) event.preventDefault();
    },
    true,
  );
  document.addEventListener('click', handleClick, true);
}

const findTargetControl = ({ target }: Event): Element | null =>
  target instanceof Element ? target.closest(CONTROL_SELECTOR) : null;

function isNear({ clientX, clientY }: MouseEvent, { left, right, top, bottom }: DOMRect): boolean {
  const isWithinWidth = clientX >= left - TOLERANCE_PX && clientX <= right + TOLERANCE_PX;
  return isWithinWidth && clientY >= top - TOLERANCE_PX && clientY <= bottom + TOLERANCE_PX;
}
