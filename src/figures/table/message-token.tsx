import type { CSSProperties } from 'preact';
import { choicesOn, deliveryOf } from './choices.ts';
import css from './network.module.css';
import type { TableMove } from './table-move.ts';
import type { Token } from './tokens.ts';

/** What the tokens need to know about the play. */
export interface TokenControls {
  /** False while the table can only be looked at. */
  readonly isPlayed: boolean;
  readonly moves: readonly TableMove[];
  readonly shown: number | undefined;
  /** The key of a message whose menu is open. */
  readonly chosen: string | undefined;
  readonly onMove: (index: number) => void;
  readonly onChoose: (key: string) => void;
}

/** The delivery that a tap on the token makes. A stack, or a message that cannot arrive, opens its menu instead. */
export const tapOf = ({ messages: [first, second] }: Token, moves: readonly TableMove[]): number | undefined =>
  first && !second ? deliveryOf(moves, first.key)?.index : undefined;

/** Whether the token needs a second button, because its message can also be lost or copied. */
export const hasMore = (token: Token, moves: readonly TableMove[]): boolean =>
  tapOf(token, moves) !== undefined && choicesOn(moves, token.key).length > 1;

interface MessageTokenProps extends TokenControls {
  readonly token: Token;
  readonly isStuck: boolean;
  readonly style?: CSSProperties;
}

export function MessageToken({ token, isStuck, style, moves, shown, chosen, onMove, onChoose }: MessageTokenProps) {
  const { messages, label, route } = token;
  const delivery = tapOf(token, moves);
  const choose = () => onChoose(messages[0]?.key ?? '');
  return (
    <div
      class={css.token}
      style={style}
      data-stuck={isStuck}
      data-lost={messages.every(({ isLost }) => isLost)}
      data-stack={messages.length > 1}
      data-chosen={messages.some(({ key }) => key === chosen)}
    >
      <button
        type="button"
        tabIndex={-1}
        title={messages.map(({ noun }) => noun).join('\n')}
        data-message={messages.map(({ key }) => key).join('\n')}
        data-makes={delivery}
        data-shown={delivery !== undefined && delivery === shown}
        onClick={() => (delivery === undefined ? choose() : onMove(delivery))}
        onContextMenu={(event) => (event.preventDefault(), choose())}
      >
        <b>{label}</b> <small>{route}</small>
      </button>
      {hasMore(token, moves) && (
        <button type="button" class={css.more} tabIndex={-1} data-more onClick={choose}>
          •••
        </button>
      )}
    </div>
  );
}
