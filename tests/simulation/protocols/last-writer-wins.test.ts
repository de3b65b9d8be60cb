import { describe, expect, it } from 'vitest';
import { lastWriterWinsEntry } from '#simulation/protocols/last-writer-wins/entry.ts';
import type { LastWriterWins } from '#simulation/protocols/last-writer-wins/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import type { World } from '#simulation/simulator/world.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

/** Whether the value is some node's last write, but is no longer in any register or message. */
const isLostEverywhere = ({ nodes, network }: World<LastWriterWins>, value: string): boolean =>
  nodes.some(({ durable }) => durable.wrote === value) &&
  nodes.every(({ durable }) => durable.register?.value !== value) &&
  network.every(({ message }) => message.register.value !== value);

const example = lastWriterWinsEntry.example();
const proof = searchForViolation(example);
const brokenRules = Object.keys(lastWriterWinsEntry.brokenRules);

describe('last writer wins', () => {
  it(`with hybrid logical clocks, lets a write win over the value that its writer had read in all ${proof.states} states`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can lose an acknowledged write on every node, even with hybrid logical clocks, if no other writer had seen it', () => {
    const result = search(systemOf(example.config), (world) => isLostEverywhere(world, 'x'), { limit: 100_000 });
    expect(result.kind).toBe('found');
  });

  it('shows each replica’s value with its timestamp, which includes the writer because times can be equal', () => {
    expectSummaries(example.config, [
      ['A asks: write x', 'A: value x (on disk); timestamp 0 by A (on disk)'],
      ['A’s sync timer fires', 'B: value nothing (on disk)'],
      ['B asks: write y', 'B: value y (on disk); timestamp 0 by B (on disk)'],
      ['Deliver x at 0 from A to B', 'B: value y (on disk); timestamp 0 by B (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    const { clockRates: _, ...stoppedClocks } = example.timed;
    // The timed run uses seed 3, and shows up to 20 moves.
    expectGolden(lastWriterWinsEntry, [
      formatTitledTranscript(
        'Two write at the same time by their clocks, and one write is gone',
        example.config,
        takeTimedMoves(example.config, 3, stoppedClocks, 20),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(lastWriterWinsEntry, rule)),
    ]);
  });
});
