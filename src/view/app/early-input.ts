/**
 * Keeps what a learner does on a prerendered page before the app has started. Fields, choices and folds hold their own
 * state, and `public/boot.js` marks the button that was tapped last as busy. The app gets all of it as ordinary events.
 */
import { options } from 'preact';

type Control = HTMLElement & Record<string, unknown>;

/** Calls `takeOver`, which must render the app into `root`, and then repeats what the learner has done there. */
export async function mountAndReplayInput(root: HTMLElement, takeOver: () => void): Promise<void> {
  const controls = () => [...root.querySelectorAll<Control>('input, textarea, select, details, button')];
  const before = controls();
  const entered = before.flatMap((control) => {
    const key = changedProperty(control);
    return key ? [{ control, key, value: control[key] }] : [];
  });
  const tapped = before.find((control) => control.matches('button[aria-busy]'));
  document.documentElement.dataset['started'] = '';
  if (entered.length === 0 && !tapped) return takeOver();

  withEffectsAtOnce(takeOver);
  // The app replaces the elements of a page that the browser has translated.
  const after = controls();
  const now = (control: Control) =>
    control.isConnected || after.length !== before.length ? control : (after[before.indexOf(control)] ?? control);
  for (const { control, key, value } of entered) {
    const field = now(control);
    if (field[key] !== value) field[key] = value;
    for (const type of key === 'open' ? ['toggle'] : ['input', 'change']) {
      field.dispatchEvent(new Event(type, { bubbles: true }));
    }
    // Preact renders in between, so that the next handler knows of this change.
    await Promise.resolve();
  }
  tapped?.removeAttribute('aria-busy');
  if (tapped) now(tapped).click();
}

/** The property in which the control differs from the HTML that it was made from. */
function changedProperty(control: Control): string | false {
  if (control instanceof HTMLDetailsElement) return control.open && 'open';
  if (control instanceof HTMLSelectElement) {
    const preset = [...control.options].findIndex(({ defaultSelected }) => defaultSelected);
    return control.selectedIndex > -1 && control.selectedIndex !== Math.max(0, preset) && 'value';
  }
  if (control['type'] === 'radio') return control['checked'] === true && !control['defaultChecked'] && 'checked';
  if (control['type'] === 'checkbox') return control['checked'] !== control['defaultChecked'] && 'checked';
  return 'defaultValue' in control && control['value'] !== control['defaultValue'] && 'value';
}

/** Effects usually run after the next paint, when those that set a screen up would overwrite what was entered. */
function withEffectsAtOnce(render: () => void): void {
  const flushes: (() => void)[] = [];
  options.requestAnimationFrame = (flush) => void flushes.push(flush);
  try {
    render();
    for (const flush of flushes) flush();
  } finally {
    delete options.requestAnimationFrame;
  }
}
