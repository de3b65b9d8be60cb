import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { Prose } from '#view/figures/prose.tsx';
import { focusMove } from '#view/figures/board/move-list.tsx';
import { TapHint } from '#view/figures/timeline/caption.tsx';
import { hasTimeline } from '#view/figures/timeline/story.ts';
import { isAtRoundStart, playOutMistake } from '#simulation/puzzles/attempt.ts';
import { chooseHintTap } from '#simulation/puzzles/guide/hint.ts';
import type { TapChoice } from '#simulation/puzzles/guide/taps.ts';
import { evaluateGoalParts } from '#simulation/puzzles/judge.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useIsSplit } from '#view/ui/layout/use-media-query.ts';
import { ClaimDialog } from './claim-dialog.tsx';
import { ClaimStage } from './claim-stage.tsx';
import { FeedbackBox } from './feedback-box.tsx';
import { RoundGoal } from './round-goal.tsx';
import { ExampleAttemptStage } from './example-attempt-stage.tsx';
import { GuessDialog, GuessPrompt } from './round-guess.tsx';
import { HelpDialog } from './help-dialog.tsx';
import { MoreDialog, RunSoFar } from './more-dialog.tsx';
import styles from './puzzle-screen.module.css';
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
} from './round-messages.ts';
import { RoundSituation, useOpeningAnnouncement } from './round-situation.tsx';
import type { PuzzleStageProps } from './stage-props.ts';
import { useClaim } from './use-claim.ts';
import { useRefutation } from './use-refutation.ts';
import { useRoundBoard, type RoundBoard } from './use-round-board.ts';
import { useSituation } from './use-situation.ts';

type OpenDialog = 'more' | 'help' | 'claim' | 'guess' | null;

/** A tap that the player asked to be shown, and the moves that had been made by then. */
interface Hint {
  readonly after: MovePath;
  readonly choice: TapChoice;
}

/** A round from its opening to its last move. The situation and the goal are above the board, and the buttons below it. */
export function PlayStage(stage: PuzzleStageProps): VNode {
  const { model, roundInPlay, attempt } = stage;
  const { game, round } = roundInPlay;
  const { replay } = attempt.play;
  const [dialog, setDialog] = useState<OpenDialog>(null);
  const [hint, setHint] = useState<Hint | null>(null);
  // Once another move has been made or taken back, the hint no longer applies.
  const board = useRoundBoard(stage, hint?.after === replay.indexes ? hint.choice : undefined);
  const [accepted, setAccepted] = useState<MovePath>();
  const why = accepted === replay.indexes ? undefined : getDeadEndReason(stage);
  const { claim, refutation } = useRefutation(stage);
  const { activeClaim, isWatching, watch, button: claimButton, open: openClaim, end: endClaim } = useClaim(stage);
  const parts = evaluateGoalParts(game, round, replay);
  const isSplit = useIsSplit();
  const { place, start } = useSituation(stage, { isDeadEnd: why !== undefined, isClaiming: activeClaim !== undefined });
  useOpeningAnnouncement(stage);
  useTapAnnouncements(stage, board, parts);
  // This waits until the dialog has closed, which returns the focus to its own button.
  useEffect(() => {
    if (board.shown === undefined) return;
    announce(hintWords(board));
    focusMove(board.shown);
  }, [hint]);
  if (isWatching) return <ExampleAttemptStage {...stage} onWatched={() => watch(false)} />;
  if (activeClaim) return <ClaimStage {...stage} claim={activeClaim} onWatch={() => watch(true)} onEnd={endClaim} />;
  const isOnStage = !hasTimeline(game);
  const Board = isOnStage ? CustomGameBoard : RoundTimeline;
  const close = (): void => setDialog(null);
  const offerGuess = model.state.value.hasBegun ? undefined : () => setDialog('guess');
  const hasGuessLine = place === 'first' || place === 'pinned';
  const guess = (
    <>
      {hasGuessLine && offerGuess && <GuessPrompt round={round} onOpen={offerGuess} />}
      {offerGuess && <GuessDialog {...stage} isOpen={dialog === 'guess'} onClose={close} />}
    </>
  );
  if (place === 'first') {
    return (
      <>
        <RoundSituation model={model} />
        <RoundGoal round={round} />
        {guess}
        <Board {...stage} board={board} caption={openingWords(roundInPlay.start.length)} isPreview />
        <StudyFooter>
          <Button variant="go" onClick={start}>
            Start
          </Button>
        </StudyFooter>
      </>
    );
  }
  // At a dead end, a timeline shows how the mistake plays out, and the goal has to describe that same moment.
  const shown = why === undefined || isOnStage ? replay : playOutMistake(roundInPlay, attempt);
  const keepPlaying = (): void => {
    setAccepted(replay.indexes);
    announce(describeLastTap(stage, board));
  };
  return (
    <>
      {place !== 'folded' && <RoundSituation model={model} />}
      <RoundGoal
        round={round}
        parts={shown === replay ? parts : evaluateGoalParts(game, round, shown)}
        counter={formatRoundCounter(stage, board, shown)}
        canCollapse={isOnStage && !isAtRoundStart(roundInPlay, attempt)}
      />
      {guess}
      <Board
        {...stage}
        board={board}
        caption={why ? <Mistake why={why} /> : captionOf(stage, board, refutation)}
        showsMistake={why !== undefined}
      />
      {isSplit && isOnStage && (
        <aside class={styles.history} aria-label="Messages over time">
          <RunSoFar {...stage} />
        </aside>
      )}
      <RoundFooter
        {...stage}
        claimButton={claimButton}
        onMore={() => setDialog('more')}
        onHint={() => setDialog('help')}
        onGuess={hasGuessLine ? undefined : offerGuess}
        onKeepPlaying={why === undefined ? undefined : keepPlaying}
        onClaim={() => (round.claim ? openClaim() : setDialog('claim'))}
      />
      {dialog === 'more' && <MoreDialog {...stage} allMoves={board.allMoves} onClose={close} />}
      <HelpDialog
        {...stage}
        isOpen={dialog === 'help'}
        onClose={close}
        onShowMove={(path) => setHint({ after: replay.indexes, choice: chooseHintTap(roundInPlay, replay, path) })}
      />
      {round.reasons && (
        <ClaimDialog reasons={round.reasons} isOpen={dialog === 'claim'} onClose={close} onClaim={claim} />
      )}
    </>
  );
}

function captionOf(stage: PuzzleStageProps, board: RoundBoard, refutation: string | null): ComponentChildren {
  const { roundInPlay, attempt } = stage;
  const { round } = roundInPlay;
  if (board.shown !== undefined) return hintWords(board);
  if (refutation !== null) {
    return (
      <FeedbackBox isRight={false}>
        <Prose as="p" text={refutation} />
      </FeedbackBox>
    );
  }
  if (!isAtRoundStart(roundInPlay, attempt)) return describeLastTap(stage, board);
  return (
    <p>
      {round.rule !== undefined && `In this round, ${round.rule}. `}
      {board.moves.length === 0 ? describeLastTap(stage, board) : <TapHint {...board} />} {MAY_BE_IMPOSSIBLE_MESSAGE}
    </p>
  );
}

/** It's neutral, because in an impossible round the failure is the lesson. */
const Mistake = ({ why }: { readonly why: string }): VNode => (
  <FeedbackBox isRight={undefined}>
    <p data-lost>
      <strong>{DEAD_END_MESSAGE}</strong> {why}
    </p>
  </FeedbackBox>
);

const hintWords = ({ moves, shown }: RoundBoard): string =>
  `A good next move: ${moves.find(({ index }) => index === shown)?.sentence}.`;

const openingWords = (given: number): string =>
  given === 0 ? '' : `The round starts with ${formatCount(given, 'move')} already made.`;
