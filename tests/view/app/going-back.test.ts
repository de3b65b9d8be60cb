// @vitest-environment happy-dom
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { createRouter } from '#view/app/router.ts';
import { restorePagePosition, capturePagePosition } from '#view/app/scroll-and-focus.ts';

afterEach(() => document.body.replaceChildren());

test('of several folds with the same title, only the one that was open is opened again', () => {
  const page = `<main><h1>Review</h1>${'<details><summary>Examples</summary></details>'.repeat(3)}</main>`;
  const folds = () => [...document.querySelectorAll('details')];
  document.body.innerHTML = page;
  folds()[1]!.open = true;
  const viewpoint = capturePagePosition(null);
  document.body.innerHTML = page;
  onTestFinished(restorePagePosition(viewpoint));
  expect(folds().map(({ open }) => open)).toEqual([false, true, false]);
});

test('if the control can’t take the focus until the page has loaded, the title has it in the meantime', async () => {
  document.body.innerHTML = '<main><h1>Progress</h1><button>Open</button></main>';
  const placeholder = document.querySelector('button')!;
  const loaded = placeholder.cloneNode(true);
  const viewpoint = capturePagePosition(placeholder);
  placeholder.disabled = true;
  onTestFinished(restorePagePosition(viewpoint));
  expect(document.activeElement?.tagName).toBe('H1');
  placeholder.replaceWith(loaded);
  await expect.poll(() => document.activeElement).toBe(loaded);
});

test.each([
  ['?concept=raft', 1],
  ['?all', 0],
])('Back from ?all to %s of the same screen notifies the screen %i times', (query, times) => {
  history.replaceState(null, '', `/cards/${query}`);
  const router = createRouter();
  onTestFinished(router.listen());
  const earlier: unknown = history.state;
  router.go('/cards/?all');
  const listener = vi.fn();
  onTestFinished(router.onUrlChange(listener));
  history.replaceState(earlier, '', `/cards/${query}`);
  dispatchEvent(new Event('popstate'));
  expect(listener.mock.calls).toEqual(Array.from({ length: times }, () => [{ query, fragment: '' }]));
  expect(router.lastMove.value).toMatchObject({ isNewEntry: false, isOtherQuery: times > 0 });
});
