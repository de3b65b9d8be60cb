import { describe, expect, it } from 'vitest';
import {
  findDoubleCharges,
  hasGivenUp,
  requestResponseEntry,
  totalChargedByServer,
} from '#simulation/protocols/request-response/entry.ts';
import { requestResponse, type RequestResponse } from '#simulation/protocols/request-response/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { noFaults, type FaultBudget, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = requestResponseEntry.example();
const proof = searchForViolation({
  ...example,
  config: { ...example.config, budget: { ...example.config.budget, duplicates: 1 } },
});
const brokenRules = Object.keys(requestResponseEntry.brokenRules);

/** Builds a shop (node 0) and a customer (node 1), who pays 20 and never crashes or pauses. */
const buildPurchase = (
  options: Parameters<typeof requestResponse>[0],
  budget: Partial<FaultBudget>,
): RunConfig<RequestResponse> => ({
  protocol: requestResponse(options),
  size: 2,
  budget: { ...noFaults, ...budget },
  requests: [[], [20]],
  sheltered: [1],
  comparesHistory: true,
});
const searchFor = (config: RunConfig<RequestResponse>, goal: (world: World<RequestResponse>) => boolean) =>
  search(systemOf(config), goal, { limit: 100_000 });

describe('request and response', () => {
  it(`charges at most once in all ${proof.states} states of three tries, a crash, a loss and a duplicate`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can charge twice because of a retry alone, without a lost message or a crash', () => {
    const isChargedTwice = (world: World<RequestResponse>) => findDoubleCharges(world).length > 0;
    const withoutKeySearch = searchFor(buildPurchase({ retries: 1, broken: 'noIdempotencyKey' }, {}), isChargedTwice);
    expect(withoutKeySearch.kind === 'found' && withoutKeySearch.path.map(({ kind }) => kind)).toEqual([
      'request',
      'deliver',
      'fire',
      'deliver',
    ]);
    expect(searchFor(buildPurchase({ retries: 1 }, {}), isChargedTwice).kind).toBe('impossible');
  });

  it('leaves a client that gave up unable to tell whether it was charged, because both cases look the same to it', () => {
    const lossyConfig = buildPurchase({ retries: 3 }, { drops: 4 });
    const chargedSearch = searchFor(lossyConfig, (world) => hasGivenUp(world) && totalChargedByServer(world) === 20);
    const notChargedSearch = searchFor(
      lossyConfig,
      (world) => hasGivenUp(world) && totalChargedByServer(world) === 0 && world.network.length === 0,
    );
    expect([chargedSearch.kind, notChargedSearch.kind]).toEqual(['found', 'found']);
  });

  it('shows what the shop has charged, and that a crash loses the key that it had not yet saved', () => {
    expectSummaries(requestResponseEntry.example('keyNotSavedWithWork').config, [
      ['Customer asks: pay 20', 'Customer: wants to pay 20'],
      [
        'Deliver Pay(20, try 1) from Customer to Shop',
        'Shop: saved keys none (on disk); knows key k1; to answer try 1; charges [20] (on disk)',
      ],
      ['Crash Shop', 'Shop: saved keys none (on disk); charges [20] (on disk)'],
      ['Restart Shop'],
      ['Customer’s retry timer fires'],
      ['Deliver Pay(20, try 2) from Customer to Shop'],
      ['Shop’s timer to answer fires', 'Shop: saved keys k1 (on disk); charges [20, 20] (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    // The timed run uses seed 3, and shows up to 20 moves.
    expectGolden(requestResponseEntry, [
      formatTitledTranscript(
        'The question is lost, then the answer; the second retry finds its key',
        example.config,
        takeTimedMoves(example.config, 3, example.timed, 20),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(requestResponseEntry, rule)),
    ]);
  });
});
