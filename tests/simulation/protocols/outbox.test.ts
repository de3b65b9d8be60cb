import { describe, it } from 'vitest';
import { outboxEntry } from '#simulation/protocols/outbox/entry.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = outboxEntry.example();

describe('an outbox', () => {
  it('shows in each node’s summary what it has stored', () => {
    expectSummaries(example.config, [
      ['Shop asks: order shoes', 'Shop: in the outbox 1 (on disk); orders [shoes] (on disk)'],
      ['Shop’s timer to publish fires', 'Queue: confirmed 0 (on disk); events [] (on disk)'],
      ['Deliver Ordered(shoes) from Shop to Queue', 'Queue: confirmed 0 (on disk); events [shoes] (on disk)'],
      ['Deliver Stored(shoes) from Queue to Shop', 'Shop: in the outbox 0 (on disk); orders [shoes] (on disk)'],
      ['Deliver Ordered(shoes) from Queue to Warehouse', 'Warehouse: packed [shoes] (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    // The timed run uses seed 1, and shows up to 20 moves.
    expectGolden(outboxEntry, [
      formatTitledTranscript(
        'An order, and a shop that crashes',
        example.config,
        takeTimedMoves(example.config, 1, example.timed, 20),
      ),
      ...Object.keys(outboxEntry.brokenRules).map((rule) => formatBrokenRuleTranscript(outboxEntry, rule)),
    ]);
  });
});
