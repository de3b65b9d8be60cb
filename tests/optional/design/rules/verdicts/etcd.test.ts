/** Each title paraphrases a claim from etcd's documentation or a published analysis, and ends with the source's ID. */
import { describe, expect, test } from 'vitest';
import { etcdModel } from '#optional/design/rules/models/etcd/model.ts';
import { validateDesignSettings } from '#optional/design/rules/model-settings.ts';
import { computeAdvice, computeDesignAnswer, countMinFaults } from '../verdict.ts';

/** Returns the fewest faults that cause the question's harm, or `Infinity` if three aren't enough. */
const countFaults = countMinFaults.bind(null, etcdModel);
const transientFaults = { only: ['crash', 'powerLoss', 'pause', 'cut'] } as const;

describe('warnings', () => {
  test('a serializable read can be stale (etcd-api-guarantees)', () => {
    expect(countFaults({ consistency: 'serializable' }, 'staleRead')).toBe(0);
    expect(countFaults({ consistency: 'serializable', reads: 'leader' }, 'staleRead', { only: ['pause'] })).toBe(1);
  });

  test('an even number of members tolerates no more than the odd number below it (etcd-faq)', () => {
    expect(['2', '4', '6'].map((members) => countFaults({ members }, 'writesStop'))).toEqual([1, 2, 3]);
  });

  test('a learner does not count towards the quorum, and rejects linearizable reads (etcd-docs-learner)', () => {
    expect(countFaults({ members: '2', learners: '1' }, 'writesStop')).toBe(1);
    expect(validateDesignSettings(etcdModel, { learners: '1', reads: 'learner' })).toMatchObject({ ok: false });
  });

  test('after a majority is permanently lost, a restore rolls back to the snapshot (etcd-docs-recovery)', () => {
    expect(countFaults({}, 'lostWrite', { only: ['lostDisk'] })).toBe(2);
    expect(countFaults({ zones: '2+1' }, 'lostWrite', { scope: 'zone' })).toBe(1);
  });

  test('--unsafe-no-fsync loses data (etcd-docs-configuration)', () => {
    expect(countFaults({ members: '1', 'no-fsync': 'true' }, 'lostWrite', transientFaults)).toBe(1);
    expect(countFaults({ 'no-fsync': 'true' }, 'lostWrite', transientFaults)).toBe(1);
    expect(countFaults({ 'no-fsync': 'true', zones: '1+1+1' }, 'lostWrite', transientFaults)).toBe(2);
  });

  test('a member that has lost its data must not simply be restarted (etcd-docs-administration)', () => {
    const { steps } = computeDesignAnswer(etcdModel, { repair: 'rejoin' }, 'lostWrite').servers ?? { steps: [] };
    expect(steps.flatMap(({ fault }) => fault ?? [])).toEqual(['crash', 'lostDisk']);
  });

  test('retrying a write that may have arrived can apply it twice (etcd-client-retry)', () => {
    expect(countFaults({ retry: 'plain' }, 'doneTwice', { only: ['crash'] })).toBe(1);
  });
});

describe('favourable verdicts', () => {
  test('1, 3, 5 and 7 members tolerate 0, 1, 2 and 3 failures (etcd-faq)', () => {
    expect(['1', '3', '5', '7'].map((members) => countFaults({ members }, 'writesStop'))).toEqual([1, 2, 3, Infinity]);
  });

  test('no committed write is lost when leaders fail or the network splits (etcd-docs-failures)', () => {
    for (const members of ['1', '2', '3', '5']) {
      expect(countFaults({ members }, 'lostWrite', transientFaults)).toBe(Infinity);
    }
  });

  test('default reads stay current through pauses, crashes and partitions (kingsbury-2020-etcd)', () => {
    for (const members of ['3', '5']) expect(countFaults({ members }, 'staleRead', transientFaults)).toBe(Infinity);
  });

  test('a cluster of N members tolerates (N-1)/2 permanent failures (etcd-docs-recovery)', () => {
    expect(['3', '5', '7'].map((members) => countFaults({ members }, 'lostWrite'))).toEqual([2, 3, Infinity]);
  });

  test('members in separate failure domains survive the loss of one domain (etcd-faq)', () => {
    expect(countFaults({ members: '5', zones: '2+2+1' }, 'writesStop', { scope: 'zone' })).toBe(2);
    expect(countFaults({ members: '5', zones: '3+2' }, 'writesStop', { scope: 'zone' })).toBe(1);
  });

  test('transactions are atomic and ordered, so one that compares the revision applies once (etcd-api-guarantees)', () => {
    expect(countFaults({ retry: 'guarded' }, 'doneTwice')).toBe(Infinity);
  });
});

test('a lost zone can cause a write to be applied twice, even if the majority is in another zone', () => {
  expect(countFaults({ zones: '2+1', retry: 'plain' }, 'doneTwice', { scope: 'zone' })).toBe(1);
});

test.each([
  [{}, ['spread-zones']],
  [{ zones: '1+1+1' }, ['five-members']],
  [{ members: '1' }, ['three-members']],
  [{ members: '2', learners: '1' }, ['three-members']],
  [{ members: '4' }, ['five-members']],
  [{ 'no-fsync': 'true' }, ['fsync', 'spread-zones']],
  [{ members: '5', zones: '2+2+1', retry: 'plain', consistency: 'serializable' }, ['compare-revision', 'linearizable']],
  [{ members: '5', zones: '2+2+1' }, []],
])('the advice for %j is %j', (settings, expected) => {
  expect(computeAdvice(etcdModel, settings).map(({ changes }) => changes.join())).toEqual(expected);
});
