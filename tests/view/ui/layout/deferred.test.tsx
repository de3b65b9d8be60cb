// @vitest-environment happy-dom
import { render, screen } from '@testing-library/preact';
import type { ComponentType } from 'preact';
import { expect, test } from 'vitest';
import { Deferred } from '#view/ui/layout/deferred.tsx';

interface MessageProps {
  readonly words: string;
}
const Message = ({ words }: MessageProps) => <p>{words}</p>;

/**
 * Returns a view whose component loads on demand. `come` finishes the load, `fail` rejects it and `loads` counts the
 * calls to `load`.
 */
function setUpDeferred() {
  let resolve: (component: ComponentType<MessageProps>) => void = () => {};
  let reject: (error: Error) => void = () => {};
  const pendingComponent = new Promise<ComponentType<MessageProps>>((onResolve, onReject) => {
    resolve = onResolve;
    reject = onReject;
  });
  let loadCount = 0;
  const load = () => {
    loadCount++;
    return pendingComponent;
  };
  const view = (words: string) => (
    <Deferred load={load} props={{ words }}>
      <p>Not yet</p>
    </Deferred>
  );
  return { view, come: () => resolve(Message), fail: () => reject(new Error('no such chunk')), loads: () => loadCount };
}

test('a placeholder is shown until the component loads, and the component then follows its props', async () => {
  const { view, come, loads } = setUpDeferred();
  const { rerender } = render(view('One'));
  expect(screen.getByText('Not yet')).toBeTruthy();
  rerender(view('Two'));
  come();
  expect(await screen.findByText('Two')).toBeTruthy();
  expect(screen.queryByText('Not yet')).toBeNull();
  rerender(view('Three'));
  expect(await screen.findByText('Three')).toBeTruthy();
  expect(loads()).toBe(1);
});

test('if the component can’t be loaded, the placeholder stays', async () => {
  const { view, fail } = setUpDeferred();
  render(view('One'));
  fail();
  await new Promise((resolve) => setImmediate(resolve));
  expect(screen.getByText('Not yet')).toBeTruthy();
});

test('nothing happens if the component loads after it was unmounted', async () => {
  const { view, come } = setUpDeferred();
  render(view('One')).unmount();
  come();
  await new Promise((resolve) => setImmediate(resolve));
  expect(screen.queryByText('One')).toBeNull();
});
