import type { VNode } from 'preact';
import { capitalized } from '#base/capitalise.ts';
import { OtherPaths } from '#view/figures/play/other-attempts.tsx';
import { budgetIn, faultsOf } from '#view/figures/timeline/budgets.ts';
import { FAULTS } from '#view/figures/timeline/faults.ts';
import { Present } from '#view/figures/timeline/state-strip.tsx';
import { hasTimeline, lanesOf } from '#view/figures/timeline/story.ts';
import { lossIn } from '#simulation/puzzles/attempt.ts';
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import { lastState } from '#simulation/simulator/replay.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import styles from './play-stage.module.css';
import { countWords } from './round-footer.tsx';
import { RunHistory } from './run-history.tsx';
import { ShareLink } from './share-link.tsx';
import type { StageProps } from './stage-props.ts';
import { StartAgain } from './restart-round-button.tsx';
import { roundTelling } from './timeline-options.ts';

interface MoreDialogProps extends StageProps {
  readonly allMoves: readonly BoardMove[];
  readonly onClose: () => void;
}

/** Everything that the board leaves out: single moves, all messages and facts, and the ways back. */
export function MoreDialog({ allMoves, onClose, ...stage }: MoreDialogProps): VNode {
  const { model, roundInPlay, attempt } = stage;
  return (
    <Dialog title="More" isOpen onClose={onClose}>
      <StartAgain {...stage} onClose={onClose} />
      <UndoAfterMistake {...stage} onClose={onClose} />
      {hasTimeline(roundInPlay.game) && <SingleMoves {...stage} {...{ allMoves, onClose }} />}
      <OtherPaths
        play={attempt.play}
        onFollow={(path) => {
          model.apply({ kind: 'follow', path });
          onClose();
        }}
      />
      <ShareLink {...stage} />
      <h3>Everything so far ({countWords(stage)})</h3>
      <RunSoFar {...stage} />
    </Dialog>
  );
}

/** After a mistake, the footer's button goes all the way back to it, which is too far for a player who has kept playing. */
function UndoAfterMistake({ model, attempt, onClose }: StageProps & Pick<MoreDialogProps, 'onClose'>): VNode | null {
  const loss = lossIn(attempt);
  const last = attempt.taps.at(-1);
  if (!loss || !last || last.from <= loss.from) return null;
  const undo = (): void => {
    model.apply({ kind: 'goBack', length: last.from });
    onClose();
  };
  return <Button onClick={undo}>Undo the last move</Button>;
}

function SingleMoves({ model, roundInPlay: { game }, attempt, allMoves, onClose }: MoreDialogProps): VNode {
  const state = lastState(attempt.play.replay);
  const spent = faultsOf(game).filter((fault) => budgetIn(state)[FAULTS[fault].budget] === 0);
  const rules = new Set([
    ...spent.map((fault) => `You can’t ${FAULTS[fault].label.toLowerCase()} again in this round.`),
    ...(game.forbidden?.(state) ?? []).map(({ rule }) => rule),
  ]);
  const make = (index: number): void => {
    model.apply({ kind: 'singleMoves', moves: [index] });
    onClose();
  };
  return (
    <div class={styles.singleMoves} role="group" aria-label="Single moves">
      <h3>Single moves</h3>
      {allMoves.length === 0 && <p class="quiet">No move is possible.</p>}
      {allMoves.map(({ index, sentence }) => (
        <Button key={index} onClick={() => make(index)}>
          {capitalized(sentence)}
        </Button>
      ))}
      {[...rules].map((rule) => (
        <p key={rule} class="quiet">
          {rule}
        </p>
      ))}
    </div>
  );
}

export function RunSoFar({ model, roundInPlay: { game, round }, attempt }: StageProps): VNode {
  const { replay } = attempt.play;
  const { strip: _chosen, ...telling } = roundTelling(model.puzzle, round);
  const state = game.board(lastState(replay));
  return (
    <RunHistory {...{ game, replay, telling }} title="The run so far">
      <Present
        state={state}
        lanes={lanesOf(state.nodes, telling)}
        setting={{ telling, showsDisk: faultsOf(game).includes('crash') }}
      />
    </RunHistory>
  );
}
