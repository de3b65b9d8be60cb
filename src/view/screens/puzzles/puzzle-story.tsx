import { useId, useState } from 'preact/hooks';
import { buildPuzzleLabLink } from '#view/figures/player/lab-link.ts';
import { replayToScript } from '#view/figures/play/game-to-run.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import type { PuzzleModel } from './puzzle-model.ts';
import { SIMULATOR_CAVEAT } from './puzzle-messages.ts';
import styles from './puzzle-screen.module.css';
import { listMainRounds, resolveReplacementRound } from './round-to-open.ts';
import page from '#view/features/page/board-page.module.css';

interface StoryProps {
  readonly model: PuzzleModel;
  readonly bounds: readonly string[];
}

/** The story and the rules, which open with a tap, and the way to the other rounds. */
export function PuzzleStory({ model, bounds }: StoryProps) {
  const { round, roundInPlay, attempt, isShared, isRepairing } = model.state.value;
  // Whoever follows a link to a position has not read what the round is about.
  const [isOpen, setOpen] = useState(isShared);
  const { rounds, story, repair } = model.puzzle;
  const rules = round.rules ?? round.change;
  const paragraphs = isRepairing && repair ? [repair.problem] : [...story, ...(rules === undefined ? [] : [rules])];
  const placeId = useId();
  const main = listMainRounds(rounds);
  const count = main.length + (repair ? 1 : 0);
  const listed = resolveReplacementRound(rounds, round);
  const placeOfRound = listed.isExtra ? 'Extra round' : `Round ${main.indexOf(listed) + 1} of ${count}`;
  const place = isRepairing ? `Round ${count} of ${count}` : placeOfRound;
  const close = () => setOpen(false);
  return (
    <>
      <span class={styles.place}>
        <button type="button" class={page.opener} aria-describedby={placeId} onClick={() => setOpen(true)}>
          Story
        </button>
        <small id={placeId}>{place}</small>
      </span>
      <Dialog title={model.puzzle.title} isOpen={isOpen} onClose={close}>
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
        <div class={page.actions} role="group" aria-label="Rounds">
          {rounds
            .filter((each) => resolveReplacementRound(rounds, each) === each)
            .map((each) => (
              <Button
                key={each.id}
                isPressed={!isRepairing && each === listed}
                onClick={() => {
                  void model.openRound(each);
                  close();
                }}
              >
                {each.isExtra ? 'Extra round' : `Round ${main.indexOf(each) + 1}`}
                {model.isSolved(each) && <span class="quiet">solved</span>}
              </Button>
            ))}
          {repair && (
            <Button isPressed={isRepairing} onClick={() => (model.openRepair(), close())}>
              Fix
              {model.isRepaired() && <span class="quiet">solved</span>}
            </Button>
          )}
        </div>
        {!isRepairing && <p class="quiet">Round limits: {bounds.join(', ')}.</p>}
        <p class="quiet">{SIMULATOR_CAVEAT}</p>
        {!isRepairing && roundInPlay?.game.picture.kind === 'worlds' && attempt && (
          <Button
            variant="quiet"
            href={buildPuzzleLabLink(round.system, replayToScript(roundInPlay.game, attempt.play.replay))}
          >
            Open this position in the lab
          </Button>
        )}
      </Dialog>
    </>
  );
}
