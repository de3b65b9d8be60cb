/**
 * One value on N replicas. Clients ask all of them, and wait for W answers to a write and R answers to a read (Gifford
 * 1979; Dynamo 2007; ABD 1995). The model leaves out multiple keys, read repair in the background and changes of
 * membership, and it keeps no siblings, because the larger version wins.
 */
import { assert } from '#base/assert.ts';
import { addNodeSorted } from '#simulation/protocols/kit/families/node-lists.ts';
import type { RegisterResponse } from '#simulation/protocols/kit/families/register-history.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { quorumRegisterLabels } from './labels.ts';
import {
  hasNewerVersion,
  pickNewerValue,
  emptyVersionedValue,
  type VersionedValue,
  type HandOffHint,
  type PendingQuorumOperation,
  type QuorumDurable,
  type QuorumRegister,
} from './messages.ts';

export interface QuorumRegisterOptions {
  /** The numbers called N, R and W in the literature. */
  readonly replicas: number;
  readonly r: number;
  readonly w: number;
  /** Whether a read first writes its value to W replicas, and only then returns it (Attiya, Bar-Noy & Dolev 1995). */
  readonly writesBack: boolean;
  /**
   * Whether a writer first asks R replicas for the largest version (Lynch & Shvartsman 1997). A single writer can
   * simply count its writes.
   */
  readonly asksVersion?: boolean;
  /**
   * How many nodes can stand in for replicas that do not answer, and hand the values over later, as in a sloppy quorum
   * (Dynamo §4.6). The default is 0.
   */
  readonly standIns?: number;
}

type Reaction = ReturnType<QuorumRegister['step']>;

/**
 * The replicas come first, starting with node 0, then the stand-ins, then the clients. Each client coordinates its own
 * operations.
 */
export function quorumRegister({
  replicas,
  r,
  w,
  writesBack,
  asksVersion = false,
  standIns = 0,
}: QuorumRegisterOptions): QuorumRegister {
  const homes = Array.from({ length: replicas }, (_, home) => home);

  /**
   * Sends the open operation's message to every replica that has not answered. If it is a write that has waited for a
   * while, it also goes to stand-ins.
   */
  const sendToMissing = ({ operation, phase, held, heard }: PendingQuorumOperation, isLate: boolean) => {
    const missing = homes.filter((home) => !heard.includes(home));
    const withStandIn = isLate && phase === 'store' ? missing.slice(0, standIns) : [];
    return [
      ...missing.map((to) =>
        send(to, phase === 'ask' ? { kind: 'read', operation } : { kind: 'write', operation, held, home: null }),
      ),
      ...withStandIn.map((home, index) => send(replicas + index, { kind: 'write', operation, held, home })),
      setTimer('retry', 40, 60),
    ];
  };
  const begin = (durable: QuorumDurable, open: PendingQuorumOperation): Reaction => ({
    durable,
    volatile: { open },
    effects: sendToMissing(open, false),
  });

  const store = (durable: QuorumDurable, open: PendingQuorumOperation, self: NodeId): Reaction => {
    const { request } = open;
    const held: VersionedValue =
      request.kind === 'read' ? open.held : { version: [open.held.version[0] + 1, self], value: request.value };
    return begin(request.kind === 'write' ? { ...durable, held } : durable, {
      ...open,
      phase: 'store',
      held,
      heard: [],
    });
  };
  const answer = (durable: QuorumDurable, { operation, request, held }: PendingQuorumOperation): Reaction => {
    const response: RegisterResponse =
      request.kind === 'read' ? { kind: 'read', value: held.value } : { kind: 'written' };
    return {
      durable,
      volatile: { open: null },
      effects: [clearTimer('retry'), respond(operation, response)],
    };
  };

  /**
   * Handles an answer from a replica, or from its stand-in. A read needs R values, and a write needs W
   * acknowledgements.
   */
  const heardFrom = (
    durable: QuorumDurable,
    before: PendingQuorumOperation,
    from: NodeId,
    told: VersionedValue | null,
    self: NodeId,
  ): Reaction => {
    const open: PendingQuorumOperation = {
      ...before,
      held: told === null ? before.held : pickNewerValue(before.held, told),
      heard: addNodeSorted(before.heard, from),
    };
    if (open.heard.length < (open.phase === 'ask' ? r : w)) return { durable, volatile: { open }, effects: [] };
    const isDone = open.phase === 'store' || (open.request.kind === 'read' && !writesBack);
    return isDone ? answer(durable, open) : store(durable, open, self);
  };

  const handOffTimer = setTimer('handOff', 50, 80);
  const keepHint = ({ held, hints }: QuorumDurable, hint: HandOffHint): QuorumDurable => {
    const known = hints.find(({ home }) => home === hint.home);
    const rest = hints.filter(({ home }) => home !== hint.home);
    return {
      held,
      hints: [...rest, known ? pickNewerValue(hint, known) : hint].sort((one, other) => one.home - other.home),
    };
  };

  return {
    name: 'Quorum register',
    newDisk: () => ({ held: emptyVersionedValue, hints: [] }),
    boot: ({ hints }) => ({ volatile: { open: null }, effects: hints.length > 0 ? [handOffTimer] : [] }),
    step: (durable, volatile, event, { self }) => {
      const { open } = volatile;
      const unchanged = (effects: Reaction['effects'] = []): Reaction => ({ durable, volatile, effects });
      if (event.kind === 'request') {
        const { operation, request } = event;
        const begun: PendingQuorumOperation = {
          operation,
          request,
          phase: 'ask',
          held: emptyVersionedValue,
          heard: [],
        };
        if (request.kind === 'read' || asksVersion) return begin(durable, begun);
        return store(durable, { ...begun, held: durable.held }, self);
      }
      if (event.kind === 'timer' && event.timer === 'retry') return unchanged(open ? sendToMissing(open, true) : []);
      if (event.kind === 'timer') {
        const sent = durable.hints.map(({ version, value, home }) =>
          send(home, { kind: 'handOff', held: { version, value } }),
        );
        return unchanged(sent.length > 0 ? [...sent, handOffTimer] : []);
      }
      const { message, from } = event;
      switch (message.kind) {
        case 'read':
          return unchanged([send(from, { kind: 'value', operation: message.operation, held: durable.held })]);
        case 'write': {
          const { operation, home } = message;
          if (home === null) {
            const held = pickNewerValue(durable.held, message.held);
            return { durable: { ...durable, held }, volatile, effects: [send(from, { kind: 'written', operation })] };
          }
          return {
            durable: keepHint(durable, { ...message.held, home }),
            volatile,
            effects: [send(from, { kind: 'written', operation, home }), handOffTimer],
          };
        }
        case 'value':
          return open?.operation === message.operation && open.phase === 'ask'
            ? heardFrom(durable, open, from, message.held, self)
            : unchanged();
        case 'written':
          return open?.operation === message.operation && open.phase === 'store'
            ? heardFrom(durable, open, message.home ?? from, null, self)
            : unchanged();
        case 'handOff':
          return {
            durable: { ...durable, held: pickNewerValue(durable.held, message.held) },
            volatile,
            effects: [send(from, { kind: 'handedOff', held: message.held })],
          };
        case 'handedOff':
          return {
            durable: {
              ...durable,
              hints: durable.hints.filter((hint) => hint.home !== from || hasNewerVersion(hint, message.held)),
            },
            volatile,
            effects: [],
          };
        default:
          assert(false, 'an unknown message');
      }
    },
    labels: quorumRegisterLabels(replicas, replicas + standIns),
  };
}
