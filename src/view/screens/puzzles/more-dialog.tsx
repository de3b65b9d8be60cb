import type { VNode } from 'preact';
import { capitalise } from '#base/capitalise.ts';
import { OtherAttempts } from '#view/figures/play/other-attempts.tsx';
import { getWorldBudget, listBudgetedFaults } from '#view/figures/timeline/budgets.ts';
import { FAULT_BUTTONS } from '#view/figures/timeline/faults.ts';
import { StateStrip } from '#view/figures/timeline/state-strip.tsx';
import { hasTimeline, orderLanes } from '#view/figures/timeline/story.ts';
import { findLosingTap } from '#simulation/puzzles/attempt.ts';
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import { lastState } from '#simulation/simulator/replay.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import styles from './play-stage.module.css';
import { formatPlayerMoveCount } from './round-footer.tsx';
import { RunHistory } from './run-history.tsx';
import { PuzzleShareLink } from './share-link.tsx';
import type { PuzzleStageProps } from './stage-props.ts';
import { RestartRoundButton } from './restart-round-button.tsx';
import { getRoundTimelineOptions } from './timeline-options.ts';

interface MoreDialogProps extends PuzzleStageProps {
  readonly allMoves: readonly BoardMove[];
  readonly onClose: () => void;
}

/** Everything that the board leaves out: single moves, all messages and facts, and the ways back. */
export function MoreDialog({ allMoves, onClose, ...stage }: MoreDialogProps): VNode {
  const { model, roundInPlay, attempt } = stage;
  return (
    <Dialog title="More" isOpen onClose={onClose}>
      <RestartRoundButton {...stage} onClose={onClose} />
      <UndoAfterMistake {...stage} onClose={onClose} />
      {hasTimeline(roundInPlay.game) && <SingleMoves {...stage} {...{ allMoves, onClose }} />}
      <OtherAttempts
        play={attempt.play}
        onFollow={(path) => {
          model.apply({ kind: 'follow', path });
          onClose();
        }}
      />
      <PuzzleShareLink {...stage} />
      <h3>Everything so far ({formatPlayerMoveCount(stage)})</h3>
      <RunSoFar {...stage} />
    </Dialog>
  );
}

/** After a mistake, the footer's button goes all the way back to it, which is too far for a player who has kept playing. */
function UndoAfterMistake({
  model,
  attempt,
  onClose,
}: PuzzleStageProps & Pick<MoreDialogProps, 'onClose'>): VNode | null {
  const loss = findLosingTap(attempt);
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
  const spent = listBudgetedFaults(game).filter((fault) => getWorldBudget(state)[FAULT_BUTTONS[fault].budget] === 0);
  const rules = new Set([
    ...spent.map((fault) => `You can’t ${FAULT_BUTTONS[fault].label.toLowerCase()} again in this round.`),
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
          {capitalise(sentence)}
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

export function RunSoFar({ model, roundInPlay: { game, round }, attempt }: PuzzleStageProps): VNode {
  const { replay } = attempt.play;
  const { strip: _chosen, ...telling } = getRoundTimelineOptions(model.puzzle, round);
  const state = game.board(lastState(replay));
  return (
    <RunHistory {...{ game, replay, telling }} title="The run so far">
      <StateStrip
        state={state}
        lanes={orderLanes(state.nodes, telling)}
        setting={{ telling, showsDisk: listBudgetedFaults(game).includes('crash') }}
      />
    </RunHistory>
  );
}
