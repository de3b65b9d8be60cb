/**
 * Preserves input that the learner gives on a prerendered page before the app has started. Form fields and `<details>`
 * elements hold their own state, and `public/boot.js` marks the last button that was tapped as busy. All of this is
 * replayed to the app as ordinary DOM events.
 */
import { options } from 'preact';

/**
 * A form field, `<details>` element or button. The index signature lets us read `value`, `checked` or `open` by name.
 */
type Control = HTMLElement & Record<string, unknown>;

/** Calls `mount`, which must render the app into `root`, and then replays the learner's earlier input. */
export async function mountAndReplayInput(root: HTMLElement, mount: () => void): Promise<void> {
  const listControls = () => [...root.querySelectorAll<Control>('input, textarea, select, details, button')];
  const controlsBefore = listControls();
  const changes = controlsBefore.flatMap((control) => {
    const key = findChangedProperty(control);
    return key ? [{ control, key, value: control[key] }] : [];
  });
  const tappedButton = controlsBefore.find((control) => control.matches('button[aria-busy]'));
  // This tells `public/boot.js` to stop capturing input.
  document.documentElement.dataset['started'] = '';
  if (changes.length === 0 && !tappedButton) return mount();

  renderWithSyncEffects(mount);
  // If the browser translated the page, mounting replaces its elements, so match old and new controls by position. That
  // only works if their number hasn't changed.
  const controlsAfter = listControls();
  const findLiveControl = (control: Control) =>
    control.isConnected || controlsAfter.length !== controlsBefore.length
      ? control
      : (controlsAfter[controlsBefore.indexOf(control)] ?? control);
  const liveButton = tappedButton && findLiveControl(tappedButton);
  for (const { control, key, value } of changes) {
    const field = findLiveControl(control);
    if (field[key] !== value) field[key] = value;
    for (const type of key === 'open' ? ['toggle'] : ['input', 'change']) {
      field.dispatchEvent(new Event(type, { bubbles: true }));
    }
    // Let Preact re-render, so that the next handler sees this change.
    await Promise.resolve();
  }
  tappedButton?.removeAttribute('aria-busy');
  // A screen may have restored the learner's place as it mounted. Let Preact render that, and drop the tap if its button
  // belonged to another place.
  await Promise.resolve();
  if (liveButton?.isConnected) liveButton.click();
}

/**
 * Returns the name of the property that holds the learner's change, or `false` if there's none to replay. A `<details>`
 * element counts whenever it's open, and a radio button only if it has become checked.
 */
function findChangedProperty(control: Control): string | false {
  if (control instanceof HTMLDetailsElement) return control.open && 'open';
  if (control instanceof HTMLSelectElement) {
    const defaultIndex = [...control.options].findIndex(({ defaultSelected }) => defaultSelected);
    return control.selectedIndex > -1 && control.selectedIndex !== Math.max(0, defaultIndex) && 'value';
  }
  if (control['type'] === 'radio') return control['checked'] === true && !control['defaultChecked'] && 'checked';
  if (control['type'] === 'checkbox') return control['checked'] !== control['defaultChecked'] && 'checked';
  return 'defaultValue' in control && control['value'] !== control['defaultValue'] && 'value';
}

/**
 * Calls `render` and runs its effects straight away. Effects normally run after the next paint, and by then the ones
 * that initialise a screen would overwrite the replayed input.
 */
function renderWithSyncEffects(render: () => void): void {
  const pendingFlushes: (() => void)[] = [];
  options.requestAnimationFrame = (flush) => void pendingFlushes.push(flush);
  try {
    render();
    for (const flush of pendingFlushes) flush();
  } finally {
    delete options.requestAnimationFrame;
  }
}
