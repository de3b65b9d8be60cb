import { expect, test } from 'vitest';
import type { SyncProblem } from '#optional/sync/services/sync-service.ts';
import { syncNeedsAttention, parseSyncStatus } from '#optional/sync/services/sync-status.ts';

const DAY_MS = 86_400_000;

test.each<[SyncProblem, boolean, boolean]>([
  [{ kind: 'bad-token' }, true, true],
  [{ kind: 'moved' }, true, true],
  [{ kind: 'protected-branch' }, true, true],
  [{ kind: 'public-repository' }, true, true],
  [{ kind: 'unreachable' }, false, true],
  [{ kind: 'no-cors' }, false, true],
  [{ kind: 'busy', status: 502 }, false, true],
  [{ kind: 'no-worker' }, false, true],
  [{ kind: 'offline' }, false, false],
])(
  '%j needs attention as soon as it repeats: %s, and after three days: %s',
  (problem, isUrgent, needsAttentionLater) => {
    // `since` is when the failures began, and `at` is the latest one. Try the first failure, and both sides of the
    // three-day limit.
    const failureTimes = [{ at: 0 }, { at: 3 * DAY_MS - 1, since: 0 }, { at: 3 * DAY_MS, since: 0 }];
    expect(
      failureTimes.map((times) => syncNeedsAttention({ failed: { problem, ...times, isRepeated: true } })),
    ).toEqual([isUrgent, isUrgent, needsAttentionLater]);
  },
);

test('after a single failed sync, only problems that the device detected itself need attention', () => {
  const kinds = ['bad-token', 'forbidden', 'moved', 'storage-full', 'public-repository', 'wrong-key'] as const;
  const needingAttention = kinds.filter((kind) => syncNeedsAttention({ failed: { problem: { kind }, at: 0 } }));
  expect(needingAttention).toEqual(['public-repository', 'wrong-key']);
});

test('a problem with a file needs attention only if its progress cannot be synced until the learner acts', () => {
  const worked = { at: 0, build: '', received: 0, sent: 0, stored: 0 };
  const troubles = ['newer-format', 'other-key', 'damaged', 'partly', 'too-large'] as const;
  const needingAttention = troubles.filter((trouble) =>
    syncNeedsAttention({ worked: { ...worked, troubles: [{ name: 'a', trouble }] } }),
  );
  expect(needingAttention).toEqual(['newer-format', 'other-key']);
  // A missing or unreadable status needs no attention either.
  for (const text of [null, '{', 'null']) expect(syncNeedsAttention(parseSyncStatus(text))).toBe(false);
});
