import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ForbiddenMove } from '#simulation/simulator/board.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { toMoveAttribute, type MoveChoice } from '#view/figures/board-model/move-choices.ts';
import styles from './move-menu.module.css';
import type { BoardControls } from './use-board-controls.ts';

/** A node or message, with the moves that are allowed and forbidden on it. */
export interface MoveMenuSection {
  readonly title: string;
  readonly choices: readonly MoveChoice[];
  readonly forbidden: readonly ForbiddenMove[];
  /** Shown between the title and the buttons. */
  readonly facts?: ComponentChildren;
}

interface MoveMenuProps {
  readonly sections: readonly MoveMenuSection[];
  /** The side of the stage that the menu opens from. */
  readonly side: 'above' | 'below';
  readonly controls: BoardControls;
}

/** The menu of moves for a node or message. It also lists forbidden moves, along with the rules that forbid them. */
export function MoveMenu({ sections, side, controls: { hintedMove, makeMove, toggleMenu } }: MoveMenuProps) {
  const menuRef = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = menuRef.current;
    const boardRect = element?.closest('[data-board]')?.getBoundingClientRect();
    if (!element || !boardRect) return;
    // A menu that's taller than the stage may cover tags, but it mustn't extend beyond the board. Clear the last shift,
    // measure, and shift the menu back inside. If it can't fit, its top stays visible.
    element.style.translate = '';
    const { top, bottom } = element.getBoundingClientRect();
    element.style.translate = `0 ${Math.max(boardRect.top - top, Math.min(0, boardRect.bottom - bottom))}px`;
    element.scrollIntoView?.({ block: 'nearest' });
  }, [sections.map(({ title }) => title).join(), side]);
  return (
    <div class={styles.menu} ref={menuRef} data-menu data-side={side} aria-hidden="true">
      <button type="button" class={styles.close} tabIndex={-1} onClick={() => toggleMenu(null)}>
        <Icon name="cross" />
      </button>
      {sections.map(({ title, choices, forbidden, facts }, sectionIndex) => (
        <div key={sectionIndex} class={styles.part}>
          <p class={styles.title}>{title}</p>
          {facts}
          {choices.map(({ move, verb }) => (
            <button
              key={toMoveAttribute(move)}
              type="button"
              class={styles.do}
              tabIndex={-1}
              data-makes={toMoveAttribute(move)}
              data-shown={move === hintedMove}
              onClick={() => makeMove(move)}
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

/** Groups forbidden moves by rule, so that each rule appears once, after the moves that it forbids. */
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
