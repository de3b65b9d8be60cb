import { beforeAll, expect, test, vi } from 'vitest';
import { startFocusRecovery } from '#app/input/focus-recovery.ts';

beforeAll(startFocusRecovery);

/** Focuses the button in `html`, swaps it for `replacement`, and waits for the focus to land on `expectedText`. */
async function expectFocusAfterReplacing(html: string, replacement: string, expectedText: string): Promise<void> {
  document.body.innerHTML = `<main><h1>Title</h1><div>${html}</div></main>`;
  const button = document.querySelector('button');
  button?.focus();
  await Promise.resolve();
  button?.replaceWith(document.createRange().createContextualFragment(replacement));
  await vi.waitFor(() => expect(document.activeElement?.textContent).toBe(expectedText), { timeout: 20_000 });
}

test('the content that replaces the focused button takes the focus', () =>
  expectFocusAfterReplacing('<p>Before</p><button>Save</button><p>After</p>', '<div><p>Saved.</p></div>', 'Saved.'));

test('a link that is rendered again keeps the focus, although other content comes before it', async () => {
  const links = '<a class="offer" href="/learn/">Next</a><a class="module" href="/learn/">Module</a>';
  document.body.innerHTML = `<main><h1>Title</h1><div>${links}</div></main>`;
  document.querySelector<HTMLElement>('.module')!.focus();
  await Promise.resolve();
  const loadedContent = document.createRange().createContextualFragment(`<div><h2>Loaded</h2>${links}</div>`);
  document.querySelector('div')!.replaceWith(loadedContent);
  await vi.waitFor(() => expect(document.activeElement).not.toBe(document.body), { timeout: 20_000 });
  expect(document.activeElement).toBe(document.querySelector('.module'));
});

test('if nothing replaces the focused button, its neighbour takes the focus', () =>
  expectFocusAfterReplacing('<button>Dismiss</button><p>After</p>', '', 'After'));

test('if there’s only a text field nearby, the screen’s title takes the focus', () =>
  expectFocusAfterReplacing('<button>Dismiss</button><input>', '', 'Title'));

test('the focus isn’t moved while a screen is about to set it, however late that screen’s frame is', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  // A screen sets `data-awaits-focus` when it's going to set the focus itself in the next frame.
  document.body.innerHTML = '<main data-awaits-focus><button>Start</button><a href="/">Back</a></main>';
  document.querySelector('button')!.focus();
  await Promise.resolve();
  document.querySelector('button')!.remove();
  await vi.waitFor(() => expect(vi.getTimerCount()).toBe(1));
  vi.runAllTimers();
  vi.useRealTimers();
  expect(document.activeElement?.tagName).toBe('BODY');
});
