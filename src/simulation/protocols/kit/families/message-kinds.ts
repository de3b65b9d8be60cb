import type { MessageKind } from '#simulation/simulator/protocol.ts';

/** Builds a protocol's `messageKind` label from a table keyed by message name. Unlisted messages default to `data`. */
export const createMessageKindLookup =
  <Message extends { readonly kind: string }>(kinds: { readonly [Name in NoInfer<Message>['kind']]?: MessageKind }) =>
  ({ kind }: Message): MessageKind =>
    kinds[kind as Message['kind']] ?? 'data';
