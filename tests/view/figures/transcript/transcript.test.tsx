import { cleanup, fireEvent, render, screen, within } from '@testing-library/preact';
import { afterEach, expect, test, vi } from 'vitest';
import { Transcript } from '#view/figures/transcript/transcript.tsx';
import { TryIt } from '#view/figures/transcript/try-it.tsx';
import { validRecord } from '#tests/authoring/fixture.ts';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const { steps, tryIt } = validRecord();

const renderTranscript = () => render(<Transcript steps={steps} />);
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const listStepTexts = () => screen.getAllByRole('listitem').map((step) => step.textContent);

test('each step shows who typed which command, and the server’s response', () => {
  renderTranscript();
  // `textContent` joins a step's sender, receiver, command, output and note without spaces.
  expect(listStepTexts()).toEqual([
    'client →to old leaderetcdctl put x 1OK',
    'The old leader is cut off',
    'client →to old leaderetcdctl put x 2 --command-timeout=4s{"level":"warn"}Error: context deadline exceededIt has no majority.',
    'client →to new leaderetcdctl get xno output',
  ]);
});

test('a command’s later output is a separate step, and the command isn’t labelled “no output”', () => {
  const watch = { atMs: 0, who: 'watcher', command: 'etcdctl watch x' };
  const put = { atMs: 9, who: 'client', command: 'etcdctl put x 1', output: ['OK'] };
  const { rerender } = render(<Transcript steps={[watch, put]} />);
  expect(listStepTexts()[0]).toBe('watcheretcdctl watch xno output');
  rerender(<Transcript steps={[watch, put, { atMs: 10, who: 'watcher', output: ['PUT x 1'] }]} />);
  expect(listStepTexts()).toEqual(['watcheretcdctl watch x', 'clientetcdctl put x 1OK', 'watcherPUT x 1']);
});

test('only the important lines are highlighted', () => {
  const { container } = renderTranscript();
  expect([...container.querySelectorAll('[data-marked]')].map((line) => line.textContent)).toEqual([
    'Error: context deadline exceeded',
  ]);
});

test('the commands to try are copied unchanged, one per line', async () => {
  const writeText = vi.fn(async () => {});
  vi.stubGlobal('navigator', { ...navigator, clipboard: { writeText } });
  render(<TryIt commands={tryIt} />);
  expect(
    within(screen.getByRole('list'))
      .getAllByRole('listitem')
      .map((item) => item.textContent),
  ).toEqual(tryIt);
  press('Copy commands');
  expect(writeText).toHaveBeenCalledWith('etcd\netcdctl put x 1');
  vi.unstubAllGlobals();
});

test('a command list says how to run it, and separates the preparation from the experiment', () => {
  const { rerender } = render(<TryIt commands={['start', '# The experiment begins here.', 'put']} />);
  expect(screen.getByText(/Paste the whole list/)).toBeTruthy();
  expect(screen.getAllByRole('listitem').map((item) => 'preparation' in item.dataset)).toEqual([true, false, false]);
  rerender(<TryIt commands={['npm run field half-cut']} />);
  expect(screen.getByText(/in a copy of Quorum’s repository/)).toBeTruthy();
});
