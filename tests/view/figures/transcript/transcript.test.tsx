// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from '@testing-library/preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { RecordedStep } from '#content/record.ts';
import { Transcript } from '#figures/transcript/transcript.tsx';
import { TryIt } from '#figures/transcript/try-it.tsx';
import { useRunPlayer } from '#figures/player/use-run-player.ts';
import { soundRecord } from '#tests/authoring/fixture.ts';
import { announce, LiveRegion } from '#ui/layout/live-region.tsx';

beforeEach(() => announce(''));
afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const { steps, tryIt } = soundRecord();

function Example({ shown }: { readonly shown: number }) {
  const player = useRunPlayer(steps.length, shown);
  return <Transcript steps={steps} player={player} />;
}

const show = (shown: number) =>
  render(
    <>
      <Example shown={shown} />
      <LiveRegion />
    </>,
  );
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const shownSteps = () => screen.getAllByRole('listitem').map((step) => step.textContent);
const spoken = () => screen.getByRole('status').textContent?.trim();

test('each step says who typed what, and what the server answered', () => {
  show(4);
  expect(shownSteps()).toEqual([
    'client →to old leaderetcdctl put x 1OK',
    'The old leader is cut off',
    'client →to old leaderetcdctl put x 2 --command-timeout=4s{"level":"warn"}Error: context deadline exceededIt has no majority.',
    'client →to new leaderetcdctl get xno output',
  ]);
});

test('what a command prints later is a step of its own, so the command is not called silent', () => {
  const watch = { atMs: 0, who: 'watcher', command: 'etcdctl watch x' };
  const put = { atMs: 9, who: 'client', command: 'etcdctl put x 1', output: ['OK'] };
  const Watched = ({ steps: watched }: { readonly steps: readonly RecordedStep[] }) => (
    <Transcript steps={watched} player={useRunPlayer(watched.length, watched.length)} />
  );
  const { rerender } = render(<Watched steps={[watch, put]} />);
  expect(shownSteps()[0]).toBe('watcheretcdctl watch xno output');
  rerender(<Watched steps={[watch, put, { atMs: 10, who: 'watcher', output: ['PUT x 1'] }]} />);
  expect(shownSteps()).toEqual(['watcheretcdctl watch x', 'clientetcdctl put x 1OK', 'watcherPUT x 1']);
});

test('only the lines that matter are marked', () => {
  const { container } = show(4);
  expect([...container.querySelectorAll('[data-marked]')].map((line) => line.textContent)).toEqual([
    'Error: context deadline exceeded',
  ]);
});

test('the reader goes through the steps one by one, and a screen reader hears each of them', () => {
  show(1);
  expect(shownSteps()).toHaveLength(1);
  expect(spoken()).toBe('');
  press('Next step');
  expect(shownSteps()).toHaveLength(2);
  expect(spoken()).toBe('The old leader is cut off.');
  press('Next step');
  expect(spoken()).toBe(
    'client to old leader: etcdctl put x 2 --command-timeout=4s. {"level":"warn"}, Error: context deadline exceeded. It has no majority.',
  );
  press('Previous step');
  expect(shownSteps()).toHaveLength(2);
});

test('the reader can see all steps at once, and begin again', () => {
  show(1);
  press('Show all steps');
  expect(shownSteps()).toHaveLength(4);
  expect(spoken()).toBe('4 of 4 steps shown.');
  press('Go through it step by step');
  expect(shownSteps()).toHaveLength(1);
});

test('a transcript that opens with all its steps has no buttons for single steps until the reader asks for them', () => {
  show(4);
  expect(screen.queryByRole('button', { name: 'Next step' })).toBeNull();
  press('Go through it step by step');
  expect(screen.getByRole('button', { name: 'Next step' })).toBeTruthy();
});

test('a new step moves the page and not the button that shows it', () => {
  const scrollBy = vi.spyOn(window, 'scrollBy').mockImplementation(() => {});
  // Each step is 100 px high, the first one begins at 200 px, and the buttons are below the last one.
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: Element) {
    const before = this.matches('li') ? [...(this.parentElement?.children ?? [])].indexOf(this) : shownSteps().length;
    return new DOMRect(0, 200 + 100 * before, 300, 100);
  });
  show(1);
  press('Next step');
  expect(scrollBy).toHaveBeenLastCalledWith({ top: 100, behavior: 'instant' });
  press('Previous step');
  expect(scrollBy).toHaveBeenLastCalledWith({ top: -100, behavior: 'instant' });
});

test('if the new steps do not fit on the screen, the page shows the first of them below its header', () => {
  const scrollBy = vi.spyOn(window, 'scrollBy').mockImplementation(() => {});
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: Element) {
    const before = this.matches('li') ? [...(this.parentElement?.children ?? [])].indexOf(this) : shownSteps().length;
    return new DOMRect(0, 600 * before, 300, 600);
  });
  show(1);
  press('Show all steps');
  expect(scrollBy).toHaveBeenLastCalledWith({ top: 600 - 72, behavior: 'instant' });
});

test('the commands to try are copied as they are, one on each line', async () => {
  const writeText = vi.fn(async () => {});
  vi.stubGlobal('navigator', { ...navigator, clipboard: { writeText } });
  render(<TryIt commands={tryIt} isOpen />);
  expect(
    within(screen.getByRole('list'))
      .getAllByRole('listitem')
      .map((item) => item.textContent),
  ).toEqual(tryIt);
  press('Copy commands');
  expect(writeText).toHaveBeenCalledWith('etcd\netcdctl put x 1');
  vi.unstubAllGlobals();
});

test('a list says how to run it, and sets its preparation apart from the experiment', () => {
  const { rerender } = render(<TryIt commands={['start', '# The experiment begins here.', 'put']} isOpen />);
  expect(screen.getByText(/Paste the whole list/)).toBeTruthy();
  expect(screen.getAllByRole('listitem').map((item) => 'preparation' in item.dataset)).toEqual([true, false, false]);
  rerender(<TryIt commands={['npm run field half-cut']} isOpen />);
  expect(screen.getByText(/in a copy of Quorum’s repository/)).toBeTruthy();
});
