/** The lab's explanation of Raft's availability must match the servers' current state. */
import { expect, test } from 'vitest';
import { explainRaftAvailability } from '#simulation/protocols/raft/explain-availability.ts';
import { raftEntry, raftConfig } from '#simulation/protocols/raft/entry.ts';
import type { Raft } from '#simulation/protocols/raft/messages.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { World } from '#simulation/simulator/world.ts';
import { resolveMoveSentences } from '../../support/protocol-runs.ts';

const config = raftConfig({ servers: 5 }, { fires: 9, crashes: 9, cuts: 99 }, ['x']);
const applyMoves = (world: World<Raft>, ...moves: readonly Move<Raft>[]) =>
  moves.reduce((currentWorld, move) => applyMove(config, currentWorld, move), world);
const electedWorld = applyMoves(
  initialWorld(config),
  ...resolveMoveSentences(config, [
    'A’s election timer fires',
    'Deliver RequestVote(term 1) from A to B',
    'Deliver RequestVote(term 1) from A to C',
    'Deliver Vote(term 1) from B to A',
    'Deliver Vote(term 1) from C to A',
  ]),
);
const crash = (node: number): Move<Raft> => ({ kind: 'crash', node });
const cut = (a: number, b: number): Move<Raft> => ({ kind: 'cut', between: [a, b] });
const explain = (world: World<Raft>) => explainRaftAvailability(world, 5);

test('there is nothing to explain while all servers are up and connected to each other', () => {
  expect(raftEntry.explainStatus?.(electedWorld, 5)).toBeNull();
  // Node 5 is the client, so this cut doesn't separate any servers.
  expect(explain(applyMoves(electedWorld, cut(0, 5)))).toBeNull();
});

test('a leader with a majority can commit, and one without a majority cannot', () => {
  expect(explain(applyMoves(electedWorld, crash(4)))).toMatch(/^A can commit.*four of five.*three/);
  expect(explain(applyMoves(electedWorld, cut(0, 1), cut(0, 2), cut(0, 3)))).toMatch(
    /^A cannot commit.*two of five.*three/,
  );
});

test('if no server reaches a majority there is no leader, and otherwise there can be one', () => {
  expect(explain(applyMoves(electedWorld, crash(0), crash(1), crash(2)))).toMatch(
    /^No leader: no server.*two of five.*three/,
  );
  expect(explain(applyMoves(electedWorld, crash(0)))).toMatch(/^No leader.*B reaches four of five.*three/);
});
