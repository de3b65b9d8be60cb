import { describe, expect, it } from 'vitest';
import { replicaSetEntry } from '#simulation/protocols/kubernetes-replica-set/entry.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
  findUnsettledSeeds,
} from '../../support/protocol-runs.ts';

const example = replicaSetEntry.example();
const proof = searchForViolation(example);
const brokenRules = Object.keys(replicaSetEntry.brokenRules);

describe('a Kubernetes controller and its cache', () => {
  it(`never creates a pod too many in all ${proof.states} states with a loss, a duplicate and three packets in flight`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('corrects a mistake caused by a stale cache, because it reconciles again', () => {
    const brokenExample = replicaSetEntry.example('readsOldCache');
    expect(findUnsettledSeeds({ ...brokenExample, invariants: [] }, 800)).toEqual([]);
  });

  it('shows which pods exist, which of them are in the cache, and what the controller has requested', () => {
    expectSummaries(replicaSetEntry.example(undefined, undefined, { pods: 3 }).config, [
      ['API server asks: lose a pod', 'API server: version 4 (on disk); pods [web-2, web-3] (on disk)'],
      ['Controller’s loop timer fires', 'Cache: version 3; pods [web-1, web-2, web-3]'],
      ['Deliver news: delete web-1 from API server to Cache', 'Cache: version 4; pods [web-2, web-3]'],
      ['Deliver how many pods? from Controller to Cache'],
      ['Deliver 2 pods (version 4) from Cache to Controller', 'Controller: asked to create web-4'],
      ['Deliver create web-4 from Controller to API server'],
      ['Deliver done: create web-4 from API server to Controller', 'Controller: last wrote version 5'],
    ]);
  });

  it('matches the recorded transcript', () => {
    const brokenExample = replicaSetEntry.example('readsOldCache');
    const slowCacheLink = { between: [0, 1], link: { latency: [12, 14], loss: 0, duplication: 0 } } as const;
    const timed = { link: { latency: [1, 2], loss: 0, duplication: 0 }, links: [slowCacheLink] } as const;
    const config = { ...brokenExample.config, requests: [] };
    // The two timed runs use seeds 1 and 3, and show up to 45 and 32 moves.
    expectGolden(replicaSetEntry, [
      formatTitledTranscript(
        'A pod is lost, and replaced',
        example.config,
        takeTimedMoves(example.config, 1, example.timed, 45),
      ),
      formatTitledTranscript(
        'The news is slow: an old cache makes a pod too many, and the loop takes it away',
        config,
        takeTimedMoves(config, 3, timed, 32),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(replicaSetEntry, rule)),
    ]);
  });
});
