import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { createRouter } from '#app/navigation/router.ts';
import { restorePagePosition, capturePagePosition } from '#app/navigation/scroll-and-focus.ts';

afterEach(() => document.body.replaceChildren());

test('if several collapsible sections have the same title, only the one that was open is reopened', () => {
  const page = `<main><h1>Review</h1>${'<details><summary>Examples</summary></details>'.repeat(3)}</main>`;
  const listDetails = () => [...document.querySelectorAll('details')];
  // Setting `innerHTML` again below simulates coming back to a freshly rendered page.
  document.body.innerHTML = page;
  listDetails()[1]!.open = true;
  const pagePosition = capturePagePosition(null);
  document.body.innerHTML = page;
  onTestFinished(restorePagePosition(pagePosition));
  expect(listDetails().map(({ open }) => open)).toEqual([false, true, false]);
});

test('if the control can’t take the focus until the page has loaded, the title is focused in the meantime', async () => {
  document.body.innerHTML = '<main><h1>Progress</h1><button>Open</button></main>';
  const placeholder = document.querySelector('button')!;
  const loadedButton = placeholder.cloneNode(true);
  const pagePosition = capturePagePosition(placeholder);
  placeholder.disabled = true;
  onTestFinished(restorePagePosition(pagePosition));
  expect(document.activeElement?.tagName).toBe('H1');
  placeholder.replaceWith(loadedButton);
  await expect.poll(() => document.activeElement).toBe(loadedButton);
});

test.each([
  ['?concept=raft', 1],
  ['?all', 0],
])('going back from ?all to %s on the same screen notifies the screen %i times', (query, callCount) => {
  history.replaceState(null, '', `/cards/${query}`);
  const router = createRouter();
  onTestFinished(router.listen());
  const previousState: unknown = history.state;
  router.go('/cards/?all');
  const listener = vi.fn();
  onTestFinished(router.onUrlChange(listener));
  history.replaceState(previousState, '', `/cards/${query}`);
  dispatchEvent(new Event('popstate'));
  expect(listener.mock.calls).toEqual(Array.from({ length: callCount }, () => [{ query, fragment: '' }]));
  expect(router.lastNavigation.value).toMatchObject({ isNewEntry: false, hasQueryChanged: callCount > 0 });
});
