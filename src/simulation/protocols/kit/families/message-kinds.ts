import type { MessageKind } from '#simulation/simulator/protocol.ts';

/** Makes a protocol's `messageKind` from the names of its messages. Those that are not named carry data. */
export const createMessageKindLookup =
  <Message extends { readonly kind: string }>(kinds: { readonly [Name in NoInfer<Message>['kind']]?: MessageKind }) =>
  ({ kind }: Message): MessageKind =>
    kinds[kind as Message['kind']] ?? 'data';
