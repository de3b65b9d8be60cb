import { act, renderHook } from '@testing-library/preact';
import { afterEach, expect, test, vi } from 'vitest';
import { failed, ok, type Result } from '#base/result.ts';
import { ServicesContext } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { appendTestEvents } from '#tests/support/studying.ts';

type ReadResult = Result<string, StorageError>;

const HOUR_MS = 3_600_000;
const error: StorageError = { kind: 'denied' };

/** Renders the hook at 20:00 on a fake clock. Each read waits until the test finishes it. */
function renderReader() {
  vi.useFakeTimers({ now: new Date(2027, 2, 1, 20), toFake: ['Date', 'setTimeout', 'clearTimeout'] });
  const services = fakeServices();
  const reads: ((result: ReadResult) => void)[] = [];
  const read = () => new Promise<ReadResult>((resolve) => void reads.push(resolve));
  const hook = renderHook(
    ({ subject, trigger }) => useProgress(read, { kinds: ['section'], subject, rereadOn: [trigger] }),
    {
      initialProps: { subject: 'a', trigger: 1 },
      wrapper: ({ children }) => <ServicesContext.Provider value={services}>{children}</ServicesContext.Provider>,
    },
  );
  const finish = (index: number, result: ReadResult) =>
    act(async () => {
      reads[index]!(result);
      await vi.advanceTimersByTimeAsync(0);
    });
  const changeLog = () => appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  return { ...hook, reads, finish, changeLog };
}

const returnToApp = () => document.dispatchEvent(new Event('visibilitychange'));

afterEach(() => void vi.useRealTimers());

test('a slow read never replaces a newer one', async () => {
  const { result, finish, changeLog } = renderReader();
  await changeLog();
  await finish(1, ok('new'));
  await finish(0, ok('old'));
  expect(result.current.value).toBe('new');
});

test('a failed read reports its error until a retry succeeds, and keeps the last value', async () => {
  const { result, finish } = renderReader();
  await finish(0, failed(error));
  expect(result.current).toMatchObject({ value: undefined, error, isLoaded: true });
  result.current.retry();
  await finish(1, ok('first'));
  expect(result.current).toMatchObject({ value: 'first', error: null });
  returnToApp();
  await finish(2, failed(error));
  expect(result.current).toMatchObject({ value: 'first', error });
});

test('a reread keeps the value on screen, but a new subject never shows the previous one’s', async () => {
  const { result, rerender, finish } = renderReader();
  await finish(0, ok('a'));
  rerender({ subject: 'a', trigger: 2 });
  expect(result.current.value).toBe('a');
  rerender({ subject: 'b', trigger: 2 });
  await finish(1, ok('a again'));
  expect(result.current).toMatchObject({ value: undefined, isLoaded: false });
  await finish(2, ok('b'));
  expect(result.current.value).toBe('b');
});

test('a closed screen stops reading', async () => {
  const { reads, unmount, changeLog } = renderReader();
  unmount();
  await changeLog();
  returnToApp();
  vi.advanceTimersByTime(24 * HOUR_MS);
  expect(reads).toHaveLength(1);
});

test('an open screen rereads when the study day ends at 04:00, and not before', () => {
  const { reads } = renderReader();
  vi.advanceTimersByTime(8 * HOUR_MS - 1);
  expect(reads).toHaveLength(1);
  vi.advanceTimersByTime(1);
  expect(reads).toHaveLength(2);
});

test.each([2, -2])('an open screen notices that the clock has jumped by %i days, as after sleep', (days) => {
  const { reads } = renderReader();
  vi.setSystemTime(Date.now() + days * 24 * HOUR_MS);
  vi.advanceTimersByTime(30_000);
  expect(reads).toHaveLength(2);
});
