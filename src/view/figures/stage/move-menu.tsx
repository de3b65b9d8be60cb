import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ForbiddenMove } from '#simulation/simulator/board.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import type { MoveChoice } from '#view/figures/board/move-choices.ts';
import styles from './move-menu.module.css';
import type { BoardControls } from './use-board-controls.ts';

/** One node or message, and what can and cannot be done with it. */
export interface MoveMenuSection {
  readonly title: string;
  readonly choices: readonly MoveChoice[];
  readonly forbidden: readonly ForbiddenMove[];
  /** What stands between the title and the buttons. */
  readonly facts?: ComponentChildren;
}

interface MoveMenuProps {
  readonly parts: readonly MoveMenuSection[];
  /** The side of the stage from which it opens. */
  readonly side: 'above' | 'below';
  readonly controls: BoardControls;
}

/** The moves of a node or a message. A forbidden move stands there too, with its rule. */
export function MoveMenu({ parts, side, controls: { shown, makeMove, toggle } }: MoveMenuProps) {
  const menu = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = menu.current;
    const board = element?.closest('[data-board]')?.getBoundingClientRect();
    if (!element || !board) return;
    // A menu that is higher than the stage may cover tags, but it must not leave the board.
    element.style.translate = '';
    const { top, bottom } = element.getBoundingClientRect();
    element.style.translate = `0 ${Math.max(board.top - top, Math.min(0, board.bottom - bottom))}px`;
    element.scrollIntoView?.({ block: 'nearest' });
  }, [parts.map(({ title }) => title).join(), side]);
  return (
    <div class={styles.menu} ref={menu} data-menu data-side={side} aria-hidden="true">
      <button type="button" class={styles.close} tabIndex={-1} onClick={() => toggle(null)}>
        <Icon name="cross" />
      </button>
      {parts.map(({ title, choices, forbidden, facts }, part) => (
        <div key={part} class={styles.part}>
          <p class={styles.title}>{title}</p>
          {facts}
          {choices.map(({ index, verb }) => (
            <button
              key={index}
              type="button"
              class={styles.do}
              tabIndex={-1}
              data-makes={index}
              data-shown={index === shown}
              onClick={() => makeMove(index)}
            >
              {verb}
            </button>
          ))}
          <ForbiddenMoveList moves={forbidden} />
        </div>
      ))}
    </div>
  );
}

/** Each rule stands once, after all the moves that it forbids. */
export function ForbiddenMoveList({ moves }: { readonly moves: readonly ForbiddenMove[] }) {
  return (
    <>
      {[...new Set(moves.map(({ rule }) => rule))].map((rule) => {
        const verbs = moves.filter((move) => move.rule === rule).map(({ handle }) => handle.verb);
        return (
          <p key={rule} class={styles.forbidden} data-forbidden>
            <b>Not allowed: {verbs.join('; ')}.</b> {rule}
          </p>
        );
      })}
    </>
  );
}
