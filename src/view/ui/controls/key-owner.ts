/** Decides whether a key press goes to the focused control or to the screen's shortcuts. */
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

const TEXT_ENTRY_SELECTOR =
  'input:not([type=radio], [type=checkbox], [type=range]), textarea, select, [contenteditable]';
const ARROW_KEY_SELECTOR = 'input, [role=region]';
const BUTTON_SELECTOR = 'a[href], button, summary, [role=button]';
/** These controls hold a selection and don't use Enter themselves, so Enter can submit the selection. */
const SELECTION_SELECTOR = '[data-frame] :is([type=radio], [type=checkbox], [data-chosen])';

/** The study screen button that only has the focus because it was clicked. */
let clickedButton: Element | null = null;

/** Whether the focused control needs this key, so that it mustn't trigger a shortcut. */
export function isKeyNeededByControl({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof Element) || (key === 'Enter' && target.matches(SELECTION_SELECTOR))) return false;
  if (target.closest(TEXT_ENTRY_SELECTOR)) return true;
  if (key === ' ' || key === 'Enter') {
    // A button that was only focused by a click leaves Space and Enter to the screen's shortcuts.
    return target !== clickedButton && target.closest(`input, ${BUTTON_SELECTOR}`) !== null;
  }
  return key.startsWith('Arrow') && target.closest(ARROW_KEY_SELECTOR) !== null;
}

/**
 * Tracks which button was focused by a click rather than the keyboard, until the returned function is called.
 * `:focus-visible` can't tell us this, because any key press turns it on. Events in a dialog are ignored, because the
 * focus returns to the button that opened it.
 */
export function trackClickedButton(): () => void {
  const outsideDialogs =
    (handler: (button: Element | null, event: UIEvent) => void) =>
    (event: Event): void => {
      const { target } = event;
      if (target instanceof Element && !target.closest('dialog')) {
        handler(target.closest(`[data-frame] :is(${BUTTON_SELECTOR})`), event as UIEvent);
      }
    };
  return onWindowEvents({
    // A screen reader's simulated click has a click count (`detail`) of 0.
    mousedown: outsideDialogs((button, { detail }) => setClickedButton(detail > 0 ? button : null)),
    // If a button replaces the clicked one, the learner didn't deliberately focus it either.
    focusin: outsideDialogs((button) =>
      setClickedButton(button === clickedButton || clickedButton?.isConnected === false ? button : null),
    ),
    keydown: outsideDialogs((_, event) => (event as KeyboardEvent).key === 'Tab' && setClickedButton(null)),
  });
}

/** `data-clicked` hides the focus ring, which would wrongly suggest that Enter presses this button. */
function setClickedButton(button: Element | null): void {
  clickedButton?.removeAttribute('data-clicked');
  button?.setAttribute('data-clicked', '');
  clickedButton = button;
}

/**
 * Stops browsers from repeatedly pressing the focused button while Enter or Space is held down. Returns a function that
 * removes the listener.
 */
export const ignoreKeyRepeat = (): (() => void) =>
  onWindowEvents({
    keydown: (event) => {
      const { repeat, key } = event as KeyboardEvent;
      if (repeat && (key === 'Enter' || key === ' ') && document.activeElement?.matches(BUTTON_SELECTOR)) {
        event.preventDefault();
      }
    },
  });
