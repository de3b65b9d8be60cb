import type { VNode } from 'preact';
import { useId, useState } from 'preact/hooks';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { countRoundsToSolve } from '#study/progress/course/puzzle-progress.ts';
import { buildPuzzleLabLink } from '#view/figures/run-player/lab-link.ts';
import { replayToScript } from '#view/figures/game-replay/game-to-run.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { MoreDialog } from './play/more-dialog.tsx';
import { GuessDialog } from './play/round-guess.tsx';
import type { PuzzleModel } from './puzzle-model.ts';
import { SIMULATOR_CAVEAT } from './puzzle-messages.ts';
import styles from './puzzle-screen.module.css';
import { listMainRounds, resolveReplacementRound } from '#study/progress/course/round-to-open.ts';
import pageStyles from '#view/features/page/board-page.module.css';

interface PuzzleStoryProps {
  readonly model: PuzzleModel;
  /** The round's limits, as phrases. */
  readonly bounds: readonly string[];
}

/** The Story button and its dialog, which has the story, the rules, the other rounds and the rarely used tools. */
export function PuzzleStory({ model, bounds }: PuzzleStoryProps): VNode {
  const { round, roundInPlay, attempt, isAtSharedPosition, isRepairing, isTooLateToGuess } = model.state.value;
  // Start open after a link to a shared position, because the player won't have read what the round is about.
  const [openDialog, setOpenDialog] = useState<'story' | 'guess' | 'more' | null>(isAtSharedPosition ? 'story' : null);
  const { story, repair } = model.puzzle;
  const rules = round.rules ?? round.change;
  const paragraphs = isRepairing && repair ? [repair.problem] : [...story, ...(rules === undefined ? [] : [rules])];
  const roundLabelId = useId();
  const stageProps = roundInPlay && attempt && !attempt.isSolved && !isRepairing && { model, roundInPlay, attempt };
  const close = () => setOpenDialog(null);
  return (
    <>
      <span class={styles.place}>
        <button
          type="button"
          class={pageStyles.opener}
          aria-describedby={roundLabelId}
          onClick={() => setOpenDialog('story')}
        >
          Story
        </button>
        <small id={roundLabelId}>
          <RoundCounter model={model} />
        </small>
      </span>
      <Dialog title={model.puzzle.title} isOpen={openDialog === 'story'} onClose={close}>
        {paragraphs.map((text, index) => (
          <p key={index}>
            <Prose text={text} />
          </p>
        ))}
        {!isRepairing && (
          <p>
            <strong>Goal:</strong> <Prose text={round.ask} />
          </p>
        )}
        {stageProps && (
          <div class={pageStyles.actions}>
            {!isTooLateToGuess && <Button onClick={() => setOpenDialog('guess')}>Guess first</Button>}
            <Button onClick={() => setOpenDialog('more')}>More moves and options</Button>
          </div>
        )}
        <RoundButtons model={model} onChoose={close} />
        {!isRepairing && <p class="quiet">Round limits: {bounds.join(', ')}.</p>}
        <p class="quiet">{SIMULATOR_CAVEAT}</p>
        {!isRepairing && <LabButton model={model} />}
      </Dialog>
      {stageProps && openDialog === 'guess' && <GuessDialog {...stageProps} isOpen onClose={close} />}
      {stageProps && openDialog === 'more' && <MoreDialog {...stageProps} onClose={close} />}
    </>
  );
}

/** Counts up to the round that solves the puzzle. A phone hides the words in a `span`. */
function RoundCounter({ model }: { readonly model: PuzzleModel }): VNode {
  const { round, isRepairing } = model.state.value;
  const { rounds, repair } = model.puzzle;
  // A round that has been replaced isn't listed, so it takes its replacement's label.
  const listedRound = resolveReplacementRound(rounds, round);
  if (listedRound.isExtra && !isRepairing) return <>Extra round</>;
  const stages = [...listMainRounds(rounds), ...(repair ? [repair] : [])];
  const roundNumber = isRepairing ? stages.length : stages.indexOf(listedRound) + 1;
  const roundCount = countRoundsToSolve(stages);
  return roundNumber > roundCount ? (
    <>
      <span>Round {roundNumber}: </span>
      Optional
    </>
  ) : (
    <>
      <span>Round </span>
      {roundNumber} of {roundCount}
    </>
  );
}

function RoundButtons({ model, onChoose }: { readonly model: PuzzleModel; readonly onChoose: () => void }): VNode {
  const { round, attempt, isRepairing } = model.state.value;
  const { rounds, repair } = model.puzzle;
  const mainRounds = listMainRounds(rounds);
  const listedRound = resolveReplacementRound(rounds, round);
  return (
    <div class={pageStyles.actions} role="group" aria-label="Rounds">
      {rounds
        .filter((candidate) => resolveReplacementRound(rounds, candidate) === candidate)
        .map((roundOption) => (
          <Button
            key={roundOption.id}
            isPressed={!isRepairing && roundOption === listedRound}
            onClick={() => {
              // Reopening the round that's being played would reset its position.
              const isInPlay = !isRepairing && roundOption === listedRound && !attempt?.isSolved;
              if (!isInPlay) void model.openRound(roundOption);
              onChoose();
            }}
          >
            {roundOption.isExtra ? 'Extra round' : `Round ${mainRounds.indexOf(roundOption) + 1}`}
            <RoundStatus isSolved={model.isSolved(roundOption)} isOptional={roundOption.isOptional} />
          </Button>
        ))}
      {repair && (
        <Button isPressed={isRepairing} onClick={() => (model.openRepair(), onChoose())}>
          Fix
          <RoundStatus isSolved={model.isRepaired()} isOptional={repair.isOptional} />
        </Button>
      )}
    </div>
  );
}

interface RoundStatusProps {
  readonly isSolved: boolean;
  readonly isOptional: true | undefined;
}

const RoundStatus = ({ isSolved, isOptional }: RoundStatusProps): VNode | null =>
  isSolved || isOptional ? <span class="quiet"> {isSolved ? 'solved' : 'optional'}</span> : null;

/** A component of its own, so that the link's script is only written while the dialog is open, not after every move. */
function LabButton({ model }: { readonly model: PuzzleModel }): VNode | null {
  const { round, roundInPlay, attempt } = model.state.value;
  if (!Object.hasOwn(protocolCatalog, round.system.protocol) || !roundInPlay || !attempt) return null;
  return (
    <Button
      variant="quiet"
      href={buildPuzzleLabLink(round.system, replayToScript(roundInPlay.game, attempt.play.replay))}
    >
      Open this position in the lab
    </Button>
  );
}
