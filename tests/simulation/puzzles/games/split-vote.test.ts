import { describe, expect, it } from 'vitest';
import {
  countLeaderlessTerms,
  findLeaderIndex,
  splitVote,
  findMaxLeaderlessTerms,
  type SplitVoteOptions,
} from '#simulation/puzzles/games/split-vote.ts';
import { search } from '#simulation/simulator/search.ts';

/** Each of the three servers has a range of election timeouts, as `[min, max]` in ticks. */
const sameTimeouts: SplitVoteOptions = {
  timeouts: [
    [3, 4],
    [3, 4],
    [3, 4],
  ],
  delay: 1,
  losses: 0,
  terms: 4,
};
const spreadTimeouts: SplitVoteOptions = {
  ...sameTimeouts,
  timeouts: [
    [3, 3],
    [6, 6],
    [9, 9],
  ],
};
const searchForFailedTerms = (options: SplitVoteOptions, terms: number) =>
  search(splitVote(options), (state) => countLeaderlessTerms(state) >= terms, { limit: 50_000 });

describe('elections, tick by tick', () => {
  it('can fail term after term if the servers’ timeouts can be equal', () => {
    const result = searchForFailedTerms(sameTimeouts, 3);
    // The shortest run with three failed terms has 12 moves.
    expect(result.kind === 'found' && result.path.length).toBe(12);
  });

  it('always succeed if timeouts differ by more than a round trip, and fail at most once if two messages are lost', () => {
    expect(searchForFailedTerms(spreadTimeouts, 1).kind).toBe('impossible');
    expect(searchForFailedTerms({ ...spreadTimeouts, losses: 1 }, 1).kind).toBe('impossible');
    expect(searchForFailedTerms({ ...spreadTimeouts, losses: 2 }, 1).kind).toBe('found');
    expect(searchForFailedTerms({ ...spreadTimeouts, losses: 2 }, 2).kind).toBe('impossible');
  });

  it('have at most one leader in each term, and end when there is a leader', () => {
    const system = splitVote({ ...sameTimeouts, losses: 2 });
    const continuesAfterElection = search(
      system,
      (state) => findLeaderIndex(state) >= 0 && system.moves(state).length > 0,
      {
        limit: 50_000,
      },
    );
    const twoWinners = search(system, ({ servers }) => servers.filter(({ votes }) => votes > 1).length > 1, {
      limit: 50_000,
    });
    expect([continuesAfterElection.kind, twoWinners.kind]).toEqual(['impossible', 'impossible']);
  });

  it.each([
    [[2, 4, 6], 3],
    [[3, 3, 3], 3],
    [[6, 6, 6], 3],
    [[3, 3, 4], 1],
    [[3, 4, 5], 0],
    [[3, 3, 5], 0],
  ])('with timeouts of %j fail in %i terms at worst', (timeouts, maxFailedTerms) => {
    // Messages are delayed by at most one tick, and the search stops counting at three failed terms.
    expect(findMaxLeaderlessTerms(timeouts, 1, 3)).toBe(maxFailedTerms);
  });
});
