import { expect, test } from 'vitest';
import {
  createSearcher,
  searchProtocol,
  type ProtocolSearchRequest,
  type SearchReply,
} from '#device/workers/protocol-search.ts';

const soundPayment: ProtocolSearchRequest = { protocol: 'request-response', limit: 50_000 };

/** Everything that the worker sends in reply to a question. */
async function repliesTo(question: ProtocolSearchRequest): Promise<readonly SearchReply[]> {
  const replies: SearchReply[] = [];
  await createSearcher((reply) => replies.push(structuredClone(reply)))(question);
  return replies;
}

async function answerTo(question: ProtocolSearchRequest) {
  const last = (await repliesTo(question)).at(-1);
  return last?.kind === 'answer' ? last.answer : undefined;
}

test('if a rule is missing, the answer is the shortest way to break an invariant, for people and for the lab', async () => {
  expect(await answerTo({ ...soundPayment, broken: 'noIdempotencyKey' })).toMatchObject({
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
  const answer = await answerTo(soundPayment);
  expect(answer).toEqual({
    kind: 'holds',
    hasFewerFaults: false,
    invariants: ['Charged at most once', 'Who is told "charged" was charged'],
    states: 737,
    depth: 11,
    digest: expect.stringMatching(/^[0-9a-f]{16}$/),
    bounds: expect.arrayContaining(['1 crash', '1 lost message', 'each payment tried at most three times']),
  });
  expect(await answerTo(soundPayment)).toEqual(answer);
});

test('a fault that the reader has just seen may also happen in the search, even to a node that is usually safe', async () => {
  const watch = { protocol: 'heartbeats', limit: 50_000 };
  expect(await answerTo(watch)).toMatchObject({ kind: 'holds' });
  expect(await answerTo({ ...watch, shown: ['Pause B', 'Resume B'] })).toMatchObject({
    kind: 'found',
    invariant: 'Strong Accuracy',
    path: expect.arrayContaining([{ kind: 'pause', node: 1 }]),
  });
  const crashed = await answerTo({ ...soundPayment, shown: ['Crash Customer'] });
  expect(crashed?.kind === 'holds' && crashed.bounds.join()).not.toContain('never fails');
});

test('if the faults that the reader saw lead to too many worlds, a search with fewer faults answers, and says so', async () => {
  const answer = await answerTo({ ...soundPayment, limit: 800, shown: ['Lose Paid', 'Lose Paid', 'Lose Paid'] });
  expect(answer).toMatchObject({ kind: 'holds', hasFewerFaults: true, states: 737 });
});

test('a proof depends on the requests of the clients', async () => {
  const digests = await Promise.all(
    [20, 21].map(async (amount) => {
      const answer = await answerTo({ ...soundPayment, requests: [[], [amount]] });
      return answer?.kind === 'holds' ? answer.digest : '';
    }),
  );
  expect(new Set(digests).size).toBe(2);
});

test('the search leaves out packets that every node would ignore, so that a phone can prove Paxos', async () => {
  expect(await answerTo({ protocol: 'paxos', limit: 50_000 })).toMatchObject({
    kind: 'holds',
    invariants: ['Agreement'],
  });
});

test('a search that reaches its limit says so, and gives no result', async () => {
  expect(await answerTo({ ...soundPayment, limit: 100 })).toEqual({ kind: 'unknown', states: 100, limit: 100 });
});

test('progress is reported from time to time, and grows', async () => {
  const replies = await repliesTo({ protocol: 'two-phase-commit', limit: 50_000 });
  const told = replies.flatMap((reply) => (reply.kind === 'progress' ? [reply.progress.states] : []));
  expect(told).toHaveLength(2);
  expect(told).toEqual(told.toSorted((one, other) => one - other));
  expect(replies.at(-1)?.kind).toBe('answer');
});

test('a search can be stopped between two slices, and then does nothing more', async () => {
  const steps = searchProtocol(soundPayment, 10);
  expect((await steps.next()).done).toBe(false);
  await steps.return({ kind: 'unknown', states: 0, limit: 0 });
  expect(await steps.next()).toEqual({ done: true, value: undefined });
});

test('unknown protocols, unknown rules and impossible requests are explained in a sentence', async () => {
  expect(await answerTo({ protocol: 'toString', limit: 10 })).toEqual({
    kind: 'failed',
    why: 'There is no protocol “toString”.',
  });
  expect(await answerTo({ ...soundPayment, broken: 'noShop' })).toEqual({
    kind: 'failed',
    why: 'Request and response: there is no rule noShop; there are noIdempotencyKey, keyNotSavedWithWork.',
  });
  expect(await answerTo({ ...soundPayment, requests: [[], [], [1]] })).toEqual({
    kind: 'failed',
    why: 'Request and response: requests for 3 nodes; the cluster has 2.',
  });
});
