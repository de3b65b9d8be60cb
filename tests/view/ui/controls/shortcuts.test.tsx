// @vitest-environment happy-dom
import { fireEvent, render, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { trackClickedButton } from '#view/ui/controls/key-owner.ts';
import { enterKeyProps } from '#view/ui/controls/enter-key.ts';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';

const pressed: string[] = [];
beforeEach(() => {
  pressed.length = 0;
  shortcutsEnabled.value = true;
});

function Keys({ prefix = '' }: { readonly prefix?: string }) {
  const press = (name: string) => () => void pressed.push(prefix + name);
  useShortcuts({
    ' ': press('space'),
    u: press('u'),
    '1': press('1'),
    ArrowRight: press('right'),
    Enter: press('enter'),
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

const key = (on: Element, name: string, more: object = {}) => fireEvent.keyDown(on, { key: name, ...more });

test('a shortcut works in upper and lower case, and nothing else reacts to its key', () => {
  render(<Keys />);
  for (const name of [' ', 'u', 'U', '1', 'ArrowRight']) expect(key(document.body, name)).toBe(false);
  expect(pressed).toEqual(['space', 'u', 'u', '1', 'right']);
  expect(key(document.body, 'x')).toBe(true);
});

test('an arrow with Shift extends a selection, so it is no shortcut', () => {
  render(<Keys />);
  for (const name of ['ArrowRight', 'U']) key(document.body, name, { shiftKey: true });
  expect(pressed).toEqual(['u']);
});

test('keys that are typed into a text field are not shortcuts', () => {
  render(<Keys />);
  for (const name of ['Text', 'Long text']) {
    for (const typed of ['u', '1', ' ']) key(screen.getByRole('textbox', { name }), typed);
  }
  expect(pressed).toEqual([]);
});

test('Space and Enter work as usual on a focused button, link or radio button, but letters are still shortcuts', () => {
  render(<Keys />);
  const controls = [screen.getByRole('button'), screen.getByRole('link'), screen.getByRole('radio')];
  for (const control of controls) for (const name of [' ', 'Enter']) key(control, name);
  expect(pressed).toEqual([]);
  for (const control of controls) key(control, 'u');
  expect(pressed).toEqual(['u', 'u', 'u']);
  key(screen.getByRole('heading'), ' ');
  expect(pressed.at(-1)).toBe('space');
});

test('a clicked button gets its keys back once a screen reader presses it or moves to it', () => {
  onTestFinished(trackClickedButton());
  render(
    <div data-frame>
      <Keys />
    </div>,
  );
  const button = screen.getByRole('button');
  const keepsEnterAfter = (detail: number, ...focused: readonly HTMLElement[]) => {
    fireEvent.mouseDown(button, { detail });
    for (const element of focused) element.focus();
    return key(button, 'Enter');
  };
  expect(keepsEnterAfter(1, button)).toBe(false);
  expect(keepsEnterAfter(1, screen.getByRole('link'), button)).toBe(true);
  expect(keepsEnterAfter(0, button)).toBe(true);
});

test('Enter doesn’t submit a field while it confirms a composed word, or while it’s held', () => {
  render(<input {...enterKeyProps('go', () => pressed.push('submit'))} />);
  for (const more of [{ isComposing: true }, { keyCode: 229 }, { repeat: true }, {}]) {
    key(screen.getByRole('textbox'), 'Enter', more);
  }
  expect(pressed).toEqual(['submit']);
});

test('the arrow keys work as usual on a radio button, on a slider and in a table that scrolls', () => {
  render(<Keys />);
  for (const control of [screen.getByRole('radio'), screen.getByRole('slider'), screen.getByRole('region')]) {
    key(control, 'ArrowRight');
  }
  expect(pressed).toEqual([]);
});

test('a key is not a shortcut if it is held down, pressed with a modifier, or already handled', () => {
  render(<Keys />);
  for (const more of [{ ctrlKey: true }, { metaKey: true }, { altKey: true }, { repeat: true }]) {
    key(document.body, 'u', more);
  }
  const use = (event: Event) => event.preventDefault();
  screen.getByRole('heading').addEventListener('keydown', use);
  key(screen.getByRole('heading'), 'u');
  expect(pressed).toEqual([]);
});

test('while a dialog is open, there are no shortcuts behind it', () => {
  render(
    <>
      <Keys />
      <dialog open>Words</dialog>
    </>,
  );
  key(document.body, 'u');
  expect(pressed).toEqual([]);
});

test('shortcuts can be switched off and on again', () => {
  render(<Keys />);
  shortcutsEnabled.value = false;
  expect(key(document.body, 'u')).toBe(true);
  shortcutsEnabled.value = true;
  key(document.body, 'u');
  expect(pressed).toEqual(['u']);
});

test('after a change, a key does only what it means now, and does nothing once its screen is closed', async () => {
  const { rerender, unmount } = render(<Keys />);
  rerender(<Keys prefix="new " />);
  key(document.body, 'u');
  expect(pressed).toEqual(['new u']);
  unmount();
  await waitFor(() => expect(key(document.body, 'u')).toBe(true));
  pressed.length = 0;
  key(document.body, 'u');
  expect(pressed).toEqual([]);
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
])('on a %s layout, %s on the key %s with %j means %j', (_layout, name, code, more, meant) => {
  render(<Keys />);
  key(document.body, name, { code, ...more });
  expect(pressed).toEqual(meant);
});
