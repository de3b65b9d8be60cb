/** Stops a phone's on-screen keyboard, and the footer that it pushes up, from hiding what the learner is typing. */
import { isEdgeCovered } from '#view/ui/layout/is-covered.ts';

const FIELD_SELECTOR = 'textarea, input:not([type=radio], [type=checkbox], [type=range], [type=file])';

export function trackOnScreenKeyboard(): void {
  // The browser only scrolls the caret into the window, which may still leave it behind the footer.
  document.addEventListener('focusin', uncoverFocusedField);
  document.addEventListener('input', uncoverFocusedField);
  const viewport = window.visualViewport;
  if (!viewport) return;
  viewport.addEventListener('scroll', () => updateKeyboardHeight(viewport));
  viewport.addEventListener('resize', () => {
    updateKeyboardHeight(viewport);
    uncoverFocusedField();
  });
  updateKeyboardHeight(viewport);
}

/**
 * The viewport meta tag asks the browser to shrink the page to make room for the keyboard, but Safari overlays it
 * instead, so `--keyboard` tells the CSS how much of the window is covered.
 */
function updateKeyboardHeight(viewport: VisualViewport): void {
  const { style } = document.documentElement;
  // Pinch zoom also shrinks the visual viewport, but doesn't cover anything.
  const coveredPx = viewport.scale > 1 ? 0 : Math.floor(innerHeight - viewport.height - viewport.offsetTop);
  if (coveredPx > 0) style.setProperty('--keyboard', `${coveredPx}px`);
  else style.removeProperty('--keyboard');
}

/** `base.css` keeps a field short enough to fit above the footer, so the caret is visible if the field's end is. */
function uncoverFocusedField(): void {
  const field = document.activeElement;
  // Someone who has zoomed in follows the caret, which the end of the field may be far from.
  if (!field?.matches(FIELD_SELECTOR) || (window.visualViewport?.scale ?? 1) > 1) return;
  if (isEdgeCovered(field, 'bottom')) field.scrollIntoView({ block: 'end' });
}
