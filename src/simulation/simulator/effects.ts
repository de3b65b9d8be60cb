/** Constructors for the effects that a protocol's step can return. */
import type { NodeId, OperationId } from './protocol.ts';

export const send = <const Message>(to: NodeId, message: Message) => ({ kind: 'send', to, message }) as const;

/** The timer fires after a delay between `minDelay` and `maxDelay`, measured on the node's own clock. */
export const setTimer = <const Timer extends string>(timer: Timer, minDelay: number, maxDelay = minDelay) =>
  ({ kind: 'setTimer', timer, least: minDelay, most: maxDelay }) as const;

export const clearTimer = <const Timer extends string>(timer: Timer) => ({ kind: 'clearTimer', timer }) as const;

export const respond = <const Response>(operation: OperationId, response: Response) =>
  ({ kind: 'respond', operation, response }) as const;
