import { cleanup, fireEvent, render, screen, within } from '@testing-library/preact';
import { afterEach, expect, test, vi } from 'vitest';
import { Transcript } from '#view/figures/transcript/transcript.tsx';
import { TryIt } from '#view/figures/transcript/try-it.tsx';
import { recordToRun } from '#view/figures/transcript/record-to-run.ts';
import { validRecord } from '#tests/authoring/fixture.ts';
import { findUnnamedTargets } from '#tests/authoring/real-servers/unnamed-targets.ts';
import { recordedRuns } from '#tests/support/records.ts';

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
    'client →to old leaderetcdctl --endpoints=127.0.0.1:27412 put x 1OK',
    'The old leader is cut off',
    'client →to old leaderetcdctl --endpoints=127.0.0.1:27412 put x 2 --command-timeout=4s{"level":"warn"}Error: context deadline exceededIt has no majority.',
    'client →to new leaderetcdctl --endpoints=127.0.0.1:27411 get xno output',
  ]);
});

test('a command’s later output is a separate step, and the command isn’t labelled “no output”', () => {
  const watch = { atMs: 0, who: 'watcher', command: 'watch x' };
  const put = { atMs: 9, who: 'client', command: 'put x 1', output: ['OK'] };
  const { rerender } = render(<Transcript steps={[watch, put]} />);
  expect(listStepTexts()[0]).toBe('watcherwatch xno output');
  rerender(<Transcript steps={[watch, put, { atMs: 10, who: 'watcher', output: ['PUT x 1'] }]} />);
  expect(listStepTexts()).toEqual(['watcherwatch x', 'clientput x 1OK', 'watcherPUT x 1']);
});

test('every command that a record shows names a throwaway server or folder, in case it’s copied alone', () => {
  const shownCommands = recordedRuns.flatMap((record) => {
    const { container } = render(<Transcript steps={record.steps} />);
    const transcriptCommands = [...container.querySelectorAll('li > div > code')].map(({ textContent }) => textContent);
    const diagramText = JSON.stringify(recordToRun(record) ?? '');
    return [...transcriptCommands, ...(diagramText.match(/(?<=sends `)[^`]+/g) ?? [])];
  });
  expect(shownCommands.length).toBeGreaterThan(recordedRuns.length);
  expect(shownCommands.flatMap(findUnnamedTargets)).toEqual([]);
});

test.each(['redis-cli -p 7000 FLUSHALL', 'select 1 from a, b where a.n > b.n', 'set /jobs/a.txt 1'])(
  '“%s” is shown as it was typed',
  (command) => {
    const { container } = render(<Transcript steps={[{ atMs: 0, who: 'client', command }]} />);
    expect(container.querySelector('code')?.textContent).toBe(command);
  },
);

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
