// @vitest-environment happy-dom
import { beforeAll, expect, test, vi } from 'vitest';
import { startFocusRecovery } from '#view/app/focus-recovery.ts';

beforeAll(startFocusRecovery);

/** Focuses the button, replaces it, and waits until these words have the focus. */
async function check(html: string, replacement: string, words: string): Promise<void> {
  document.body.innerHTML = `<main><h1>Title</h1><div>${html}</div></main>`;
  const button = document.querySelector('button');
  button?.focus();
  await Promise.resolve();
  button?.replaceWith(document.createRange().createContextualFragment(replacement));
  await vi.waitFor(() => expect(document.activeElement?.textContent).toBe(words), { timeout: 20_000 });
}

test('what replaces the focused button takes its focus', () =>
  check('<p>Before</p><button>Save</button><p>After</p>', '<div><p>Saved.</p></div>', 'Saved.'));

test('a link that is rendered again keeps the focus, although other content comes before it', async () => {
  const links = '<a class="offer" href="/learn/">Next</a><a class="module" href="/learn/">Module</a>';
  document.body.innerHTML = `<main><h1>Title</h1><div>${links}</div></main>`;
  document.querySelector<HTMLElement>('.module')!.focus();
  await Promise.resolve();
  const loaded = document.createRange().createContextualFragment(`<div><h2>Loaded</h2>${links}</div>`);
  document.querySelector('div')!.replaceWith(loaded);
  await vi.waitFor(() => expect(document.activeElement).not.toBe(document.body), { timeout: 20_000 });
  expect(document.activeElement).toBe(document.querySelector('.module'));
});

test('if nothing replaces a button, its neighbour does', () =>
  check('<button>Dismiss</button><p>After</p>', '', 'After'));

test('if there is only a text field nearby, the title of the screen does', () =>
  check('<button>Dismiss</button><input>', '', 'Title'));

test('a screen that is about to place the focus keeps that right, however late its frame comes', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  document.body.innerHTML = '<main data-awaits-focus><button>Start</button><a href="/">Back</a></main>';
  document.querySelector('button')!.focus();
  await Promise.resolve();
  document.querySelector('button')!.remove();
  await vi.waitFor(() => expect(vi.getTimerCount()).toBe(1));
  vi.runAllTimers();
  vi.useRealTimers();
  expect(document.activeElement?.tagName).toBe('BODY');
});
