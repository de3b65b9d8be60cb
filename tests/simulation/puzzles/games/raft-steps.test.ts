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

/** Describes a step, such as "S1 elect 1,2" or "S1 replicate 2". Servers have the same numbers as in figure 8. */
const told = (step: RaftStep): string => {
  const rest =
    step.action === 'elect'
      ? ` ${step.voters.map((voter) => voter + 1).join(',')}`
      : step.action === 'replicate'
        ? ` ${step.follower + 1}`
        : '';
  return `S${step.leader + 1} ${step.action}${rest}`;
};

describe('Raft, with a whole election or replication as one step,', () => {
  it(`never loses a committed entry in all ${proof.states} states of three servers, four terms and two entries`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can erase a committed entry, as in figure 8, if it commits entries of old terms by counting copies', () => {
    const erased = search(raftSteps({ ...bounds, broken: 'commitsOldTerms' }), hasErasedCommittedEntry, {
      limit: 50_000,
    });
    expect(erased.kind === 'found' && erased.path.map(told)).toEqual([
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

  it('can get from figure 8 (a) to the leader of (d), with the same five servers', () => {
    const system = raftSteps({ servers: 5, terms: 5, entries: 3, start: figure8State, broken: 'commitsOldTerms' });
    const erased = search(system, isLeaderMissingCommittedEntry, { limit: 100_000 });
    expect(erased.kind === 'found' && erased.path.length).toBe(6);
  });

  it('can elect a leader that lacks a committed entry if voters do not compare logs', () => {
    const elected = search(raftSteps({ ...bounds, broken: 'noLogCheckOnVotes' }), isLeaderMissingCommittedEntry, {
      limit: 50_000,
    });
    expect(elected.kind === 'found' && elected.path.map(told)).toEqual([
      'S1 elect 1,2',
      'S1 append',
      'S1 replicate 2',
      'S1 commit',
      'S3 elect 1,3',
    ]);
  });
});
