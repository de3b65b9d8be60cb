import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { Prose } from '#view/figures/prose.tsx';

const listUnbrokenTexts = (container: Element) =>
  [...container.querySelectorAll('.unbroken')].map((element) => element.textContent);

test.each([
  ['It is now t = 49 s.', ['49 s']],
  ['From 0.5 ms to 1,200 km, or 0.1 % of 8 GiB in 5 min', ['0.5 ms', '1,200 km', '0.1 %', '8 GiB', '5 min']],
  ['Ask 3 servers in 2 hours or 4 minutes', []],
])('in “%s”, no number is separated from its unit, and the text stays the same', (text, quantities) => {
  const { container } = render(<Prose text={text} />);
  expect(listUnbrokenTexts(container)).toEqual(quantities);
  expect(container.textContent).toBe(text);
});
