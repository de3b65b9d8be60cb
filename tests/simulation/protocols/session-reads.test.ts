import { describe, expect, it } from 'vitest';
import { sessionReadsEntry } from '#simulation/protocols/session-reads/entry.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
  requireCounterexample,
} from '../../support/protocol-runs.ts';

const example = sessionReadsEntry.example();
const proof = searchForViolation(example, example.withoutIdlePackets);

describe('reads from followers', () => {
  it(`show a user their own post, and never less than before, in all ${proof.states} states of a post and three reads`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can hide a user’s own post, but do not go backwards, if the token ignores the user’s posts', () => {
    const brokenExample = sessionReadsEntry.example('tokenIgnoresOwnPosts');
    const [readYourWrites, monotonicReads] = brokenExample.invariants.map((invariant) =>
      searchForViolation({ ...brokenExample, invariants: [invariant] }, brokenExample.withoutIdlePackets),
    );
    // The shortest run that hides a post has six moves.
    expect(readYourWrites?.kind === 'found' && readYourWrites.path.length).toBe(6);
    expect(monotonicReads?.kind).toBe('impossible');
  });

  it('can go backwards, but do not hide a user’s own post, if the token ignores the user’s reads', () => {
    const brokenExample = sessionReadsEntry.example('tokenIgnoresReads');
    const [readYourWrites, monotonicReads] = brokenExample.invariants.map((invariant) =>
      searchForViolation({ ...brokenExample, invariants: [invariant] }, brokenExample.withoutIdlePackets),
    );
    expect(readYourWrites?.kind).toBe('impossible');
    // The shortest run that goes backwards has ten moves.
    expect(monotonicReads?.kind === 'found' && monotonicReads.path.length).toBe(10);
  });

  it('show in each node’s summary which posts a replica has, and how many the user’s token requires', () => {
    expectSummaries(example.config, [
      ['Ann asks: post x', 'Ann: wants to post x; token 0'],
      ['Deliver Post(x) from Ann to Leader', 'Leader: in charge; posts [x] (on disk)'],
      ['Deliver Posted from Leader to Ann', 'Ann: token 1'],
      ['Leader’s replicate timer fires', 'Follower 1: posts [] (on disk)'],
      ['Deliver Log(x) from Leader to Follower 1', 'Follower 1: posts [x] (on disk)'],
    ]);
  });

  it('match the recorded transcript', () => {
    // The timed run uses seed 3, and shows up to 30 moves.
    expectGolden(sessionReadsEntry, [
      formatTitledTranscript(
        'A post, and who is behind keeps silent',
        example.config,
        takeTimedMoves(example.config, 3, example.timed, 30),
      ),
      ...Object.keys(sessionReadsEntry.brokenRules).map((rule) =>
        formatBrokenRuleTranscript(
          sessionReadsEntry,
          rule,
          requireCounterexample(sessionReadsEntry.example(rule), sessionReadsEntry.example(rule).withoutIdlePackets),
        ),
      ),
    ]);
  });
});
