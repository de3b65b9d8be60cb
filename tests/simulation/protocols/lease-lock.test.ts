import { describe, expect, it } from 'vitest';
import { findBelievedLockHolders, leaseLockEntry, leaseLockConfig } from '#simulation/protocols/lease-lock/entry.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = leaseLockEntry.example();
/** An exhaustive search for a run that violates an invariant. Its `kind` is `impossible` if there's no such run. */
const proof = searchForViolation(example);
const twoHoldersSearch = search(systemOf(example.config), (world) => findBelievedLockHolders(world).length === 2, {
  limit: 50_000,
});

describe('a lock with a lease', () => {
  it(`never accepts an old write after a newer one in all ${proof.states} states of two clients and two ticks`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('never has two clients that both believe they hold the lock, as long as no clock advances', () => {
    // The fault budget allows six timer firings. It doesn't mention `ticks`, so no clock can tick.
    const stoppedClocksConfig = leaseLockConfig({ duration: 2 }, ['x', 'y'], { fires: 6 });
    const result = search(systemOf(stoppedClocksConfig), (world) => findBelievedLockHolders(world).length === 2, {
      limit: 50_000,
    });
    expect(result.kind).toBe('impossible');
  });

  it('can have two clients that both believe they hold the lock without any clock skew, when one writes past the end of its lease', () => {
    // `clocksApart` is the largest clock skew in ticks. `overstayers` counts the clients that are still writing
    // although their lease has expired by their own clock.
    const { clocksApart, overstayers } = leaseLockEntry.observations ?? {};
    const tickingConfig = leaseLockConfig({ duration: 1 }, ['x', 'y'], { ticks: 3, fires: 1 });
    const result = search(
      systemOf(tickingConfig),
      (world) =>
        findBelievedLockHolders(world).length === 2 && overstayers?.(world) === 1 && clocksApart?.(world) === 0,
      { limit: 50_000 },
    );
    // The shortest such run has ten moves.
    expect(result.kind === 'found' && result.path.length).toBe(10);
  });

  it('shows who was granted the lock, who believes that they hold it, and which tokens the store has seen', () => {
    // A client's “timer to look” makes it check on its own clock that its lease is still valid, before it writes.
    expectSummaries(leaseLockEntry.example('noFencingToken', undefined, { duration: 1 }).config, [
      ['Client 1 asks: write x under the lock', 'Client 1: wants to write x'],
      [
        'Deliver Acquire from Client 1 to Lock service',
        'Lock service: lent to Client 1 (on disk); lease ends at 1 (on disk); newest token 1 (on disk)',
      ],
      [
        'Deliver Granted(token 1) from Lock service to Client 1',
        'Client 1: in charge; wants to write x; token 1; lease ends at 1',
      ],
      ['Client 1’s timer to look fires', 'Client 1: in charge; writes x; token 1; lease ends at 1'],
      ['Client 1’s timer to write fires'],
      ['Lock service’s clock ticks'],
      ['Client 2 asks: write y under the lock'],
      [
        'Deliver Acquire from Client 2 to Lock service',
        'Lock service: lent to Client 2 (on disk); lease ends at 2 (on disk); newest token 2 (on disk)',
      ],
      ['Deliver Granted(token 2) from Lock service to Client 2'],
      ['Client 2’s timer to look fires'],
      ['Client 2’s timer to write fires'],
      [
        'Deliver Write(y, token 2) from Client 2 to Store',
        'Store: holds y (on disk); written under token 2 (on disk); highest token seen 2 (on disk)',
      ],
      [
        'Deliver Write(x, token 1) from Client 1 to Store',
        'Store: holds x (on disk); written under token 1 (on disk); highest token seen 2 (on disk)',
      ],
    ]);
  });

  it('matches the recorded transcript', () => {
    const losslessSchedule = { ...example.timed, link: { latency: [0.1, 0.3], loss: 0, duplication: 0 } } as const;
    // Node 3 is Client 2, because nodes 0 and 1 are the lock service and the store.
    const pauseFaults = [
      { at: 0.85, move: { kind: 'pause', node: 3 } },
      { at: 4.5, move: { kind: 'resume', node: 3 } },
    ] as const;
    // Both timed runs use seed 1, and they show up to 29 and 48 moves.
    expectGolden(leaseLockEntry, [
      formatTitledTranscript(
        'One after the other',
        example.config,
        takeTimedMoves(example.config, 1, { ...losslessSchedule, faults: [] }, 29),
      ),
      formatTitledTranscript(
        'The first holder pauses, and its token is too old',
        example.config,
        takeTimedMoves(example.config, 1, { ...losslessSchedule, faults: pauseFaults }, 48),
      ),
      ...(twoHoldersSearch.kind === 'found'
        ? [
            formatTitledTranscript(
              'Two believe they hold it',
              example.config,
              twoHoldersSearch.path.map((move) => ({ move })),
            ),
          ]
        : []),
      formatBrokenRuleTranscript(leaseLockEntry, 'noFencingToken'),
    ]);
  });
});
