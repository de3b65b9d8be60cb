import type { Ref, VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { countOpeningMoves, findLosingTap } from '#simulation/puzzles/attempt.ts';
import { getActiveGuide } from '#simulation/puzzles/guide/taps.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { BoardFooter } from './board-footer.tsx';
import type { PuzzleStageProps } from '../stage-props.ts';

interface RoundFooterProps extends PuzzleStageProps {
  readonly onMore: () => void;
  readonly onHint: () => void;
  /** Only set while a dead end is being explained. Its button replaces Hint. */
  readonly onKeepPlaying: (() => void) | undefined;
  /** Only set while the footer offers a guess. Its button replaces Undo. */
  readonly onGuess: (() => void) | undefined;
  /** Called when the player taps Impossible. */
  readonly onClaim: () => void;
  /** A ref for the Impossible button. */
  readonly claimButton: Ref<HTMLElement>;
}

/** The buttons below the board. Once an attempt is lost, Undo rewinds to just before the mistake. */
export function RoundFooter(props: RoundFooterProps): VNode {
  const { onMore, onHint, onKeepPlaying, onGuess, onClaim, claimButton, ...stageProps } = props;
  const { model, roundInPlay, attempt } = stageProps;
  const losingTap = findLosingTap(attempt);
  const tapToUndo = losingTap ?? attempt.taps.at(-1);
  // A round's guide (its tailored buttons and explanations) only works from the end of the opening, so the opening's
  // moves can't be undone while it's active.
  const minPathLength = getActiveGuide(roundInPlay, attempt.play.replay.indexes) ? roundInPlay.start.length : 0;
  const canUndo = tapToUndo !== undefined && tapToUndo.from >= minPathLength;
  const undo = (): void => {
    if (canUndo) model.apply({ kind: 'goBack', length: tapToUndo.from });
  };
  useShortcuts({ u: undo, z: undo, h: onHint });
  return (
    <BoardFooter>
      <Button variant="quiet" onClick={onMore}>
        More
      </Button>
      <Button variant="quiet" onClick={onKeepPlaying ?? onHint} shortcut={onKeepPlaying ? undefined : 'H'}>
        {onKeepPlaying ? 'Keep playing' : 'Hint'}
      </Button>
      {onGuess ? (
        <Button onClick={onGuess}>Guess first</Button>
      ) : (
        <Button variant={losingTap ? 'go' : 'plain'} isDisabled={!canUndo} onClick={undo} shortcut="Z">
          {losingTap ? 'Try another way' : 'Undo'}
        </Button>
      )}
      <Button onClick={onClaim} elementRef={claimButton}>
        Impossible
      </Button>
      <p class="hidden-text">
        <span>{formatPlayerMoveCount(stageProps)}</span> made
      </p>
    </BoardFooter>
  );
}

/** Formats how many moves the player has made. Each tap counts as one move, and the opening doesn't count. */
export function formatPlayerMoveCount({ roundInPlay, attempt }: PuzzleStageProps): string {
  const openingMoveCount = countOpeningMoves(roundInPlay, attempt);
  return formatCount(attempt.taps.filter(({ from }) => from >= openingMoveCount).length, 'move');
}
