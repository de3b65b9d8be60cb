import { describe, expect, it } from 'vitest';
import {
  figure8State,
  hasConflictingCommits,
  hasErasedCommittedEntry,
  isLeaderMissingCommittedEntry,
  raftSteps,
  type RaftStep,
} from '#simulation/puzzles/games/raft-steps.ts';
import { search } from '#simulation/simulator/search.ts';

const bounds = { servers: 3, terms: 4, entries: 2 };
const isUnsafe = (state: typeof figure8State): boolean =>
  isLeaderMissingCommittedEntry(state) || hasErasedCommittedEntry(state) || hasConflictingCommits(state);
const proof = search(raftSteps(bounds), isUnsafe, { limit: 50_000 });

/** Formats a step, such as "S1 elect 1,2" or "S1 replicate 2". Servers are numbered from 1, as in Figure 8. */
const formatStep = (step: RaftStep): string => {
  const targets =
    step.action === 'elect'
      ? ` ${step.voters.map((voter) => voter + 1).join(',')}`
      : step.action === 'replicate'
        ? ` ${step.follower + 1}`
        : '';
  return `S${step.leader + 1} ${step.action}${targets}`;
};

describe('Raft, with a whole election or replication as one step,', () => {
  it(`never loses a committed entry in all ${proof.states} states of three servers, four terms and two entries`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can erase a committed entry, as in Figure 8, if it commits entries from old terms by counting replicas', () => {
    const result = search(raftSteps({ ...bounds, broken: 'commitsOldTerms' }), hasErasedCommittedEntry, {
      limit: 50_000,
    });
    expect(result.kind === 'found' && result.path.map(formatStep)).toEqual([
      'S1 elect 1,2',
      'S1 append',
      'S2 elect 2,3',
      'S1 elect 1,3',
      'S1 replicate 3',
      'S1 commit',
      'S2 append',
      'S2 elect 1,2',
      'S2 replicate 1',
    ]);
  });

  it('can get from Figure 8 (a) to the leader in (d), with the same five servers', () => {
    const system = raftSteps({ servers: 5, terms: 5, entries: 3, start: figure8State, broken: 'commitsOldTerms' });
    const result = search(system, isLeaderMissingCommittedEntry, { limit: 100_000 });
    // The shortest such run has six steps.
    expect(result.kind === 'found' && result.path.length).toBe(6);
  });

  it('can elect a leader that lacks a committed entry if voters do not compare logs', () => {
    const result = search(raftSteps({ ...bounds, broken: 'noLogCheckOnVotes' }), isLeaderMissingCommittedEntry, {
      limit: 50_000,
    });
    expect(result.kind === 'found' && result.path.map(formatStep)).toEqual([
      'S1 elect 1,2',
      'S1 append',
      'S1 replicate 2',
      'S1 commit',
      'S3 elect 1,3',
    ]);
  });
});
