import { describe, expect, test } from 'vitest';
import type { Simulation } from '#content/simulations/simulation.ts';
import { simulate } from '#view/figures/trace-to-run/simulate.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { raftEntry } from '#simulation/protocols/raft/entry.ts';
import { requestResponseEntry } from '#simulation/protocols/request-response/entry.ts';

/** The request-response protocol, in which node 0 is the shop and node 1 is the customer. */
const catalogEntry = requestResponseEntry as CatalogEntry;
const chargeOnceMoves = [
  'Customer asks: pay 20',
  'Deliver Pay(20, try 1) from Customer to Shop',
  'Shop’s timer to answer fires',
];
/** The response is lost and the customer retries. This only charges twice if the idempotency key is switched off. */
const retryMoves = [
  ...chargeOnceMoves,
  'Lose Paid from Shop to Customer',
  'Customer’s retry timer fires',
  'Deliver Pay(20, try 2) from Customer to Shop',
];

const simulatePayment = (simulation: Omit<Simulation, 'protocol'>) =>
  simulate(catalogEntry, { protocol: catalogEntry.id, ...simulation });

function expectSteps(simulation: Omit<Simulation, 'protocol'>, expectedTexts: readonly string[]) {
  const result = simulatePayment(simulation);
  expect(result.ok ? result.value.events.map(({ text }) => text) : result.error).toEqual(expectedTexts);
}

/** Expects the simulation to be rejected. `path` names the field at fault, and `reason` is part of the message. */
function expectError(simulation: Omit<Simulation, 'protocol'>, path: string, reason: string) {
  const result = simulatePayment(simulation);
  expect(result.ok ? 'no error' : result.error).toMatchObject({ path, reason: expect.stringContaining(reason) });
}

test('a script is played move by move', () => {
  expectSteps({ moves: chargeOnceMoves, hides: ['roles', 'operations'] }, [
    'Customer sends Pay(20, try 1) to Shop.',
    'Shop: charged 20.',
    'Shop sends Paid to Customer. It is still under way.',
  ]);
});

test('an author can rewrite the sentence of one step, and everything else stays the same', () => {
  // In `says`, `of` is the generated sentence and `text` replaces it.
  const says = [{ of: 'Shop: charged 20.', text: 'The shop takes the money.' }];
  expectSteps({ moves: chargeOnceMoves, hides: ['roles', 'operations'], says }, [
    'Customer sends Pay(20, try 1) to Shop.',
    'The shop takes the money.',
    'Shop sends Paid to Customer. It is still under way.',
  ]);
});

test('if several steps have the same sentence, an author can rewrite one of them by its number', () => {
  const moves = [...retryMoves, 'Shop’s timer to answer fires', 'Deliver Paid from Shop to Customer'];
  const says = [{ of: 'Shop: charged 20.', nth: 2, text: 'The shop takes the money again.' }];
  const result = simulatePayment({
    broken: 'noIdempotencyKey',
    moves,
    breaks: 'Charged at most once',
    says,
    hides: ['roles'],
  });
  const chargeEvents = result.ok
    ? result.value.events.filter(({ text }) => text.includes('shop') || text.includes('charged 20.'))
    : [];
  expect(chargeEvents.map(({ text }) => text)).toEqual(['Shop: charged 20.', 'The shop takes the money again.']);
});

test('nodes can be renamed, both in the moves and in the steps', () => {
  expectSteps({ names: ['Payments', 'You'], moves: ['You asks: pay 20'], hides: ['roles', 'operations'] }, [
    'You sends Pay(20, try 1) to Payments. It is still under way.',
  ]);
});

test('an author can choose the order of the columns', () => {
  const result = simulatePayment({ moves: chargeOnceMoves, columns: [1, 0] });
  expect(result.ok && result.value.nodes.map(({ name }) => name)).toEqual(['Customer', 'Shop']);
});

test('a script may contain faults that the example itself does not allow', () => {
  const result = simulatePayment({ moves: ['Customer asks: pay 20', 'Crash Customer', 'Crash Shop', 'Restart Shop'] });
  expect(result.ok && result.value.events.filter(({ kind }) => kind === 'crash')).toHaveLength(2);
});

test('the same seed gives the same run every time', () => {
  const timed = { seed: 7, until: 60 };
  expect(simulatePayment({ timed })).toEqual(simulatePayment({ timed }));
  expect(simulatePayment({ timed }).ok).toBe(true);
});

describe('a fault in a seeded run', () => {
  test('happens at the given time', () => {
    const result = simulatePayment({ timed: { seed: 7, until: 60, faults: [{ at: 1, move: 'Crash Shop' }] } });
    expect(result.ok && result.value.events.find(({ kind }) => kind === 'crash')).toMatchObject({
      text: 'Shop crashes.',
    });
  });

  test('must name a node in the cluster', () => {
    const faults = [{ at: 1, move: 'Crash Postman' }];
    expectError({ timed: { seed: 7, until: 60, faults } }, 'timed.faults[0]', '“Crash Postman” is no fault');
  });
});

describe('a simulation is rejected if it has', () => {
  test('an impossible move, and the error lists the possible ones', () => {
    expectError({ moves: ['Customer asks: pay 20', 'Crash Bank'] }, 'moves[1]', 'what can: Deliver Pay(20, try 1)');
  });

  test('a rule that the protocol doesn’t have', () => {
    expectError({ broken: 'noMoney', moves: chargeOnceMoves }, 'broken', 'noIdempotencyKey');
  });

  test('a claim that an invariant breaks, when it holds', () => {
    expectError({ moves: retryMoves, breaks: 'Charged at most once' }, 'breaks', 'does not break');
  });

  test('a broken invariant that it doesn’t declare', () => {
    expectError(
      { broken: 'noIdempotencyKey', moves: retryMoves },
      'breaks',
      'a payment of 20 was charged more than once',
    );
  });

  test('the same node in two columns', () => {
    expectError({ moves: chargeOnceMoves, columns: [1, 1] }, 'columns', 'a column is one of 2 nodes');
  });

  test('a rewritten sentence for a step that doesn’t happen', () => {
    expectError(
      { moves: chargeOnceMoves, says: [{ of: 'The shop burns.', text: 'Oh.' }] },
      'says[0].of',
      'no step says',
    );
  });
});

test('a node without a column is not drawn, and neither are its messages', () => {
  expectSteps({ moves: chargeOnceMoves, hides: ['roles', 'operations'], columns: [0] }, ['Shop: charged 20.']);
});

test('a log is drawn as cells whenever it changes, and shows which entries are committed', () => {
  const result = simulate(raftEntry as CatalogEntry, {
    protocol: raftEntry.id,
    moves: [
      'A’s election timer fires',
      'Deliver RequestVote(term 1) from A to B',
      'Deliver Vote(term 1) from B to A',
      'Client asks: x',
      'Deliver Request(x) from Client to A',
      'Deliver Append x (term 1) from A to B',
      'Deliver Match 1 (term 1) from B to A',
    ],
    showsRows: true,
  });
  const logEvents = result.ok ? result.value.events.flatMap((event) => ('cells' in event ? [event] : [])) : [];
  expect(logEvents.map(({ node, cells }) => ({ node, cells }))).toEqual([
    { node: 'n0', cells: [{ text: '1·x' }] },
    { node: 'n1', cells: [{ text: '1·x' }] },
    { node: 'n0', cells: [{ text: '1·x', isCommitted: true }] },
  ]);
});
