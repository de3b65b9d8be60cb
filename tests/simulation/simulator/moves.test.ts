/** When each move is possible, and exactly what it changes. Whole worlds are compared, so nothing else may change. */
import fc from 'fast-check';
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
const first: readonly ProbeEffect[] = [send(B, 'x'), send(C, 'y'), setTimer('retry', 2, 5)];
const config = probeConfig([[first, []], [[send(A, 'z'), respond(1, 'done')], []], []]);
const after = (world: ProbeWorld, ...made: readonly ProbeMove[]) =>
  made.reduce((now, move) => applyMove(config, now, move), world);

describe('the possible moves', () => {
  /** Every move that could be written down for this world, in the order that shared links rely on. */
  const candidates = ({ network }: ProbeWorld): readonly ProbeMove[] => [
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

  function isAllowed(move: ProbeMove, world: ProbeWorld, sheltered: readonly number[]): boolean {
    const { budget } = world;
    const isCut = (ends: readonly number[]) => world.cuts.some((link) => link.every((end) => ends.includes(end)));
    if ('between' in move) return move.kind === 'heal' ? isCut(move.between) : !isCut(move.between) && budget.cuts > 0;
    if ('packet' in move) {
      const { from, to } = move.packet;
      const arrives = world.nodes[to]?.status === 'up' && !isCut([from, to]);
      return { deliver: arrives, duplicate: arrives && budget.duplicates > 0, drop: budget.drops > 0 }[move.kind];
    }
    const { status, timers = [] } = world.nodes[move.node] ?? {};
    if (move.kind === 'fire') {
      return status === 'up' && budget.fires > 0 && timers.some(({ timer }) => timer === move.timer);
    }
    const count = (kind: string) =>
      world.history.filter((event) => event.node === move.node && event.kind === kind).length;
    const hasRequest =
      count('invoked') === count('returned') && count('invoked') < (config.requests[move.node]?.length ?? 0);
    const canFail = !sheltered.includes(move.node);
    return {
      request: status === 'up' && hasRequest,
      tick: budget.ticks > 0,
      crash: status !== 'down' && canFail && budget.crashes > 0,
      restart: status === 'down',
      pause: status === 'up' && canFail && budget.pauses > 0,
      resume: status === 'paused',
    }[move.kind];
  }

  test('are exactly those whose precondition holds, in a fixed order', () => {
    const few = fc.nat(3);
    const budgets = fc.record({
      crashes: few,
      drops: few,
      duplicates: few,
      pauses: few,
      cuts: few,
      ticks: few,
      fires: few,
    });
    const choices = fc.array(fc.nat(1000), { minLength: 25, maxLength: 25 });
    const seen = new Set<string>();
    fc.assert(
      fc.property(budgets, fc.subarray(nodes), choices, (budget, sheltered, chosen) => {
        const own = { ...config, budget, sheltered };
        let world = initialWorld(own);
        for (const choice of chosen) {
          const possible = listPossibleMoves(own, world);
          expect(possible).toEqual(candidates(world).filter((move) => isAllowed(move, world, sheltered)));
          for (const move of candidates(world)) seen.add(`${move.kind} ${isAllowed(move, world, sheltered)}`);
          const move = possible[choice % possible.length];
          if (move) world = applyMove(own, world, move);
        }
      }),
      { seed: 1, numRuns: 200 },
    );
    expect(seen.size, 'each of the twelve moves was possible, and impossible, at some point').toBe(24);
  });

  test('leave a message for a paused node waiting until the node resumes', () => {
    const receivers = (world: ProbeWorld) =>
      listPossibleMoves(config, world).flatMap((move) =>
        'packet' in move && move.kind !== 'drop' ? move.packet.to : [],
      );
    const paused = after(initialWorld(config), { kind: 'request', node: A }, { kind: 'pause', node: B });
    expect(receivers(paused)).toEqual([C, C]);
    expect(receivers(after(paused, { kind: 'resume', node: B }))).toEqual([B, B, C, C]);
  });
});

describe('the effect of', () => {
  const boot = { timer: 'boot', least: 10, most: 10 };
  const retry = { timer: 'retry', least: 2, most: 5 };
  const packetOf = (from: number, to: number, message: string) => ({
    key: `${from}>${to} "${message}"`,
    from,
    to,
    message,
  });
  const toB = packetOf(A, B, 'x');
  const toC = packetOf(A, C, 'y');
  /** A waits for its answer, two messages are in flight, and the clocks of A and B have ticked. */
  const busy: ProbeWorld = {
    ...after(initialWorld(config), { kind: 'request', node: A }, { kind: 'tick', node: A }, { kind: 'tick', node: B }),
    budget: twoOfEachFault,
  };
  const diskOfA = busy.nodes[A]?.durable ?? [];
  const withNode = (world: ProbeWorld, id: number, change: Partial<NodeState<ProbeProtocol>>): ProbeWorld => ({
    ...world,
    nodes: world.nodes.map((node, index) => (index === id ? { ...node, ...change } : node)),
  });
  const spent = (world: ProbeWorld, what: keyof FaultBudget): ProbeWorld => ({
    ...world,
    budget: { ...twoOfEachFault, [what]: 1 },
  });

  const received = withNode(busy, B, { durable: [{ kind: 'message', from: A, message: 'x', clock: 1 }], volatile: 1 });
  const down = withNode(busy, A, { status: 'down', volatile: null, timers: [] });
  const paused = withNode(busy, A, { status: 'paused' });
  const fired = withNode(busy, A, {
    durable: [...diskOfA, { kind: 'timer', timer: 'retry', clock: 1 }],
    volatile: 2,
    timers: [boot],
  });
  const request = config.requests[B]?.[0] ?? [];
  const requested: ProbeWorld = {
    ...withNode(busy, B, { durable: [{ kind: 'request', operation: 1, request, clock: 1 }], volatile: 1 }),
    network: [toB, toC, packetOf(B, A, 'z')],
    requestsMade: [1, 1, 0],
    history: [
      ...busy.history,
      { kind: 'invoked', operation: 1, node: B, request },
      { kind: 'returned', operation: 1, node: B, response: 'done' },
    ],
  };
  const cut = (...cuts: ProbeWorld['cuts']): ProbeWorld => ({ ...busy, cuts });
  const [AB, AC, BC] = links;

  test('a request is that its client waits, and that the node sends and sets timers', () => {
    expect(busy).toMatchObject({ network: [toB, toC], requestsMade: [1, 0, 0], waiting: [0, null, null] });
    expect(busy.history).toEqual([{ kind: 'invoked', operation: 0, node: A, request: first }]);
    expect(busy.nodes[A]?.timers).toEqual([boot, retry]);
  });

  test.each<[string, ProbeWorld, ProbeMove, ProbeWorld, number | null]>([
    ['a delivery', busy, { kind: 'deliver', packet: toB }, { ...received, network: [toC] }, B],
    ['a duplicate', busy, { kind: 'duplicate', packet: toB }, spent(received, 'duplicates'), B],
    ['a drop', busy, { kind: 'drop', packet: toC }, spent({ ...busy, network: [toB] }, 'drops'), null],
    ['a timer', busy, { kind: 'fire', node: A, timer: 'retry' }, spent(fired, 'fires'), A],
    ['a request that is answered at once', busy, { kind: 'request', node: B }, requested, B],
    ['a tick', busy, { kind: 'tick', node: B }, spent(withNode(busy, B, { clock: 2 }), 'ticks'), null],
    ['a crash', busy, { kind: 'crash', node: A }, spent(down, 'crashes'), null],
    ['a crash during a pause', paused, { kind: 'crash', node: A }, spent(down, 'crashes'), null],
    ['a restart', down, { kind: 'restart', node: A }, withNode(busy, A, { volatile: 0, timers: [boot] }), A],
    ['a pause', busy, { kind: 'pause', node: A }, spent(paused, 'pauses'), null],
    ['resuming', paused, { kind: 'resume', node: A }, busy, null],
    ['cutting A–B', cut(AC, BC), { kind: 'cut', between: AB }, spent(cut(AB, AC, BC), 'cuts'), null],
    ['healing A–B', cut(AB, AC, BC), { kind: 'heal', between: AB }, cut(AC, BC), null],
    ['healing A–C', cut(AB, AC, BC), { kind: 'heal', between: AC }, cut(AB, BC), null],
  ])('%s is exactly this, and the world before stays as it was', (_, before, move, expected, stepped) => {
    const copy = structuredClone(before);
    expect(listPossibleMoves(config, before)).toContainEqual(move);
    const made = computeTransition(config, before, move);
    expect(made.after).toEqual(expected);
    expect(made.node).toBe(stepped);
    expect(before).toEqual(copy);
  });

  const afterOrders = (...orders: readonly ProbeEffect[]) => {
    const own = probeConfig([[orders], [], []]);
    return applyMove(own, initialWorld(own), { kind: 'request', node: A });
  };

  test('sending the same message twice is one packet', () => {
    expect(afterOrders(send(C, 'y'), send(B, 'x'), send(C, 'y')).network).toEqual([toB, toC]);
  });

  test('setting a timer again is to replace it, and of clearing one to leave the others', () => {
    const timersAfter = (...orders: readonly ProbeEffect[]) => afterOrders(...orders).nodes[A]?.timers;
    expect(timersAfter(setTimer('retry', 2, 5), setTimer('boot', 7))).toEqual([{ ...boot, least: 7, most: 7 }, retry]);
    expect(timersAfter(setTimer('retry', 2, 5), clearTimer('boot'))).toEqual([retry]);
  });

  test('an answer to an operation that nobody waits for is nothing', () => {
    expect(afterOrders(respond(5, 'late'))).toMatchObject({ waiting: [0, null, null], history: [{ kind: 'invoked' }] });
    expect(afterOrders(respond(0, 'once'), respond(0, 'twice')).history.slice(1)).toMatchObject([{ response: 'once' }]);
  });
});
