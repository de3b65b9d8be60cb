// @vitest-environment happy-dom
import { screen } from '@testing-library/preact';
import { expect, test } from 'vitest';

const namesOfButtons = () => screen.getAllByRole('button').map(({ textContent }) => textContent);

test('a query by role still leaves out what a style, a stylesheet or a closed dialog hides', () => {
  document.body.innerHTML = `
    <button>plain</button>
    <button style="display: none">not displayed</button>
    <div style="visibility: hidden"><button>invisible</button></div>
    <dialog open><button class="asked">in an open dialog</button></dialog>
    <dialog><button>in a closed dialog</button></dialog>`;
  expect(namesOfButtons()).toEqual(['plain', 'in an open dialog']);
  document.head.innerHTML = '<style>.asked { display: none }</style>';
  expect(namesOfButtons()).toEqual(['plain']);
});
