/** Tests when each move is possible and exactly what it changes. Comparing whole worlds catches any other change. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applyMove, initialWorld, computeTransition } from '#simulation/simulator/apply.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { FaultBudget, NodeState, World } from '#simulation/simulator/world.ts';
import { probeConfig, twoOfEachFault, type ProbeEffect, type ProbeProtocol } from './probe-protocol.ts';

type ProbeMove = Move<ProbeProtocol>;
type ProbeWorld = World<ProbeProtocol>;

const A = 0;
const B = 1;
const C = 2;
const nodes = [A, B, C];
const links = [
  [A, B],
  [A, C],
  [B, C],
] as const;
const firstRequestOfA: readonly ProbeEffect[] = [send(B, 'x'), send(C, 'y'), setTimer('retry', 2, 5)];
/** The requests of A, B and C. In the probe protocol, a request is the list of effects that its node emits. */
const config = probeConfig([[firstRequestOfA, []], [[send(A, 'z'), respond(1, 'done')], []], []]);
const applyMoves = (world: ProbeWorld, ...moves: readonly ProbeMove[]) =>
  moves.reduce((currentWorld, move) => applyMove(config, currentWorld, move), world);

describe('the possible moves', () => {
  /** Lists every move for this world, whether or not it's possible, in the order that shared links rely on. */
  const listCandidateMoves = ({ network }: ProbeWorld): readonly ProbeMove[] => [
    ...network.flatMap((packet) => (['deliver', 'duplicate', 'drop'] as const).map((kind) => ({ kind, packet }))),
    ...nodes.flatMap((node): ProbeMove[] => [
      { kind: 'fire', node, timer: 'boot' },
      { kind: 'fire', node, timer: 'retry' },
      { kind: 'request', node },
    ]),
    ...nodes.flatMap((node) =>
      (['tick', 'restart', 'resume', 'crash', 'pause'] as const).map((kind) => ({ kind, node })),
    ),
    ...(['heal', 'cut'] as const).flatMap((kind) => links.map((between) => ({ kind, between }))),
  ];

  /** An independent statement of each move's precondition. The nodes in `sheltered` never crash or pause. */
  function isAllowed(move: ProbeMove, world: ProbeWorld, sheltered: readonly number[]): boolean {
    const { budget } = world;
    const isCut = (ends: readonly number[]) => world.cuts.some((link) => link.every((end) => ends.includes(end)));
    if ('between' in move) return move.kind === 'heal' ? isCut(move.between) : !isCut(move.between) && budget.cuts > 0;
    if ('packet' in move) {
      const { from, to } = move.packet;
      const canArrive = world.nodes[to]?.status === 'up' && !isCut([from, to]);
      return { deliver: canArrive, duplicate: canArrive && budget.duplicates > 0, drop: budget.drops > 0 }[move.kind];
    }
    const { status, timers = [] } = world.nodes[move.node] ?? {};
    if (move.kind === 'fire') {
      return status === 'up' && budget.fires > 0 && timers.some(({ timer }) => timer === move.timer);
    }
    const countEvents = (kind: string) =>
      world.history.filter((event) => event.node === move.node && event.kind === kind).length;
    const canMakeRequest =
      countEvents('invoked') === countEvents('returned') &&
      countEvents('invoked') < (config.requests[move.node]?.length ?? 0);
    const canFail = !sheltered.includes(move.node);
    return {
      request: status === 'up' && canMakeRequest,
      tick: budget.ticks > 0,
      crash: status !== 'down' && canFail && budget.crashes > 0,
      restart: status === 'down',
      pause: status === 'up' && canFail && budget.pauses > 0,
      resume: status === 'paused',
    }[move.kind];
  }

  test('are exactly those whose preconditions hold, in a fixed order', async () => {
    const smallCount = fc.nat(3);
    const budgets = fc.record({
      crashes: smallCount,
      drops: smallCount,
      duplicates: smallCount,
      pauses: smallCount,
      cuts: smallCount,
      ticks: smallCount,
      fires: smallCount,
    });
    const choiceSequences = fc.array(fc.nat(1000), { minLength: 25, maxLength: 25 });
    const coveredCases = new Set<string>();
    await fc.assert(
      fc.property(budgets, fc.subarray(nodes), choiceSequences, (budget, sheltered, choices) => {
        const runConfig = { ...config, budget, sheltered };
        let world = initialWorld(runConfig);
        for (const choice of choices) {
          const possibleMoves = listPossibleMoves(runConfig, world);
          expect(possibleMoves).toEqual(listCandidateMoves(world).filter((move) => isAllowed(move, world, sheltered)));
          for (const move of listCandidateMoves(world)) {
            coveredCases.add(`${move.kind} ${isAllowed(move, world, sheltered)}`);
          }
          const move = possibleMoves[choice % possibleMoves.length];
          if (move) world = applyMove(runConfig, world, move);
        }
      }),
      { seed: 1, numRuns: 200 },
    );
    expect(coveredCases.size, 'each of the twelve moves was possible, and impossible, at some point').toBe(24);
  });

  test('don’t deliver a message to a paused node until it resumes', () => {
    const listReceivers = (world: ProbeWorld) =>
      listPossibleMoves(config, world).flatMap((move) =>
        'packet' in move && move.kind !== 'drop' ? move.packet.to : [],
      );
    const pausedWorld = applyMoves(initialWorld(config), { kind: 'request', node: A }, { kind: 'pause', node: B });
    // Each message is listed twice, because it can be delivered or duplicated.
    expect(listReceivers(pausedWorld)).toEqual([C, C]);
    expect(listReceivers(applyMoves(pausedWorld, { kind: 'resume', node: B }))).toEqual([B, B, C, C]);
  });
});

describe('applying a move', () => {
  const bootTimer = { timer: 'boot', least: 10, most: 10 };
  const retryTimer = { timer: 'retry', least: 2, most: 5 };
  const buildPacket = (from: number, to: number, message: string) => ({
    key: `${from}>${to} "${message}"`,
    from,
    to,
    message,
  });
  const toB = buildPacket(A, B, 'x');
  const toC = buildPacket(A, C, 'y');
  /** A is waiting for a response, two messages are in flight, and the clocks of A and B have ticked. */
  const busyWorld: ProbeWorld = {
    ...applyMoves(
      initialWorld(config),
      { kind: 'request', node: A },
      { kind: 'tick', node: A },
      { kind: 'tick', node: B },
    ),
    budget: twoOfEachFault,
  };
  const diskOfA = busyWorld.nodes[A]?.durable ?? [];
  const withNode = (world: ProbeWorld, id: number, change: Partial<NodeState<ProbeProtocol>>): ProbeWorld => ({
    ...world,
    nodes: world.nodes.map((node, index) => (index === id ? { ...node, ...change } : node)),
  });
  /** Uses up one of the two faults of this kind in the budget. */
  const withFaultSpent = (world: ProbeWorld, fault: keyof FaultBudget): ProbeWorld => ({
    ...world,
    budget: { ...twoOfEachFault, [fault]: 1 },
  });

  const afterDelivery = withNode(busyWorld, B, {
    durable: [{ kind: 'message', from: A, message: 'x', clock: 1 }],
    volatile: 1,
  });
  const afterCrash = withNode(busyWorld, A, { status: 'down', volatile: null, timers: [] });
  const afterPause = withNode(busyWorld, A, { status: 'paused' });
  const afterRetryTimer = withNode(busyWorld, A, {
    durable: [...diskOfA, { kind: 'timer', timer: 'retry', clock: 1 }],
    volatile: 2,
    timers: [bootTimer],
  });
  const request = config.requests[B]?.[0] ?? [];
  const afterRequest: ProbeWorld = {
    ...withNode(busyWorld, B, { durable: [{ kind: 'request', operation: 1, request, clock: 1 }], volatile: 1 }),
    network: [toB, toC, buildPacket(B, A, 'z')],
    requestsMade: [1, 1, 0],
    history: [
      ...busyWorld.history,
      { kind: 'invoked', operation: 1, node: B, request },
      { kind: 'returned', operation: 1, node: B, response: 'done' },
    ],
  };
  const withCuts = (...cuts: ProbeWorld['cuts']): ProbeWorld => ({ ...busyWorld, cuts });
  const [AB, AC, BC] = links;

  test('a request leaves its client waiting, and the node sends messages and sets timers', () => {
    expect(busyWorld).toMatchObject({ network: [toB, toC], requestsMade: [1, 0, 0], waiting: [0, null, null] });
    expect(busyWorld.history).toEqual([{ kind: 'invoked', operation: 0, node: A, request: firstRequestOfA }]);
    expect(busyWorld.nodes[A]?.timers).toEqual([bootTimer, retryTimer]);
  });

  // Each row has a description, the world before, the move, the world after, and the node that takes a step, if any.
  test.each<[string, ProbeWorld, ProbeMove, ProbeWorld, number | null]>([
    ['a delivery', busyWorld, { kind: 'deliver', packet: toB }, { ...afterDelivery, network: [toC] }, B],
    ['a duplicate', busyWorld, { kind: 'duplicate', packet: toB }, withFaultSpent(afterDelivery, 'duplicates'), B],
    [
      'a drop',
      busyWorld,
      { kind: 'drop', packet: toC },
      withFaultSpent({ ...busyWorld, network: [toB] }, 'drops'),
      null,
    ],
    ['a timer', busyWorld, { kind: 'fire', node: A, timer: 'retry' }, withFaultSpent(afterRetryTimer, 'fires'), A],
    ['a request that is answered at once', busyWorld, { kind: 'request', node: B }, afterRequest, B],
    [
      'a tick',
      busyWorld,
      { kind: 'tick', node: B },
      withFaultSpent(withNode(busyWorld, B, { clock: 2 }), 'ticks'),
      null,
    ],
    ['a crash', busyWorld, { kind: 'crash', node: A }, withFaultSpent(afterCrash, 'crashes'), null],
    ['a crash during a pause', afterPause, { kind: 'crash', node: A }, withFaultSpent(afterCrash, 'crashes'), null],
    [
      'a restart',
      afterCrash,
      { kind: 'restart', node: A },
      withNode(busyWorld, A, { volatile: 0, timers: [bootTimer] }),
      A,
    ],
    ['a pause', busyWorld, { kind: 'pause', node: A }, withFaultSpent(afterPause, 'pauses'), null],
    ['resuming', afterPause, { kind: 'resume', node: A }, busyWorld, null],
    ['cutting A–B', withCuts(AC, BC), { kind: 'cut', between: AB }, withFaultSpent(withCuts(AB, AC, BC), 'cuts'), null],
    ['healing A–B', withCuts(AB, AC, BC), { kind: 'heal', between: AB }, withCuts(AC, BC), null],
    ['healing A–C', withCuts(AB, AC, BC), { kind: 'heal', between: AC }, withCuts(AB, BC), null],
  ])(
    '%s has exactly the expected effect, and doesn’t mutate the previous world',
    (_, before, move, expected, steppedNode) => {
      const snapshot = structuredClone(before);
      expect(listPossibleMoves(config, before)).toContainEqual(move);
      const transition = computeTransition(config, before, move);
      expect(transition.after).toEqual(expected);
      expect(transition.node).toBe(steppedNode);
      expect(before).toEqual(snapshot);
    },
  );

  /** Returns the world after node A has handled a request that makes it emit these effects. */
  const applyEffects = (...effects: readonly ProbeEffect[]) => {
    const runConfig = probeConfig([[effects], [], []]);
    return applyMove(runConfig, initialWorld(runConfig), { kind: 'request', node: A });
  };

  test('sending the same message twice creates only one packet', () => {
    expect(applyEffects(send(C, 'y'), send(B, 'x'), send(C, 'y')).network).toEqual([toB, toC]);
  });

  test('setting a timer again replaces it, and clearing a timer doesn’t affect the others', () => {
    const getTimersAfter = (...effects: readonly ProbeEffect[]) => applyEffects(...effects).nodes[A]?.timers;
    expect(getTimersAfter(setTimer('retry', 2, 5), setTimer('boot', 7))).toEqual([
      { ...bootTimer, least: 7, most: 7 },
      retryTimer,
    ]);
    expect(getTimersAfter(setTimer('retry', 2, 5), clearTimer('boot'))).toEqual([retryTimer]);
  });

  test('a response is ignored if no client is waiting for that operation', () => {
    expect(applyEffects(respond(5, 'late'))).toMatchObject({
      waiting: [0, null, null],
      history: [{ kind: 'invoked' }],
    });
    expect(applyEffects(respond(0, 'once'), respond(0, 'twice')).history.slice(1)).toMatchObject([
      { response: 'once' },
    ]);
  });
});
