import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { focusMove } from '#view/figures/board-model/move-list.tsx';
import { TapHint } from '#view/figures/timeline/caption.tsx';
import { hasTimeline } from '#view/figures/timeline/events.ts';
import { isAtRoundStart, playOutMistake } from '#simulation/puzzles/attempt.ts';
import { chooseHintTap } from '#simulation/puzzles/guide/hint.ts';
import type { TapChoice } from '#simulation/puzzles/guide/taps.ts';
import { evaluateGoalParts } from '#simulation/puzzles/judge.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useIsSplit } from '#view/ui/layout/use-media-query.ts';
import { ClaimStage } from '#view/screens/puzzles/claim/claim-stage.tsx';
import { FeedbackBox } from './feedback-box.tsx';
import { RoundGoal } from './round-goal.tsx';
import { ExampleAttemptStage } from '#view/screens/puzzles/claim/example-attempt-stage.tsx';
import { GuessDialog, GuessPrompt } from './round-guess.tsx';
import { HelpDialog } from './help-dialog.tsx';
import { MoreDialog, RunSoFar } from './more-dialog.tsx';
import styles from '../puzzle-screen.module.css';
import { RoundFooter } from './round-footer.tsx';
import { CustomGameBoard } from './custom-game-board.tsx';
import { RoundTimeline } from './round-timeline.tsx';
import {
  formatRoundCounter,
  DEAD_END_MESSAGE,
  MAY_BE_IMPOSSIBLE_MESSAGE,
  describeLastTap,
  useTapAnnouncements,
  getDeadEndReason,
  getMistakeReminder,
} from './round-messages.ts';
import { RoundSituation, useOpeningAnnouncement } from './round-situation.tsx';
import type { PuzzleStageProps } from '../stage-props.ts';
import { useClaim } from '#view/screens/puzzles/claim/use-claim.ts';
import { useRoundBoard, type RoundBoard } from './use-round-board.ts';
import { useSituation } from './use-situation.ts';

type OpenDialog = 'more' | 'help' | 'guess' | null;

/** The tap suggested by "Show me one move". */
interface MoveHint {
  /** The moves that had been made when the hint was given. It's compared by identity with the current path. */
  readonly pathWhenHinted: MovePath;
  readonly choice: TapChoice;
}

/**
 * A round in progress. The situation (the round's background text) and the goal are above the board, and the buttons
 * below it. While the player is claiming that the round is impossible, the example attempt or the claim's question is
 * shown instead.
 */
export function PlayStage(stageProps: PuzzleStageProps): VNode {
  const { model, roundInPlay, attempt } = stageProps;
  const { game, round } = roundInPlay;
  const { replay } = attempt.play;
  const [openDialog, setOpenDialog] = useState<OpenDialog>(null);
  const [hint, setHint] = useState<MoveHint | null>(null);
  // The hint no longer applies once a move has been made or undone.
  const board = useRoundBoard(stageProps, hint?.pathWhenHinted === replay.indexes ? hint.choice : undefined);
  // The path to the dead end where the player last chose Keep playing.
  const [dismissedDeadEnd, setDismissedDeadEnd] = useState<MovePath>();
  const deadEndReason = dismissedDeadEnd === replay.indexes ? undefined : getDeadEndReason(stageProps);
  const { activeClaim, isWatchingExample, setWatchingExample, claimButton, openClaim, endClaim } = useClaim(stageProps);
  const goalParts = evaluateGoalParts(game, round, replay);
  const isSplitLayout = useIsSplit();
  const { placement: situationPlacement, dismissSituation } = useSituation(stageProps, {
    isDeadEnd: deadEndReason !== undefined,
    isClaiming: activeClaim !== undefined,
  });
  useOpeningAnnouncement(stageProps);
  useTapAnnouncements(stageProps, board, goalParts);
  // Announce and focus the hinted move in an effect, which runs after the dialog has closed. Otherwise, closing it
  // would return the focus to the Hint button.
  useEffect(() => {
    if (board.hintedMove === undefined) return;
    announce(describeHintedMove(board));
    focusMove(board.moves.indexOf(board.hintedMove));
  }, [hint]);
  if (isWatchingExample) return <ExampleAttemptStage {...stageProps} onWatched={() => setWatchingExample(false)} />;
  if (activeClaim) {
    return <ClaimStage {...stageProps} claim={activeClaim} onWatch={() => setWatchingExample(true)} onEnd={endClaim} />;
  }
  const usesCustomBoard = !hasTimeline(game);
  const Board = usesCustomBoard ? CustomGameBoard : RoundTimeline;
  const closeDialog = (): void => setOpenDialog(null);
  const openGuessDialog = model.state.value.isTooLateToGuess ? undefined : () => setOpenDialog('guess');
  const showsGuessPrompt = situationPlacement === 'first' || situationPlacement === 'pinned';
  const guessControls = (
    <>
      {showsGuessPrompt && openGuessDialog && <GuessPrompt round={round} onOpen={openGuessDialog} />}
      {openGuessDialog && <GuessDialog {...stageProps} isOpen={openDialog === 'guess'} onClose={closeDialog} />}
    </>
  );
  // The situation and the live board don't both fit, so show the situation with a preview until the player taps Start.
  if (situationPlacement === 'first') {
    return (
      <>
        <RoundSituation model={model} />
        <RoundGoal round={round} />
        {guessControls}
        <Board {...stageProps} board={board} caption={describeOpening(roundInPlay.start.length)} isPreview />
        <StudyFooter>
          <Button variant="go" onClick={dismissSituation}>
            Start
          </Button>
        </StudyFooter>
      </>
    );
  }
  // At a dead end, a timeline plays on to show the consequences, so evaluate the goal at that later position.
  const displayedReplay =
    deadEndReason === undefined || usesCustomBoard ? replay : playOutMistake(roundInPlay, attempt);
  const keepPlaying = (): void => {
    setDismissedDeadEnd(replay.indexes);
    announce(describeLastTap(stageProps, board));
  };
  return (
    <>
      {situationPlacement !== 'folded' && <RoundSituation model={model} />}
      <RoundGoal
        round={round}
        parts={displayedReplay === replay ? goalParts : evaluateGoalParts(game, round, displayedReplay)}
        counter={formatRoundCounter(stageProps, board, displayedReplay)}
        canCollapse={usesCustomBoard && !isAtRoundStart(roundInPlay, attempt)}
      />
      {guessControls}
      <Board
        {...stageProps}
        board={board}
        caption={deadEndReason ? <DeadEndFeedback why={deadEndReason} /> : renderCaption(stageProps, board)}
        showsMistake={deadEndReason !== undefined}
      />
      {isSplitLayout && usesCustomBoard && (
        <aside class={styles.history} aria-label="Messages over time">
          <RunSoFar {...stageProps} />
        </aside>
      )}
      <RoundFooter
        {...stageProps}
        claimButton={claimButton}
        onMore={() => setOpenDialog('more')}
        onHint={() => setOpenDialog('help')}
        onGuess={showsGuessPrompt ? undefined : openGuessDialog}
        onKeepPlaying={deadEndReason === undefined ? undefined : keepPlaying}
        onClaim={openClaim}
      />
      {openDialog === 'more' && <MoreDialog {...stageProps} allMoves={board.allMoves} onClose={closeDialog} />}
      <HelpDialog
        {...stageProps}
        isOpen={openDialog === 'help'}
        onClose={closeDialog}
        onShowMove={(path) =>
          setHint({ pathWhenHinted: replay.indexes, choice: chooseHintTap(roundInPlay, replay, path) })
        }
      />
    </>
  );
}

/**
 * Returns the board's caption: the hinted move, the mistake behind an attempt that has run out of moves, or else a
 * description of the last tap. At the start of the round, it introduces the round instead.
 */
function renderCaption(stageProps: PuzzleStageProps, board: RoundBoard): ComponentChildren {
  const { roundInPlay, attempt } = stageProps;
  const { round } = roundInPlay;
  if (board.hintedMove !== undefined) return describeHintedMove(board);
  const reminder = getMistakeReminder(stageProps, board);
  if (reminder) return <DeadEndFeedback why={reminder} />;
  if (!isAtRoundStart(roundInPlay, attempt)) return describeLastTap(stageProps, board);
  return (
    <p>
      {round.rule !== undefined && `In this round, ${round.rule}. `}
      {board.moves.length === 0 ? describeLastTap(stageProps, board) : <TapHint {...board} />}{' '}
      {MAY_BE_IMPOSSIBLE_MESSAGE}
    </p>
  );
}

/** The box isn't styled as wrong, because in an impossible round the player is meant to reach a dead end. */
const DeadEndFeedback = ({ why }: { readonly why: string }): VNode => (
  <FeedbackBox isRight={undefined}>
    <p data-lost>
      <strong>{DEAD_END_MESSAGE}</strong> {why}
    </p>
  </FeedbackBox>
);

const describeHintedMove = ({ hintedMove }: RoundBoard): string => `A good next move: ${hintedMove?.sentence}.`;

const describeOpening = (openingMoveCount: number): string =>
  openingMoveCount === 0 ? '' : `The round starts with ${formatCount(openingMoveCount, 'move')} already made.`;
