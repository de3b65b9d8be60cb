import { screen } from '@testing-library/preact';
import { expect, test } from 'vitest';

const listButtonNames = () => screen.getAllByRole('button').map(({ textContent }) => textContent);

test('a query by role still excludes elements hidden by an inline style, a stylesheet or a closed dialog', () => {
  document.body.innerHTML = `
    <button>plain</button>
    <button style="display: none">not displayed</button>
    <div style="visibility: hidden"><button>invisible</button></div>
    <dialog open><button class="asked">in an open dialog</button></dialog>
    <dialog><button>in a closed dialog</button></dialog>`;
  expect(listButtonNames()).toEqual(['plain', 'in an open dialog']);
  document.head.innerHTML = '<style>.asked { display: none }</style>';
  expect(listButtonNames()).toEqual(['plain']);
});
