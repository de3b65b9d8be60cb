import type { MessageKind } from '#simulation/simulator/protocol.ts';

/**
 * Builds a protocol's `messageKind` label from a table that maps each message's own `kind` (such as `Prepare`) to its
 * category on the board (such as `question`). Unlisted messages default to `data`.
 */
export const createMessageKindLookup =
  <Message extends { readonly kind: string }>(kinds: { readonly [Name in NoInfer<Message>['kind']]?: MessageKind }) =>
  ({ kind }: Message): MessageKind =>
    kinds[kind as Message['kind']] ?? 'data';
