/**
 * A single value stored on N replicas. A client sends each request to all of them, and waits for W responses to a write
 * or R responses to a read (Gifford 1979; Dynamo 2007; ABD 1995). The model doesn't include multiple keys, background
 * read repair or membership changes. It doesn't keep siblings either, because the higher version wins.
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
  /** The number of replicas, called N in the literature. */
  readonly replicas: number;
  /** The read quorum, R. */
  readonly r: number;
  /** The write quorum, W. */
  readonly w: number;
  /** Whether a read writes its value back to W replicas before returning it (Attiya, Bar-Noy & Dolev 1995). */
  readonly writesBack: boolean;
  /**
   * Whether a writer first asks R replicas for the highest version (Lynch & Shvartsman 1997). A single writer doesn't
   * need to, because it can count its own writes.
   */
  readonly asksVersion?: boolean;
  /**
   * The number of fallback nodes, as in a sloppy quorum (Dynamo §4.6). They accept writes for replicas that don't
   * respond, and hand them off later. Defaults to 0.
   */
  readonly standIns?: number;
}

type Reaction = ReturnType<QuorumRegister['step']>;

/**
 * The replicas are the first nodes, followed by the fallback nodes and then the clients. Each client coordinates its
 * own operations.
 */
export function quorumRegister({
  replicas,
  r,
  w,
  writesBack,
  asksVersion = false,
  standIns = 0,
}: QuorumRegisterOptions): QuorumRegister {
  const replicaIds = Array.from({ length: replicas }, (_, replica) => replica);

  /**
   * Sends the current phase's request to every replica that hasn't responded. When the `store` phase is retried, the
   * write also goes to fallback nodes, each covering for a different one of those replicas.
   */
  const sendPhaseRequests = ({ operation, phase, held, heard }: PendingQuorumOperation, isRetry: boolean) => {
    const silentReplicas = replicaIds.filter((replica) => !heard.includes(replica));
    const replicasWithFallback = isRetry && phase === 'store' ? silentReplicas.slice(0, standIns) : [];
    return [
      ...silentReplicas.map((to) =>
        send(to, phase === 'ask' ? { kind: 'read', operation } : { kind: 'write', operation, held, home: null }),
      ),
      ...replicasWithFallback.map((home, index) => send(replicas + index, { kind: 'write', operation, held, home })),
      setTimer('retry', 40, 60),
    ];
  };
  const startPhase = (durable: QuorumDurable, pending: PendingQuorumOperation): Reaction => ({
    durable,
    volatile: { open: pending },
    effects: sendPhaseRequests(pending, false),
  });

  /** A read writes back the value that it found, and a write stores its new value with the next version number. */
  const startStorePhase = (durable: QuorumDurable, pending: PendingQuorumOperation, self: NodeId): Reaction => {
    const { request } = pending;
    const held: VersionedValue =
      request.kind === 'read' ? pending.held : { version: [pending.held.version[0] + 1, self], value: request.value };
    return startPhase(request.kind === 'write' ? { ...durable, held } : durable, {
      ...pending,
      phase: 'store',
      held,
      heard: [],
    });
  };
  const completeOperation = (
    durable: QuorumDurable,
    { operation, request, held }: PendingQuorumOperation,
  ): Reaction => {
    const response: RegisterResponse =
      request.kind === 'read' ? { kind: 'read', value: held.value } : { kind: 'written' };
    return {
      durable,
      volatile: { open: null },
      effects: [clearTimer('retry'), respond(operation, response)],
    };
  };

  /**
   * Handles a response from a replica or its fallback node. The ask phase needs R values, and the store phase needs W
   * acknowledgements, which have a `receivedValue` of `null`.
   */
  const onResponse = (
    durable: QuorumDurable,
    previous: PendingQuorumOperation,
    from: NodeId,
    receivedValue: VersionedValue | null,
    self: NodeId,
  ): Reaction => {
    const pending: PendingQuorumOperation = {
      ...previous,
      held: receivedValue === null ? previous.held : pickNewerValue(previous.held, receivedValue),
      heard: addNodeSorted(previous.heard, from),
    };
    if (pending.heard.length < (pending.phase === 'ask' ? r : w)) {
      return { durable, volatile: { open: pending }, effects: [] };
    }
    const isDone = pending.phase === 'store' || (pending.request.kind === 'read' && !writesBack);
    return isDone ? completeOperation(durable, pending) : startStorePhase(durable, pending, self);
  };

  const handOffTimer = setTimer('handOff', 50, 80);
  /** A fallback node only keeps the newest hint for each replica. */
  const addHint = ({ held, hints }: QuorumDurable, hint: HandOffHint): QuorumDurable => {
    const existingHint = hints.find(({ home }) => home === hint.home);
    const otherHints = hints.filter(({ home }) => home !== hint.home);
    return {
      held,
      hints: [...otherHints, existingHint ? pickNewerValue(hint, existingHint) : hint].sort((a, b) => a.home - b.home),
    };
  };

  return {
    name: 'Quorum register',
    newDisk: () => ({ held: emptyVersionedValue, hints: [] }),
    boot: ({ hints }) => ({ volatile: { open: null }, effects: hints.length > 0 ? [handOffTimer] : [] }),
    step: (durable, volatile, event, { self }) => {
      const { open: pending } = volatile;
      const keepState = (effects: Reaction['effects'] = []): Reaction => ({ durable, volatile, effects });
      if (event.kind === 'request') {
        const { operation, request } = event;
        const newOperation: PendingQuorumOperation = {
          operation,
          request,
          phase: 'ask',
          held: emptyVersionedValue,
          heard: [],
        };
        if (request.kind === 'read' || asksVersion) return startPhase(durable, newOperation);
        // Skip the `ask` phase, and number the write after this client's own last write.
        return startStorePhase(durable, { ...newOperation, held: durable.held }, self);
      }
      if (event.kind === 'timer' && event.timer === 'retry') {
        return keepState(pending ? sendPhaseRequests(pending, true) : []);
      }
      if (event.kind === 'timer') {
        // The hand-off timer has fired. It repeats until every hint has been confirmed.
        const handOffs = durable.hints.map(({ version, value, home }) =>
          send(home, { kind: 'handOff', held: { version, value } }),
        );
        return keepState(handOffs.length > 0 ? [...handOffs, handOffTimer] : []);
      }
      const { message, from } = event;
      switch (message.kind) {
        case 'read':
          return keepState([send(from, { kind: 'value', operation: message.operation, held: durable.held })]);
        case 'write': {
          const { operation, home } = message;
          if (home === null) {
            const held = pickNewerValue(durable.held, message.held);
            return { durable: { ...durable, held }, volatile, effects: [send(from, { kind: 'written', operation })] };
          }
          return {
            durable: addHint(durable, { ...message.held, home }),
            volatile,
            effects: [send(from, { kind: 'written', operation, home }), handOffTimer],
          };
        }
        case 'value':
          return pending?.operation === message.operation && pending.phase === 'ask'
            ? onResponse(durable, pending, from, message.held, self)
            : keepState();
        case 'written':
          return pending?.operation === message.operation && pending.phase === 'store'
            ? onResponse(durable, pending, message.home ?? from, null, self)
            : keepState();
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
              // Delete the confirmed hint, unless a newer one has replaced it in the meantime.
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
