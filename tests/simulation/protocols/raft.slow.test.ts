import { describe, expect, it } from 'vitest';
import { createRaftSettledCheck, findRaftLeaders, raftEntry, raftConfig } from '#simulation/protocols/raft/entry.ts';
import { figure8Moves } from '#simulation/protocols/raft/figure-8.ts';
import { raftInvariants } from '#simulation/protocols/raft/invariants.ts';
import type { Raft } from '#simulation/protocols/raft/messages.ts';
import { raft } from '#simulation/protocols/raft/protocol.ts';
import { initialWorld, applyMove } from '#simulation/simulator/apply.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import type { World } from '#simulation/simulator/world.ts';
import { createIsolatedNode } from '#tests/study/drills/isolated-node.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  findInvariantViolation,
  resolveMoveSentences,
  runTimed,
  formatTitledTranscript,
  takeTimedMoves,
  findUnsettledSeeds,
} from '../../support/protocol-runs.ts';

const example = raftEntry.example();
const withoutIdlePackets = example.withoutIdlePackets!;
const electionExample = { config: raftConfig({ servers: 3 }, { fires: 2 }), invariants: raftInvariants };

/** The cluster for timed runs, in which timers may fire as often as they like. */
const timedConfig = raftConfig({ servers: 3 }, {}, ['x', 'y', 'z']);
const timedExample = { ...example, config: timedConfig, hasSettled: createRaftSettledCheck(timedConfig) };

/** Builds Figure 8's run, for the correct protocol or one that commits entries from old terms by counting replicas. */
const buildFigure8Run = (broken?: 'commitsOldTerms') => {
  const { config: brokenConfig } = raftEntry.example('commitsOldTerms');
  const config = { ...brokenConfig, protocol: raft({ servers: 5, broken }) };
  return { config, moves: resolveMoveSentences(config, figure8Moves) };
};
/**
 * Plays the run. Returns the first invariant violation, whether A ever committed an entry as leader, and the values in
 * A's final log (`holds`).
 */
const computeOutcome = ({ config, moves }: ReturnType<typeof buildFigure8Run>) => {
  const worlds = [initialWorld(config)];
  for (const move of moves) worlds.push(applyMove(config, worlds.at(-1) as World<Raft>, move));
  const [violation] = worlds.flatMap((world) => findInvariantViolation({ invariants: raftInvariants }, world) ?? []);
  const hasCommitted = worlds.some(
    ({ nodes: [serverA] }) => serverA?.volatile?.role === 'leader' && serverA.volatile.commitIndex > 0,
  );
  return { violation, hasCommitted, holds: worlds.at(-1)?.nodes[0]?.durable.log.map(({ value }) => value) };
};

describe('Raft', () => {
  it('loses a committed entry, as in Figure 8, if it commits entries from old terms by counting replicas', () => {
    expect(computeOutcome(buildFigure8Run('commitsOldTerms'))).toEqual({
      violation: 'Leader Completeness: B leads term 4 without entry 1, which A has committed',
      hasCommitted: true,
      holds: ['y'],
    });
  });

  it('commits nothing in Figure 8 if the leader waits for an entry from its own term, so B may replace the old entry', () => {
    expect(computeOutcome(buildFigure8Run())).toEqual({ violation: undefined, hasCommitted: false, holds: ['y'] });
  });

  it('can have two leaders at the same time, in different terms', () => {
    const result = search(systemOf(electionExample.config), (world) => findRaftLeaders(world).length > 1, {
      limit: 50_000,
    });
    expect(result.kind).toBe('found');
  });

  it('can let an old leader commit an entry after its successor was elected, if a majority had stored it before', () => {
    const { observations: { committed, committedByOldLeader } = {} } = raftEntry;
    const isWithin = (world: World<Raft>): boolean => committed?.(world) === 0 || findRaftLeaders(world).length > 1;
    const result = search(systemOf(example.config, isWithin), (world) => committedByOldLeader?.(world) === 1, {
      limit: 50_000,
      representative: withoutIdlePackets,
    });
    // The shortest such run has ten moves.
    expect(result.kind === 'found' && result.path.length).toBe(10);
  });

  it('has one leader and one log, and has answered its client, 2 seconds after the last fault', () => {
    expect(findUnsettledSeeds(timedExample, 3300)).toEqual([]);
  });

  it('keeps its leader as long as messages arrive, because heartbeats restart the election timers', () => {
    const { faults: _, ...faultFree } = example.timed;
    const timed = { ...faultFree, link: { latency: [5, 15], loss: 0, duplication: 0 } } as const;
    const earlyWorld = runTimed({ ...timedExample, timed }, 1, 1000);
    const lateWorld = runTimed({ ...timedExample, timed }, 1, 5000);
    expect(lateWorld && findRaftLeaders(lateWorld)).toEqual(earlyWorld && findRaftLeaders(earlyWorld));
  });

  it('shows its servers’ votes and logs, and that only what is on disk survives a crash', () => {
    expectSummaries(raftConfig({ servers: 3 }, { fires: 1, crashes: 2 }, ['x']), [
      ['A’s election timer fires', 'A: term 1 (on disk); voted for A (on disk); votes 1 of 2 needed; log [] (on disk)'],
      ['Deliver RequestVote(term 1) from A to B', 'B: term 1 (on disk); voted for A (on disk); log [] (on disk)'],
      ['Deliver Vote(term 1) from B to A', 'A: in charge; term 1 (on disk); voted for A (on disk); log [] (on disk)'],
      ['Client asks: x', 'Client: nothing'],
      [
        'Deliver Request(x) from Client to A',
        'A: in charge; term 1 (on disk); voted for A (on disk); log [x:1] (on disk)',
      ],
      ['Deliver Append x (term 1) from A to B', 'B: term 1 (on disk); voted for A (on disk); log [x:1] (on disk)'],
      [
        'Deliver Match 1 (term 1) from B to A',
        'A: in charge; term 1 (on disk); voted for A (on disk); log [x:1 committed] (on disk)',
      ],
      ['Crash A', 'A: term 1 (on disk); voted for A (on disk); log [x:1] (on disk)'],
    ]);
  });

  it('shows that a vote is only in memory if the rule that saves it is switched off', () => {
    expectSummaries(raftConfig({ servers: 3, broken: 'votesAreNotSaved' }, { fires: 1, crashes: 1 }), [
      ['A’s election timer fires', 'A: term 1 (on disk); voted for A; votes 1 of 2 needed; log [] (on disk)'],
      ['Crash A', 'A: term 1 (on disk); log [] (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    const { config, timed } = timedExample;
    const correctRun = buildFigure8Run();
    // The timed run uses seed 1, and shows up to 75 moves.
    expectGolden(raftEntry, [
      formatTitledTranscript(
        'An election, then three requests',
        config,
        takeTimedMoves(config, 1, { ...timed, thinkTime: [0, 0] }, 75),
      ),
      ...Object.keys(raftEntry.brokenRules).map((rule) =>
        // This run is too long for a search, so it's scripted from Figure 8. `raft-steps.ts` searches in larger steps.
        formatBrokenRuleTranscript(
          raftEntry,
          rule,
          rule === 'commitsOldTerms' ? buildFigure8Run(rule).moves : undefined,
        ),
      ),
      formatTitledTranscript(
        'Figure 8 again, with all rules: x is not committed, and may go',
        correctRun.config,
        correctRun.moves.map((move) => ({ move })),
      ),
    ]);
  });
});

it('a candidate counts a vote once, however often the network delivers it', () => {
  const candidate = createIsolatedNode(raft({ servers: 5 }), 0, 5);
  candidate.handle({ kind: 'timer', timer: 'election' });
  // The candidate needs three of five votes, including its own. Node 1's vote arrives three times, and then node 2's.
  const rolesAfter = [1, 1, 1, 2].map((voter) => {
    candidate.receive({ kind: 'Vote', term: 1, voteGranted: true }, voter);
    return candidate.volatile.role;
  });
  expect(rolesAfter).toEqual(['candidate', 'candidate', 'candidate', 'leader']);
});
