import { describe, expect, test } from 'vitest';
import { lockModel } from '#optional/design/rules/models/lock/model.ts';
import { outboxModel } from '#optional/design/rules/models/outbox/model.ts';
import { retryModel } from '#optional/design/rules/models/retry/model.ts';
import { validateDesignSettings, completeSettings } from '#optional/design/rules/model-settings.ts';
import { listAdvisedChangeIds, listAllAdvisedValues } from '../advised-changes.ts';
import { computeDesignAnswer, countMinFaults } from '../verdict.ts';

describe('Kleppmann, How to do distributed locking', () => {
  test('a pause lets a former lock holder overwrite a write, even with a perfect lock service', () => {
    expect(
      countMinFaults(lockModel, { service: 'consensus', renewal: 'stops' }, 'lostWrite', { only: ['pause'] }),
    ).toBe(1);
  });

  test('fencing tokens from ZooKeeper prevent the overwrite if the store checks them', () => {
    const settings = { service: 'consensus', fencing: 'checked', work: '3600' };
    expect(countMinFaults(lockModel, settings, 'lostWrite')).toBe(Infinity);
  });

  test('Redlock has no fencing token', () => {
    expect(validateDesignSettings(lockModel, { service: 'redlock', fencing: 'checked' })).toEqual({
      ok: false,
      error: expect.stringContaining('no fencing token'),
    });
  });

  test('a counter on one Redis server is not enough for fencing tokens', () => {
    expect(countMinFaults(lockModel, { service: 'redis', fencing: 'checked' }, 'lostWrite')).toBe(1);
  });

  test('a holder that reached three of five servers loses the lock if one clock jumps', () => {
    expect(countMinFaults(lockModel, { service: 'redlock' }, 'doneTwice', { only: ['cut', 'skewedClock'] })).toBe(2);
  });
});

describe('Redis documentation, Distributed Locks with Redis', () => {
  test('a failover gives the lock to two clients', () => {
    expect(countMinFaults(lockModel, { service: 'failover' }, 'doneTwice', { only: ['crash'] })).toBe(1);
  });

  test('with Redlock, one restart that loses the key is enough if the holder only locked three servers', () => {
    expect(countMinFaults(lockModel, { service: 'redlock' }, 'doneTwice', { only: ['cut', 'powerLoss'] })).toBe(2);
  });

  test('appendfsync always keeps the lock through any restart', () => {
    const settings = { service: 'redlock', appendfsync: 'always' };
    expect(countMinFaults(lockModel, settings, 'doneTwice', { only: ['cut', 'crash', 'powerLoss'] })).toBe(Infinity);
  });

  test('Redlock works while a majority is up, whatever happens to the holder', () => {
    expect(countMinFaults(lockModel, { service: 'redlock' }, 'writesStop')).toBe(3);
  });
});

describe('Stripe documentation, Idempotent requests', () => {
  test('a retry without a key can do the work twice', () => {
    expect(countMinFaults(retryModel, { retries: '3' }, 'doneTwice', { only: ['lostMessage'] })).toBe(1);
  });

  test('a retry with the same key cannot do the work twice', () => {
    expect(countMinFaults(retryModel, { work: 'outside', key: 'same' }, 'doneTwice')).toBe(Infinity);
  });

  test('a key that is reused after it was pruned counts as a new request', () => {
    expect(countMinFaults(retryModel, { key: 'same', lifetime: '86400', lastRetry: '259200' }, 'doneTwice')).toBe(1);
  });
});

test('no number of retries gets a response during a long outage', () => {
  expect(countMinFaults(retryModel, { retries: '3', key: 'same' }, 'writesStop')).toBe(1);
});

describe('NServiceBus documentation, Outbox', () => {
  test('a failure between committing and publishing leaves a record without its event', () => {
    expect(countMinFaults(outboxModel, { publish: 'afterCommit' }, 'lostWrite')).toBe(1);
  });

  test('publishing before committing can leave an event without its record', () => {
    expect(countMinFaults(outboxModel, { publish: 'beforeCommit' }, 'neverStored')).toBe(1);
  });

  test('with an outbox, and event IDs saved atomically with the work, each event is applied exactly once', () => {
    for (const { id } of outboxModel.questions) {
      expect(countMinFaults(outboxModel, { publish: 'outbox', ids: 'atomic' }, id), id).toBe(Infinity);
    }
  });
});

test('RabbitMQ documentation: automatic acknowledgement loses a message when the consumer fails', () => {
  expect(countMinFaults(outboxModel, { publish: 'outbox', acknowledge: 'before' }, 'lostWrite')).toBe(1);
});

test('having two lock holders counts as permanent harm, unless a fencing token guards everything they do', () => {
  for (const fencing of ['none', 'checked']) {
    expect(computeDesignAnswer(lockModel, { fencing }, 'doneTwice').question.severity).toBe('loss');
  }
  const guardedSettings = completeSettings(lockModel, { fencing: 'checked', outside: 'nothing' });
  expect(lockModel.searches(guardedSettings)).not.toHaveProperty('doneTwice');
});

test('no advice drops the fencing token, switches to Redlock or removes the lock’s expiry', () => {
  const changes = listAllAdvisedValues(lockModel);
  for (const change of ['fencing=none', 'service=redlock', 'lease=none']) expect(changes).not.toContain(change);
  expect(changes).toContain('fencing=checked');
});

test('the defaults are compared with the standard fix', () => {
  expect([lockModel, retryModel, outboxModel].map((model) => listAdvisedChangeIds(model, {})[0])).toEqual([
    'consensus-and-token',
    'idempotency-key',
    'outbox',
  ]);
  expect(listAdvisedChangeIds(lockModel, { service: 'consensus' })[0]).toBe('fencing-token');
});
