import { describe, it } from 'vitest';
import { twoVersionsEntry } from '#simulation/protocols/two-versions/entry.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = twoVersionsEntry.example();

describe('two versions of a service that share an order', () => {
  it('show in each node’s summary the stored order, and the change that a version wants to make', () => {
    expectSummaries(example.config, [
      ['Version 2 asks: add note', 'Version 2: wants to add note'],
      [
        'Deliver Read from Version 2 to Database',
        'Database: status new (on disk); note none (on disk); revision 1 (on disk)',
      ],
      ['Deliver new from Database to Version 2', 'Version 2: wants to add note'],
      [
        'Deliver new+note from Version 2 to Database',
        'Database: status new (on disk); note note (on disk); revision 2 (on disk)',
      ],
    ]);
  });

  it('match the recorded transcript', () => {
    // The timed run uses seed 2, and shows up to 20 moves.
    expectGolden(twoVersionsEntry, [
      formatTitledTranscript(
        'Both change the order',
        example.config,
        takeTimedMoves(example.config, 2, example.timed, 20),
      ),
      ...Object.keys(twoVersionsEntry.brokenRules).map((rule) => formatBrokenRuleTranscript(twoVersionsEntry, rule)),
    ]);
  });
});
