import { createEvent, fireEvent } from '@testing-library/preact';
import { beforeAll, expect, test, vi } from 'vitest';
import { ignoreDoubleTaps } from '#app/input/double-taps.ts';

beforeAll(ignoreDoubleTaps);

let nowMs = 0;

/** Taps a button twice, calling `change` in between, and returns how many of the taps reached the page. */
function countTapsOfTwo(pointerType: string, change: (button: HTMLButtonElement) => void): number {
  const handleClick = vi.fn();
  const container = document.body.appendChild(document.createElement('div'));
  container.innerHTML = '<button>Submit</button>';
  container.addEventListener('click', handleClick);
  nowMs += 60_000;
  for (const clickCount of [1, 2]) {
    const button = container.querySelector('button')!;
    const pointerDown = createEvent.pointerDown(button, { pointerType });
    // Only the click count marks a double click, however slow it is, and only the time marks a double tap.
    nowMs += pointerType === 'mouse' ? 5000 : 100;
    fireEvent(button, Object.defineProperty(pointerDown, 'timeStamp', { value: nowMs }));
    fireEvent.click(button, { detail: pointerType === 'mouse' ? clickCount : 1 });
    change(button);
  }
  return handleClick.mock.calls.length;
}

test.each(['touch', 'mouse'])('a second %s tap only counts if the control hasn’t changed', (pointerType) => {
  expect(countTapsOfTwo(pointerType, () => {})).toBe(2);
  expect(countTapsOfTwo(pointerType, (button) => (button.textContent = 'Next'))).toBe(1);
  expect(countTapsOfTwo(pointerType, (button) => button.replaceWith(button.cloneNode(true)))).toBe(1);
});
