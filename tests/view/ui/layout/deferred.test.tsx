import { render, screen } from '@testing-library/preact';
import type { ComponentType } from 'preact';
import { expect, test } from 'vitest';
import { Deferred } from '#view/ui/layout/deferred.tsx';

interface MessageProps {
  readonly text: string;
}
const Message = ({ text }: MessageProps) => <p>{text}</p>;

/**
 * Returns a view whose component loads on demand. `finishLoad` finishes the load, `fail` rejects it and `countLoads`
 * counts the calls to `load`.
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
  const view = (text: string) => (
    <Deferred load={load} props={{ text }}>
      <p>Not yet</p>
    </Deferred>
  );
  return {
    view,
    finishLoad: () => resolve(Message),
    fail: () => reject(new Error('no such chunk')),
    countLoads: () => loadCount,
  };
}

test('a placeholder is shown until the component loads, and the component then follows its props', async () => {
  const { view, finishLoad, countLoads } = setUpDeferred();
  const { rerender } = render(view('One'));
  expect(screen.getByText('Not yet')).toBeTruthy();
  rerender(view('Two'));
  finishLoad();
  expect(await screen.findByText('Two')).toBeTruthy();
  expect(screen.queryByText('Not yet')).toBeNull();
  rerender(view('Three'));
  expect(await screen.findByText('Three')).toBeTruthy();
  expect(countLoads()).toBe(1);
});

test('if the component can’t be loaded, the placeholder stays', async () => {
  const { view, fail } = setUpDeferred();
  render(view('One'));
  fail();
  await new Promise((resolve) => setImmediate(resolve));
  expect(screen.getByText('Not yet')).toBeTruthy();
});

test('nothing happens if the component loads after it was unmounted', async () => {
  const { view, finishLoad } = setUpDeferred();
  render(view('One')).unmount();
  finishLoad();
  await new Promise((resolve) => setImmediate(resolve));
  expect(screen.queryByText('One')).toBeNull();
});
