import { describe, expect, it } from 'vitest';
import {
  countLeaderlessTerms,
  findLeaderIndex,
  splitVote,
  findMaxLeaderlessTerms,
  type SplitVoteOptions,
} from '#simulation/puzzles/games/split-vote.ts';
import { search } from '#simulation/simulator/search.ts';

const alike: SplitVoteOptions = {
  timeouts: [
    [3, 4],
    [3, 4],
    [3, 4],
  ],
  delay: 1,
  losses: 0,
  terms: 4,
};
const apart: SplitVoteOptions = {
  ...alike,
  timeouts: [
    [3, 3],
    [6, 6],
    [9, 9],
  ],
};
const lost = (options: SplitVoteOptions, terms: number) =>
  search(splitVote(options), (state) => countLeaderlessTerms(state) >= terms, { limit: 50_000 });

describe('elections, tick by tick', () => {
  it('can fail term after term if the servers’ timeouts can be equal', () => {
    const three = lost(alike, 3);
    expect(three.kind === 'found' && three.path.length).toBe(12);
  });

  it('always succeed if timeouts differ by more than a round trip, and fail at most once if two messages are lost', () => {
    expect(lost(apart, 1).kind).toBe('impossible');
    expect(lost({ ...apart, losses: 1 }, 1).kind).toBe('impossible');
    expect(lost({ ...apart, losses: 2 }, 1).kind).toBe('found');
    expect(lost({ ...apart, losses: 2 }, 2).kind).toBe('impossible');
  });

  it('have at most one leader in each term, and end when there is a leader', () => {
    const system = splitVote({ ...alike, losses: 2 });
    const goesOn = search(system, (state) => findLeaderIndex(state) >= 0 && system.moves(state).length > 0, {
      limit: 50_000,
    });
    const two = search(system, ({ servers }) => servers.filter(({ votes }) => votes > 1).length > 1, { limit: 50_000 });
    expect([goesOn.kind, two.kind]).toEqual(['impossible', 'impossible']);
  });

  it.each([
    [[2, 4, 6], 3],
    [[3, 3, 3], 3],
    [[6, 6, 6], 3],
    [[3, 3, 4], 1],
    [[3, 4, 5], 0],
    [[3, 3, 5], 0],
  ])('with timeouts of %j fail in %i terms at worst', (timeouts, worst) => {
    expect(findMaxLeaderlessTerms(timeouts, 1, 3)).toBe(worst);
  });
});
