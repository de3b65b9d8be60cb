/** Global input handlers. They're part of the first chunk, because the learner's very first tap may be a double tap. */
import { moveFocus } from '#view/ui/layout/focus.ts';
import { ignoreDoubleTaps } from './double-taps.ts';
import { startFocusRecovery } from './focus-recovery.ts';
import { trackOnScreenKeyboard } from './on-screen-keyboard.ts';

export function installInputHandlers(): void {
  startFocusRecovery();
  focusDetailsOnOpen();
  ignoreDoubleTaps();
  trackOnScreenKeyboard();
}

const TEXT_SELECTOR = 'h2, h3, h4, p, li, dt, th, pre, legend, label, summary, button, a[href]';
const CONTROL_SELECTOR = 'summary, button, a[href]';

/**
 * When a `<details>` element is opened with the keyboard, moves the focus to its first text, so that the learner can
 * keep reading. Screen readers treat the summary as a control, and stop reading with the arrow keys there.
 */
function focusDetailsOnOpen(): void {
  document.addEventListener('click', ({ target, detail }) => {
    const summary = target instanceof Element ? target.closest('summary') : null;
    const details = summary?.parentElement;
    // `detail` is the click count, which is 0 for a click triggered by the keyboard.
    if (!summary || !(details instanceof HTMLDetailsElement) || details.open || detail > 0) return;
    // Wait a tick, because some `<details>` elements only render their content once they're open.
    details.addEventListener('toggle', () => setTimeout(() => focusFirstText(details, summary)), { once: true });
  });
}

/** Focuses the first text after the summary. The loop stops once the focus has moved or `details` has closed. */
function focusFirstText(details: HTMLDetailsElement, summary: HTMLElement): void {
  for (const textElement of details.querySelectorAll<HTMLElement>(TEXT_SELECTOR)) {
    if (!details.open || document.activeElement !== summary) return;
    if (summary.contains(textElement) || textElement.closest('[aria-hidden=true]')) continue;
    // A hidden element can't take the focus, in which case the loop tries the next one.
    moveFocus(getFocusTarget(textElement, details));
  }
}

/**
 * Returns the element to focus for this text. If a heading or list item has the focus, the Orca screen reader continues
 * reading from the top of the page. So for anything but a paragraph or a control, this prefers the enclosing `<div>`.
 */
function getFocusTarget(textElement: HTMLElement, details: HTMLElement): HTMLElement {
  if (textElement.matches(`p, ${CONTROL_SELECTOR}`)) return textElement;
  const container = textElement.closest('div');
  return container && details.contains(container) ? container : textElement;
}
