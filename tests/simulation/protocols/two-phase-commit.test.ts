import { describe, expect, it } from 'vitest';
import {
  findBlockedParticipants,
  twoPhaseCommitEntry,
  twoPhaseCommitConfig,
} from '#simulation/protocols/two-phase-commit/entry.ts';
import { coordinatorNode } from '#simulation/protocols/two-phase-commit/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  runTimed,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = twoPhaseCommitEntry.example();
/**
 * `unwilling` lists the participants that vote no. Timers can fire any number of times here, but the search still ends,
 * because a repeated message adds no new state.
 */
const searchWithFaults = (unwilling: number[]) =>
  searchForViolation({ ...example, config: twoPhaseCommitConfig(2, { unwilling }, { crashes: 2, drops: 1 }) });
const proofs = [searchWithFaults([]), searchWithFaults([2])];
const blockedSearch = search(
  systemOf(twoPhaseCommitConfig(2, {}, { crashes: 1 })),
  (world) => findBlockedParticipants(world).length === 2,
  {
    limit: 10_000,
  },
);

describe('two-phase commit', () => {
  it(`never lets two nodes decide differently in all ${proofs.map(({ states }) => states).join(' and ')} states with two crashes and a loss, when all vote yes and when one votes no`, () => {
    expect(proofs.map(({ kind }) => kind)).toEqual(['impossible', 'impossible']);
  });

  it('stays blocked as long as the coordinator is down, and finishes when it is back', () => {
    const crash = { at: 16, move: { kind: 'crash', node: coordinatorNode } } as const;
    const reliableNetwork = { link: { latency: [5, 15], loss: 0, duplication: 0 }, faults: [crash] } as const;
    const blockedWorld = runTimed({ ...example, timed: reliableNetwork }, 1, 10_000);
    expect(blockedWorld && findBlockedParticipants(blockedWorld)).toEqual([1, 2]);
    const recoveredWorld = runTimed(
      {
        ...example,
        timed: {
          ...reliableNetwork,
          faults: [crash, { at: 10_000, move: { kind: 'restart', node: coordinatorNode } }],
        },
      },
      1,
      10_300,
    );
    expect(recoveredWorld && example.hasSettled(recoveredWorld)).toBe(true);
  });

  it('shows what each node has promised, and that a crash makes the coordinator forget the votes', () => {
    expectSummaries(twoPhaseCommitConfig(2, {}, { crashes: 1 }), [
      ['Coordinator asks: commit', 'Coordinator: in charge; outcome undecided (on disk); yes votes 0'],
      ['Deliver Prepare from Coordinator to P1', 'P1: voted yes (on disk)'],
      ['Deliver Yes from P1 to Coordinator', 'Coordinator: in charge; outcome undecided (on disk); yes votes 1'],
      ['Crash Coordinator', 'Coordinator: outcome undecided (on disk)'],
      ['Restart Coordinator', 'Coordinator: in charge; outcome undecided (on disk); yes votes 0'],
      ['Coordinator’s vote timer fires', 'Coordinator: in charge; outcome abort (on disk)'],
      ['Deliver Abort from Coordinator to P1', 'P1: voted yes (on disk); outcome abort (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    const reliableNetwork = { link: { latency: [5, 15], loss: 0, duplication: 0 } } as const;
    const oneVotesNoConfig = twoPhaseCommitConfig(2, { unwilling: [2] }, {});
    // Both timed runs use seed 1, and show up to 20 moves.
    expectGolden(twoPhaseCommitEntry, [
      formatTitledTranscript('All vote yes', example.config, takeTimedMoves(example.config, 1, reliableNetwork, 20)),
      formatTitledTranscript(
        'One votes no',
        oneVotesNoConfig,
        takeTimedMoves(oneVotesNoConfig, 1, reliableNetwork, 20),
      ),
      ...(blockedSearch.kind === 'found'
        ? [
            formatTitledTranscript(
              'Blocked: nobody who is up knows the outcome',
              example.config,
              blockedSearch.path.map((move) => ({ move })),
            ),
          ]
        : []),
      formatBrokenRuleTranscript(twoPhaseCommitEntry, 'participantAbortsAlone'),
    ]);
  });
});
