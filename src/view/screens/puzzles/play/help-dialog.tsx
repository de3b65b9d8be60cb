import { useState } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import { Prose } from '#view/figures/prose.tsx';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { describeReachability, RewindToSolvableButton, type SolverQuestion } from './reachability.tsx';
import type { PuzzleStageProps } from '../stage-props.ts';
import styles from '../puzzle-screen.module.css';
import { RestartRoundButton } from './restart-round-button.tsx';
import { usePathToGoal } from './use-path-to-goal.ts';

interface HelpDialogProps extends PuzzleStageProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
  /** Highlights the first tap on this path, for the player to make. */
  readonly onShowMove: (path: MovePath) => void;
}

/**
 * Offers the written hints, a check of whether the goal is still reachable, and the next move. Each counts as help,
 * unless the solver gives no answer.
 */
export function HelpDialog({ isOpen, onClose, onShowMove, ...stageProps }: HelpDialogProps) {
  const { model, roundInPlay, attempt } = stageProps;
  const { round } = roundInPlay;
  const { answer: latestReachability, isSearching, findPath } = usePathToGoal(stageProps);
  const [lastQuestion, setLastQuestion] = useState<SolverQuestion>('reach');
  const revealHint = () => {
    const nextHint = round.hints[attempt.hints];
    model.apply({ kind: 'readHint' });
    if (nextHint !== undefined) announce(markupToPlainText(nextHint));
  };
  /** Asks the solver. Only a definite answer (`open`, `lost` or `never`) counts as help. */
  const ask = async (question: SolverQuestion) => {
    setLastQuestion(question);
    const reachability = await findPath((result) => describeReachability(stageProps, result, question));
    if (reachability && ['open', 'lost', 'never'].includes(reachability.kind)) model.apply({ kind: 'useHelp' });
    return reachability;
  };
  const showMove = async () => {
    const reachability = await ask('move');
    if (reachability?.kind !== 'open') return;
    onShowMove(reachability.path);
    onClose();
  };
  return (
    <Dialog title="Hints" isOpen={isOpen} onClose={onClose}>
      {attempt.hints > 0 && (
        <ol class={styles.whys}>
          {round.hints.slice(0, attempt.hints).map((text, index) => (
            <li key={index}>
              <Prose text={text} />
            </li>
          ))}
        </ol>
      )}
      <Button isDisabled={attempt.hints === round.hints.length} onClick={revealHint}>
        {HINT_BUTTON_LABELS[attempt.hints]}
      </Button>
      <p class="quiet">The next two hints use the solver and may give the answer away.</p>
      <Button isDisabled={isSearching} onClick={() => void ask('reach')}>
        Can I still get there?
      </Button>
      <Button isDisabled={isSearching} onClick={() => void showMove()}>
        Show me one move
      </Button>
      {latestReachability && (
        <div class={styles.answer}>
          <p>{describeReachability(stageProps, latestReachability, lastQuestion)}</p>
          <RewindToSolvableButton {...stageProps} reachability={latestReachability} onClose={onClose} />
        </div>
      )}
      <RestartRoundButton {...stageProps} onClose={onClose} />
    </Dialog>
  );
}

/** Indexed by the number of hints read. Every round has two: a nudge, and then the approach. */
const HINT_BUTTON_LABELS = ['Give me a nudge', 'Explain the approach', 'You’ve read both hints'];
