import { describe, expect, it } from 'vitest';
import { findActingLeaders, leaseElectionEntry } from '#simulation/protocols/kubernetes-lease/entry.ts';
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

const example = leaseElectionEntry.example();
const proof = searchForViolation(example);
const brokenRules = Object.keys(leaseElectionEntry.brokenRules);

describe('leader election with a Kubernetes Lease', () => {
  it(`has one winner for each transition in all ${proof.states} states of two writes of the Lease`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('does not stop two leaders from acting at once, because there is no fencing', () => {
    const result = search(systemOf(example.config, example.within), (world) => findActingLeaders(world).length > 1, {
      limit: 50_000,
    });
    expect(result.kind).toBe('found');
  });

  it('shows who holds the Lease, who acts as leader, and who has seen no change for long enough to take over', () => {
    expectSummaries(example.config, [
      ['Copy 1’s retry timer fires'],
      ['Deliver get Lease from Copy 1 to API server'],
      ['Deliver Lease: free from API server to Copy 1', 'Copy 1: saw it held by nobody; in version 1'],
      ['Copy 1’s retry timer fires'],
      ['Deliver put Lease if 1 from Copy 1 to API server', 'API server: held by copy 1 (on disk); version 2 (on disk)'],
      ['Deliver 200 (version 2) from API server to Copy 1', 'Copy 1: in charge; saw it held by copy 1; in version 2'],
      ['Copy 2’s retry timer fires'],
      ['Deliver get Lease from Copy 2 to API server'],
      ['Deliver Lease: copy 1 from API server to Copy 2'],
      ['Copy 2’s lease timer fires', 'Copy 2: saw it held by copy 1; in version 2; no change for 15 s'],
    ]);
  });

  it('lets a replaced leader keep acting until its renewal deadline, even after a 409', () => {
    expectSummaries({ ...example.config, budget: { ...example.config.budget, pauses: 1 } }, [
      ['Copy 1’s retry timer fires'],
      ['Deliver get Lease from Copy 1 to API server'],
      ['Deliver Lease: free from API server to Copy 1'],
      ['Copy 1’s retry timer fires'],
      ['Deliver put Lease if 1 from Copy 1 to API server'],
      ['Deliver 200 (version 2) from API server to Copy 1'],
      ['Copy 2’s retry timer fires'],
      ['Deliver get Lease from Copy 2 to API server'],
      ['Deliver Lease: copy 1 from API server to Copy 2'],
      ['Pause Copy 1'],
      ['Copy 2’s lease timer fires'],
      ['Copy 2’s retry timer fires'],
      ['Deliver put Lease if 2 from Copy 2 to API server'],
      ['Deliver 200 (version 3) from API server to Copy 2', 'Copy 2: in charge; saw it held by copy 2; in version 3'],
      ['Resume Copy 1'],
      ['Copy 1’s retry timer fires'],
      ['Deliver put Lease if 2 from Copy 1 to API server'],
      ['Deliver 409 Conflict from API server to Copy 1', 'Copy 1: in charge; saw it held by copy 2; in version 3'],
      ['Copy 1’s renewal timer fires', 'Copy 1: saw it held by copy 2; in version 3'],
    ]);
  });

  it('matches the recorded transcript', () => {
    // The timed run uses seed 1, and shows up to 90 moves.
    expectGolden(leaseElectionEntry, [
      formatTitledTranscript(
        'A leader is paused; the other takes the Lease',
        example.config,
        takeTimedMoves(example.config, 1, example.timed, 90),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(leaseElectionEntry, rule)),
    ]);
  });
});
