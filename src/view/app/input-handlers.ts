/** What every screen needs once the learner begins to act on it, and not before. */
import { moveFocus } from '#view/ui/layout/focus.ts';
import { ignoreDoubleTaps } from './double-taps.ts';
import { startFocusRecovery } from './focus-recovery.ts';

export function installInputHandlers(): void {
  startFocusRecovery();
  enterFolds();
  ignoreDoubleTaps();
  followScreenKeyboard();
}

const FIRST_WORDS = 'h2, h3, h4, p, li, dt, th, pre, legend, label, summary, button, a[href]';
const CONTROL = 'summary, button, a[href]';

/**
 * A screen reader takes the summary of a fold for a control, and stops following the arrow keys there. So whoever opens a fold
 * with the keyboard is put at its first words, and can read on.
 */
function enterFolds(): void {
  document.addEventListener('click', ({ target, detail }) => {
    const summary = target instanceof Element ? target.closest('summary') : null;
    const fold = summary?.parentElement;
    // A click that comes from a key has no count of taps.
    if (!summary || !(fold instanceof HTMLDetailsElement) || fold.open || detail > 0) return;
    // Some folds make their content only when they are opened.
    fold.addEventListener('toggle', () => setTimeout(() => enter(fold, summary)), { once: true });
  });
}

function enter(fold: HTMLDetailsElement, summary: HTMLElement): void {
  for (const words of fold.querySelectorAll<HTMLElement>(FIRST_WORDS)) {
    if (!fold.open || document.activeElement !== summary) return;
    if (summary.contains(words) || words.closest('[aria-hidden=true]')) continue;
    // Something that is hidden does not take the focus, and then the next words are tried.
    moveFocus(holderOf(words, fold));
  }
}

/** From a focused heading or list item, Orca reads on at the top of the page, so the plain box around those takes the focus. */
function holderOf(words: HTMLElement, fold: HTMLElement): HTMLElement {
  if (words.matches(`p, ${CONTROL}`)) return words;
  const box = words.closest('div');
  return box && fold.contains(box) ? box : words;
}

/**
 * Keeps the on-screen keyboard out of the way. The viewport tag asks the browser to shrink the page for it, but Safari
 * only covers the page, so `--keyboard` tells the styles how much of the window is covered.
 */
function followScreenKeyboard(): void {
  const viewport = window.visualViewport;
  if (!viewport) return;
  const { style } = document.documentElement;
  const measure = (): void => {
    // Pinching to zoom makes the visible part smaller too, but covers nothing.
    const coveredPx = viewport.scale > 1 ? 0 : Math.floor(innerHeight - viewport.height - viewport.offsetTop);
    if (coveredPx > 0) style.setProperty('--keyboard', `${coveredPx}px`);
    else style.removeProperty('--keyboard');
  };
  viewport.addEventListener('scroll', measure);
  viewport.addEventListener('resize', () => {
    measure();
    // The buttons have moved up with the keyboard, and may now cover the field.
    if (document.activeElement?.matches('input[type=text]')) {
      document.activeElement.scrollIntoView({ block: 'nearest' });
    }
  });
  measure();
}
