/** Decides whether a key goes to the focused control or to the screen's shortcuts. */
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

const TYPING = 'input:not([type=radio], [type=checkbox], [type=range]), textarea, select, [contenteditable]';
const USES_ARROWS = 'input, [role=region]';
const BUTTONS = 'a[href], button, summary, [role=button]';
/** These hold a selection and have no use for Enter, so Enter can submit it. */
const SELECTIONS = '[data-frame] :is([type=radio], [type=checkbox], [data-chosen])';

/** The button on a study screen that has the focus only because of a click. */
let clicked: Element | null = null;

export function isKeyNeededByControl({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof Element) || (key === 'Enter' && target.matches(SELECTIONS))) return false;
  if (target.closest(TYPING)) return true;
  if (key === ' ' || key === 'Enter') return target !== clicked && target.closest(`input, ${BUTTONS}`) !== null;
  return key.startsWith('Arrow') && target.closest(USES_ARROWS) !== null;
}

/**
 * Tracks which button was only clicked, until the returned function is called. `:focus-visible` can't tell us, because any
 * key turns it on. Events in a dialog don't count, because the focus returns to the button that opened it.
 */
export function trackClickedButton(): () => void {
  const onPage =
    (handle: (button: Element | null, event: UIEvent) => void) =>
    (event: Event): void => {
      const { target } = event;
      if (target instanceof Element && !target.closest('dialog')) {
        handle(target.closest(`[data-frame] :is(${BUTTONS})`), event as UIEvent);
      }
    };
  return onWindowEvents({
    // A screen reader's simulated press has no click count.
    mousedown: onPage((button, { detail }) => setClicked(detail > 0 ? button : null)),
    // A button that replaces the clicked one wasn't reached on purpose either.
    focusin: onPage((button) => setClicked(button === clicked || clicked?.isConnected === false ? button : null)),
    keydown: onPage((_, event) => (event as KeyboardEvent).key === 'Tab' && setClicked(null)),
  });
}

/** The attribute hides the focus ring, which would promise that Enter presses this button. */
function setClicked(button: Element | null): void {
  clicked?.removeAttribute('data-clicked');
  button?.setAttribute('data-clicked', '');
  clicked = button;
}

/** Browsers press the focused button again for as long as Enter is held. Returns a function that allows it again. */
export const ignoreKeyRepeat = (): (() => void) =>
  onWindowEvents({
    keydown: (event) => {
      const { repeat, key } = event as KeyboardEvent;
      if (repeat && (key === 'Enter' || key === ' ') && document.activeElement?.matches(BUTTONS)) {
        event.preventDefault();
      }
    },
  });
