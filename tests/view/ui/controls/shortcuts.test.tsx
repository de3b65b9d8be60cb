import { fireEvent, render, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { trackClickedButton } from '#view/ui/controls/key-owner.ts';
import { enterKeyProps } from '#view/ui/controls/enter-key.ts';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';

const handledKeys: string[] = [];
beforeEach(() => {
  handledKeys.length = 0;
  shortcutsEnabled.value = true;
});

function ShortcutPage({ prefix = '' }: { readonly prefix?: string }) {
  const recordKey = (name: string) => () => void handledKeys.push(prefix + name);
  useShortcuts({
    ' ': recordKey('space'),
    u: recordKey('u'),
    '1': recordKey('1'),
    ArrowRight: recordKey('right'),
    Enter: recordKey('enter'),
  });
  return (
    <main>
      <h1 tabIndex={-1}>Heading</h1>
      <button type="button">Press</button>
      <a href="#x">Go</a>
      <input aria-label="Text" />
      <textarea aria-label="Long text" />
      <input type="radio" aria-label="Choice" />
      <input type="range" aria-label="Step" />
      <div role="region" aria-label="Wide table" tabIndex={0} />
    </main>
  );
}

/** Returns false if a handler called `preventDefault`, as `fireEvent` does. */
const pressKey = (target: Element, name: string, eventInit: object = {}) =>
  fireEvent.keyDown(target, { key: name, ...eventInit });

test('a shortcut works in upper and lower case, and nothing else reacts to its key', () => {
  render(<ShortcutPage />);
  for (const name of [' ', 'u', 'U', '1', 'ArrowRight']) expect(pressKey(document.body, name)).toBe(false);
  expect(handledKeys).toEqual(['space', 'u', 'u', '1', 'right']);
  expect(pressKey(document.body, 'x')).toBe(true);
});

test('Shift with an arrow key extends a selection, so it isn’t a shortcut', () => {
  render(<ShortcutPage />);
  for (const name of ['ArrowRight', 'U']) pressKey(document.body, name, { shiftKey: true });
  expect(handledKeys).toEqual(['u']);
});

test('keys that are typed into a text field are not shortcuts', () => {
  render(<ShortcutPage />);
  for (const name of ['Text', 'Long text']) {
    for (const typedKey of ['u', '1', ' ']) pressKey(screen.getByRole('textbox', { name }), typedKey);
  }
  expect(handledKeys).toEqual([]);
});

test('Space and Enter work as usual on a focused button, link or radio button, but letters are still shortcuts', () => {
  render(<ShortcutPage />);
  const controls = [screen.getByRole('button'), screen.getByRole('link'), screen.getByRole('radio')];
  for (const control of controls) for (const name of [' ', 'Enter']) pressKey(control, name);
  expect(handledKeys).toEqual([]);
  for (const control of controls) pressKey(control, 'u');
  expect(handledKeys).toEqual(['u', 'u', 'u']);
  pressKey(screen.getByRole('heading'), ' ');
  expect(handledKeys.at(-1)).toBe('space');
});

test('a clicked button handles Enter itself again once a screen reader presses it or moves to it', () => {
  onTestFinished(trackClickedButton());
  render(
    <div data-frame>
      <ShortcutPage />
    </div>,
  );
  const button = screen.getByRole('button');
  /** `detail` is the click count, which is 0 for a screen reader's simulated click. */
  const handlesEnterAfter = (detail: number, ...elementsToFocus: readonly HTMLElement[]) => {
    fireEvent.mouseDown(button, { detail });
    for (const element of elementsToFocus) element.focus();
    return pressKey(button, 'Enter');
  };
  // A `false` result means that the shortcut took Enter, and `true` that it was left to the button.
  expect(handlesEnterAfter(1, button)).toBe(false);
  expect(handlesEnterAfter(1, screen.getByRole('link'), button)).toBe(true);
  expect(handlesEnterAfter(0, button)).toBe(true);
});

test('a clicked button still leaves Space to the shortcuts after the learner has used its dialog', () => {
  onTestFinished(trackClickedButton());
  render(
    <div data-frame>
      <ShortcutPage />
      <dialog>
        <button type="button">Save</button>
      </dialog>
    </div>,
  );
  const [opener, saveButton] = [screen.getByText('Press'), screen.getByText('Save')];
  for (const button of [opener, saveButton]) {
    fireEvent.mouseDown(button, { detail: 1 });
    button.focus();
  }
  opener.focus();
  pressKey(opener, ' ');
  expect(handledKeys).toEqual(['space']);
});

test('Enter doesn’t submit a field while it’s confirming IME composition, or while it’s held down', () => {
  render(<input {...enterKeyProps('go', () => handledKeys.push('submit'))} />);
  // Key code 229 also means that an IME is handling the key. Only the last event, a plain Enter, submits.
  for (const eventInit of [{ isComposing: true }, { keyCode: 229 }, { repeat: true }, {}]) {
    pressKey(screen.getByRole('textbox'), 'Enter', eventInit);
  }
  expect(handledKeys).toEqual(['submit']);
});

test('the arrow keys work as usual on a radio button, on a slider and in a table that scrolls', () => {
  render(<ShortcutPage />);
  for (const control of [screen.getByRole('radio'), screen.getByRole('slider'), screen.getByRole('region')]) {
    pressKey(control, 'ArrowRight');
  }
  expect(handledKeys).toEqual([]);
});

test('a key is not a shortcut if it is held down, pressed with a modifier, or already handled', () => {
  render(<ShortcutPage />);
  for (const eventInit of [{ ctrlKey: true }, { metaKey: true }, { altKey: true }, { repeat: true }]) {
    pressKey(document.body, 'u', eventInit);
  }
  const preventDefault = (event: Event) => event.preventDefault();
  screen.getByRole('heading').addEventListener('keydown', preventDefault);
  pressKey(screen.getByRole('heading'), 'u');
  expect(handledKeys).toEqual([]);
});

test('while a dialog is open, the shortcuts behind it are disabled', () => {
  render(
    <>
      <ShortcutPage />
      <dialog open>Words</dialog>
    </>,
  );
  pressKey(document.body, 'u');
  expect(handledKeys).toEqual([]);
});

test('shortcuts can be switched off and on again', () => {
  render(<ShortcutPage />);
  shortcutsEnabled.value = false;
  expect(pressKey(document.body, 'u')).toBe(true);
  shortcutsEnabled.value = true;
  pressKey(document.body, 'u');
  expect(handledKeys).toEqual(['u']);
});

test('after a re-render a key runs only its new handler, and after unmounting it does nothing', async () => {
  const { rerender, unmount } = render(<ShortcutPage />);
  rerender(<ShortcutPage prefix="new " />);
  pressKey(document.body, 'u');
  expect(handledKeys).toEqual(['new u']);
  unmount();
  await waitFor(() => expect(pressKey(document.body, 'u')).toBe(true));
  handledKeys.length = 0;
  pressKey(document.body, 'u');
  expect(handledKeys).toEqual([]);
});

test.each([
  ['Russian', 'г', 'KeyU', {}, ['u']],
  ['Korean', 'Process', 'KeyU', {}, ['u']],
  ['Persian', '۱', 'Digit1', {}, ['1']],
  ['Persian', '۱', 'Numpad1', {}, ['1']],
  ['French', '&', 'Digit1', {}, ['1']],
  ['French', '1', 'Digit1', { shiftKey: true }, ['1']],
  ['Dvorak', 'u', 'KeyF', {}, ['u']],
  ['Dvorak', 'g', 'KeyU', {}, []],
  ['American', '!', 'Digit1', { shiftKey: true }, []],
  ['American', 'End', 'Numpad1', {}, []],
])('on a %s layout, %s on the key %s with %j means %j', (_layout, name, code, eventInit, expectedKeys) => {
  render(<ShortcutPage />);
  pressKey(document.body, name, { code, ...eventInit });
  expect(handledKeys).toEqual(expectedKeys);
});
