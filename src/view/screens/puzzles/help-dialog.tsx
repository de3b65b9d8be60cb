import { useState } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import { Prose } from '#view/figures/prose.tsx';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { describeReachability, RewindToSolvableButton, type SolverQuestion } from './reachability.tsx';
import type { PuzzleStageProps } from './stage-props.ts';
import styles from './puzzle-screen.module.css';
import { RestartRoundButton } from './restart-round-button.tsx';
import { usePathToGoal } from './use-path-to-goal.ts';

interface HelpDialogProps extends PuzzleStageProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
  /** Points at the first tap along this path, which the player then makes. */
  readonly onShowMove: (path: MovePath) => void;
}

/** The hints in words, whether the goal is still in reach, and the next move. Each of them counts as a hint. */
export function HelpDialog({ isOpen, onClose, onShowMove, ...stage }: HelpDialogProps) {
  const { model, roundInPlay, attempt } = stage;
  const { round } = roundInPlay;
  const { answer, isSearching, findPath } = usePathToGoal(stage);
  const [asked, setAsked] = useState<SolverQuestion>('reach');
  const hint = () => {
    const next = round.hints[attempt.hints];
    model.apply({ kind: 'readHint' });
    if (next !== undefined) announce(markupToPlainText(next));
  };
  const ask = async (question: SolverQuestion) => {
    setAsked(question);
    const outlook = await findPath((found) => describeReachability(stage, found, question));
    if (outlook && ['open', 'lost', 'never'].includes(outlook.kind)) model.apply({ kind: 'useHelp' });
    return outlook;
  };
  const showMove = async () => {
    const outlook = await ask('move');
    if (outlook?.kind !== 'open') return;
    onShowMove(outlook.path);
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
      <Button isDisabled={attempt.hints === round.hints.length} onClick={hint}>
        {hintLabel(attempt.hints, round.hints.length)}
      </Button>
      <p class="quiet">The next two hints use the solver and may give the answer away.</p>
      <Button isDisabled={isSearching} onClick={() => void ask('reach')}>
        Can I still get there?
      </Button>
      <Button isDisabled={isSearching} onClick={() => void showMove()}>
        Show me one move
      </Button>
      {answer && (
        <div class={styles.answer}>
          <p>{describeReachability(stage, answer, asked)}</p>
          <RewindToSolvableButton {...stage} outlook={answer} onClose={onClose} />
        </div>
      )}
      <RestartRoundButton {...stage} onClose={onClose} />
    </Dialog>
  );
}

/** A round has two hints, unless it comes from the first release. */
function hintLabel(read: number, count: number): string {
  if (read === count) return count === 2 ? 'You’ve read both hints' : 'You’ve read every hint';
  return ['Give me a nudge', 'Explain the approach'][read] ?? 'Give me another hint';
}
