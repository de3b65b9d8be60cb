import { describe, expect, it } from 'vitest';
import { toRecordedEvents } from '#simulation/simulator/checkers/history.ts';
import { brokenInvariant, findFirstViolation, type Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { linearizable } from '#simulation/simulator/checkers/linearizable.ts';
import {
  type SessionGuarantee,
  type SessionEvent,
  findSessionViolations,
} from '#simulation/simulator/checkers/sessions.ts';
import type { SequentialSpec } from '#simulation/simulator/checkers/specs.ts';
import { initialWorld } from '#simulation/simulator/apply.ts';
import { schedule } from '#simulation/simulator/schedule.ts';
import type { World } from '#simulation/simulator/world.ts';
import { type ToyProtocol, toyConfig } from '../toy-protocol.ts';

const link = { latency: [1, 30], loss: 0.2, duplication: 0.3 } as const;
const listWorlds = (broken?: 'countsTwice') => {
  const config = toyConfig(3, broken ? { broken } : {});
  return [initialWorld(config), ...[...schedule(config, 2, { link })].map(({ world }) => world)];
};

describe('invariants', () => {
  const countedOnce: Invariant<World<ToyProtocol>> = {
    name: 'Counted once',
    violation: ({ nodes }) =>
      // The three clients add 1, 2 and 3, so the total can't exceed 6 unless a request counts twice.
      (nodes[0]?.durable.total ?? 0) > 6 ? `The total is ${nodes[0]?.durable.total}, of 6 asked.` : null,
  };

  it('hold in a run of the correct protocol', () => {
    expect(findFirstViolation([countedOnce], listWorlds())).toBeNull();
  });

  it('say which invariant was broken, why, and at which step', () => {
    const worlds = listWorlds('countsTwice');
    const violation = findFirstViolation([countedOnce], worlds);
    expect(violation).toMatchObject({
      invariant: 'Counted once',
      why: expect.stringMatching(/^The total is \d+, of 6 asked\.$/),
    });
    expect(brokenInvariant([countedOnce], worlds[violation?.step ?? 0] as World<ToyProtocol>)).not.toBeNull();
    expect(brokenInvariant([countedOnce], worlds[(violation?.step ?? 0) - 1] as World<ToyProtocol>)).toBeNull();
  });
});

describe('a world’s client history', () => {
  const counter: SequentialSpec<number, { readonly amount: number; readonly total?: number }> = {
    init: 0,
    step: (state, { amount, total }) => (total === undefined || total === state + amount ? state + amount : undefined),
  };
  const checkHistory = (worlds: readonly World<ToyProtocol>[]) => {
    const events = toRecordedEvents<ToyProtocol, { readonly amount: number; readonly total?: number }>(
      worlds.at(-1) as World<ToyProtocol>,
      (amount) => ({ amount }),
      (amount, total) => ({ kind: 'ok', op: { amount, total } }),
    );
    expect(events.filter(({ kind }) => kind === 'invoke')).toHaveLength(3);
    return linearizable(counter, events).kind;
  };

  it('is linearizable if each request counts once, but not if a request can count twice', () => {
    const listVerdicts = (broken?: 'countsTwice') =>
      Array.from({ length: 30 }, (_, seed) => {
        const config = toyConfig(3, broken ? { broken } : {});
        return checkHistory([...schedule(config, seed, { link })].map(({ world }) => world));
      });
    expect(new Set(listVerdicts())).toEqual(new Set(['linearizable']));
    expect(listVerdicts('countsTwice')).toContain('violation');
  });
});

describe('session guarantees', () => {
  const read = (process: number, ...sees: string[]): SessionEvent => ({ process, kind: 'read', sees });
  const write = (process: number, id: string, ...earlierWrites: string[]): SessionEvent => ({
    process,
    kind: 'write',
    id,
    sees: [...earlierWrites, id],
  });
  const listViolatedGuarantees = (...events: SessionEvent[]): SessionGuarantee[] =>
    findSessionViolations(events).map(({ guarantee }) => guarantee);

  it.each<[SessionGuarantee, SessionEvent[]]>([
    ['readYourWrites', [write(1, 'a'), read(1)]],
    ['monotonicReads', [write(1, 'a'), read(2, 'a'), read(2)]],
    ['writesFollowReads', [write(1, 'a'), read(2, 'a'), write(2, 'b', 'a'), read(3, 'b')]],
    ['monotonicWrites', [write(1, 'a'), write(1, 'b', 'a'), read(2, 'b', 'a')]],
  ])('the example for %s violates only that guarantee', (guarantee, events) => {
    expect(listViolatedGuarantees(...events)).toEqual([guarantee]);
  });

  it('apply only within a session', () => {
    expect(
      listViolatedGuarantees(write(1, 'a'), read(2), read(3, 'a'), read(2, 'a'), write(2, 'b', 'a'), read(1, 'a', 'b')),
    ).toEqual([]);
  });

  it('report which write is missing, where, and which earlier event required it', () => {
    expect(findSessionViolations([write(1, 'a'), read(2, 'a'), read(1)])).toEqual([
      { guarantee: 'readYourWrites', event: 2, requiredBy: 0, missing: 'a' },
    ]);
  });
});
