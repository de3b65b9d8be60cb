import { describe, expect, it } from 'vitest';
import { isLostEverywhere, lastWriterWinsEntry } from '#simulation/protocols/last-writer-wins/entry.ts';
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

const sound = lastWriterWinsEntry.example();
const proof = searchForViolation(sound);
const broken = Object.keys(lastWriterWinsEntry.brokenRules);

describe('last writer wins', () => {
  it(`with hybrid logical clocks, lets a write win over the value that its writer had read in all ${proof.states} states`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can lose an acknowledged write on every node, even with hybrid logical clocks, if no other writer had seen it', () => {
    const lost = search(systemOf(sound.config), (world) => isLostEverywhere(world, 'x'), { limit: 100_000 });
    expect(lost.kind).toBe('found');
  });

  it('shows the value of each copy with its timestamp, which names the writer because times can be equal', () => {
    expectSummaries(sound.config, [
      ['A asks: write x', 'A: value x (on disk); timestamp 0 by A (on disk)'],
      ['A’s sync timer fires', 'B: value nothing (on disk)'],
      ['B asks: write y', 'B: value y (on disk); timestamp 0 by B (on disk)'],
      ['Deliver x at 0 from A to B', 'B: value y (on disk); timestamp 0 by B (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    const { clockRates: _, ...still } = sound.timed;
    expectGolden(lastWriterWinsEntry, [
      formatTitledTranscript(
        'Two write at the same time by their clocks, and one write is gone',
        sound.config,
        takeTimedMoves(sound.config, 3, still, 20),
      ),
      ...broken.map((rule) => formatBrokenRuleTranscript(lastWriterWinsEntry, rule)),
    ]);
  });
});
