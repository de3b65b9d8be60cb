import { expect, test } from 'vitest';
import { searchProtocol, type ProtocolSearchRequest } from '#device/workers/protocol-search.ts';

/** A search of the payment protocol with all of its rules intact. `limit` is the maximum number of states to visit. */
const paymentRequest: ProtocolSearchRequest = { protocol: 'request-response', limit: 50_000 };

/** The answer is cloned, as it is on its way to the page. */
const getAnswer = async (request: ProtocolSearchRequest) =>
  structuredClone(await searchProtocol(request, { report: () => {} }));

test('if a rule is missing, the answer is the shortest run that breaks an invariant, both as text and as moves for the lab', async () => {
  expect(await getAnswer({ ...paymentRequest, broken: 'noIdempotencyKey' })).toMatchObject({
    kind: 'found',
    invariant: 'Charged at most once',
    why: 'a payment of 20 was charged more than once',
    missing: 'A retry carries nothing by which the server could know it.',
    moves: [
      'Customer pays 20',
      'Customer’s request to pay 20 (try 1) reaches Shop',
      'Customer’s request times out',
      'Customer’s request to pay 20 (try 2) reaches Shop',
    ],
    path: ['request', 'deliver', 'fire', 'deliver'].map((kind) => expect.objectContaining({ kind })),
  });
});

test('if no rule is missing, the answer is a proof with its size, its digest and its bounds', async () => {
  const answer = await getAnswer(paymentRequest);
  expect(answer).toEqual({
    kind: 'holds',
    hasFewerFaults: false,
    invariants: ['Charged at most once', 'Who is told "charged" was charged'],
    states: 737,
    depth: 11,
    digest: expect.stringMatching(/^[0-9a-f]{16}$/),
    bounds: expect.arrayContaining(['1 crash', '1 lost message', 'each payment tried at most three times']),
  });
  expect(await getAnswer(paymentRequest)).toEqual(answer);
});

test('a fault that the learner has just watched is also allowed in the search, even on a node that normally never fails', async () => {
  const heartbeatRequest = { protocol: 'heartbeats', limit: 50_000 };
  expect(await getAnswer(heartbeatRequest)).toMatchObject({ kind: 'holds' });
  // `shown` lists the moves that the learner has watched.
  expect(await getAnswer({ ...heartbeatRequest, shown: ['Pause B', 'Resume B'] })).toMatchObject({
    kind: 'found',
    invariant: 'Strong Accuracy',
    path: expect.arrayContaining([{ kind: 'pause', node: 1 }]),
  });
  const answerAfterCrash = await getAnswer({ ...paymentRequest, shown: ['Crash Customer'] });
  expect(answerAfterCrash?.kind === 'holds' && answerAfterCrash.bounds.join()).not.toContain('never fails');
});

test('if the faults that the learner watched lead to too many worlds, the search uses fewer faults and says so', async () => {
  // The limit of 800 is just enough for the 737 states of the search without the extra faults.
  const answer = await getAnswer({ ...paymentRequest, limit: 800, shown: ['Lose Paid', 'Lose Paid', 'Lose Paid'] });
  expect(answer).toMatchObject({ kind: 'holds', hasFewerFaults: true, states: 737 });
});

test('a proof’s digest depends on the clients’ requests', async () => {
  const digests = await Promise.all(
    [20, 21].map(async (amount) => {
      // `requests` is indexed by node, and only the second node makes a payment.
      const answer = await getAnswer({ ...paymentRequest, requests: [[], [amount]] });
      return answer?.kind === 'holds' ? answer.digest : '';
    }),
  );
  expect(new Set(digests).size).toBe(2);
});

test('the search leaves out packets that every node would ignore, so that a phone can prove Paxos', async () => {
  expect(await getAnswer({ protocol: 'paxos', limit: 50_000 })).toMatchObject({
    kind: 'holds',
    invariants: ['Agreement'],
  });
});

test('a search that reaches its limit reports an unknown result', async () => {
  expect(await getAnswer({ ...paymentRequest, limit: 100 })).toEqual({ kind: 'unknown', states: 100, limit: 100 });
});

test('progress is reported periodically, and keeps increasing', async () => {
  const stateCounts: number[] = [];
  await searchProtocol(
    { protocol: 'two-phase-commit', limit: 50_000 },
    { report: ({ states }) => stateCounts.push(states) },
  );
  expect(stateCounts).toHaveLength(2);
  expect(stateCounts).toEqual(stateCounts.toSorted((a, b) => a - b));
});

test('unknown protocols, unknown rules and impossible requests are explained in a sentence', async () => {
  expect(await getAnswer({ protocol: 'toString', limit: 10 })).toEqual({
    kind: 'failed',
    why: 'There is no protocol “toString”.',
  });
  expect(await getAnswer({ ...paymentRequest, broken: 'noShop' })).toEqual({
    kind: 'failed',
    why: 'Request and response: there is no rule noShop; there are noIdempotencyKey, keyNotSavedWithWork.',
  });
  expect(await getAnswer({ ...paymentRequest, requests: [[], [], [1]] })).toEqual({
    kind: 'failed',
    why: 'Request and response: requests for 3 nodes; the cluster has 2.',
  });
});
