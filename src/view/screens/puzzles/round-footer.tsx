import type { Ref, VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { countOpeningMoves, findLosingTap } from '#simulation/puzzles/attempt.ts';
import { getActiveGuide } from '#simulation/puzzles/guide/taps.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { BoardFooter } from './board-footer.tsx';
import type { PuzzleStageProps } from './stage-props.ts';

interface RoundFootProps extends PuzzleStageProps {
  readonly onMore: () => void;
  readonly onHint: () => void;
  /** Present while a mistake is being explained. */
  readonly onKeepPlaying: (() => void) | undefined;
  /** Present while the footer offers a guess, in place of Undo. */
  readonly onGuess: (() => void) | undefined;
  readonly onClaim: () => void;
  readonly claimButton: Ref<HTMLElement>;
}

/** The buttons below the board. Once an attempt is lost, Undo goes back to before its mistake. */
export function RoundFooter(props: RoundFootProps): VNode {
  const { onMore, onHint, onKeepPlaying, onGuess, onClaim, claimButton, ...stage } = props;
  const { model, roundInPlay, attempt } = stage;
  const loss = findLosingTap(attempt);
  const last = loss ?? attempt.taps.at(-1);
  // A guide only works from the opening on.
  const earliest = getActiveGuide(roundInPlay, attempt.play.replay.indexes) ? roundInPlay.start.length : 0;
  const canUndo = last !== undefined && last.from >= earliest;
  const undo = (): void => {
    if (canUndo) model.apply({ kind: 'goBack', length: last.from });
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
        <Button variant={loss ? 'go' : 'plain'} isDisabled={!canUndo} onClick={undo} shortcut="Z">
          {loss ? 'Try another way' : 'Undo'}
        </Button>
      )}
      <Button onClick={onClaim} elementRef={claimButton}>
        Impossible
      </Button>
      <p class="hidden-text">
        <span>{formatPlayerMoveCount(stage)}</span> made
      </p>
    </BoardFooter>
  );
}

/** A bundle counts as one move, and the opening doesn't count. */
export function formatPlayerMoveCount({ roundInPlay, attempt }: PuzzleStageProps): string {
  const given = countOpeningMoves(roundInPlay, attempt);
  return formatCount(attempt.taps.filter(({ from }) => from >= given).length, 'move');
}
