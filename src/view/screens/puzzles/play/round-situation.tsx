import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { formatList } from '#base/format-list.ts';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { Prose } from '#view/figures/prose.tsx';
import { isAtRoundStart } from '#simulation/puzzles/attempt.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import playStyles from './play-stage.module.css';
import type { PuzzleModel } from '../puzzle-model.ts';
import styles from '../puzzle-screen.module.css';
import { listMainRounds } from '#study/progress/course/round-to-open.ts';
import { MAY_BE_IMPOSSIBLE_MESSAGE } from './round-messages.ts';
import type { PuzzleStageProps } from '../stage-props.ts';

interface RoundSituationProps extends Pick<PuzzleStageProps, 'model'> {
  /** Leaves out the story in a later round, even for a player who hasn't played the earlier ones. */
  readonly isBrief?: boolean;
}

/** The background that a player needs before the goal makes sense. */
export function RoundSituation({ model, isBrief = false }: RoundSituationProps): VNode {
  const { round, arrival: visitStart } = model.state.value;
  const solvedNote = describeEarlierSolve(model);
  return (
    <div class={classNames(styles.told, playStyles.situation)} role="note" aria-label="Situation" data-situation>
      {solvedNote && <p class={playStyles.skipped}>{solvedNote}</p>}
      {!solvedNote && !isBrief && visitStart?.round === round && visitStart.hasSkippedLessonRounds && (
        <p class={playStyles.skipped}>{describeSkippedRounds(model.puzzle, round)}</p>
      )}
      {getSituationTexts(model, isBrief).map((text) => (
        <Prose key={text} as="p" text={text} />
      ))}
    </div>
  );
}

/**
 * When a round opens, reads out the situation, the goal (unless it has the focus) and the reminder that the round may
 * be impossible.
 */
export function useOpeningAnnouncement({ model, roundInPlay, attempt }: PuzzleStageProps): void {
  useEffect(() => {
    if (!isAtRoundStart(roundInPlay, attempt)) return;
    const goal = document.activeElement?.closest('[data-goal]') ? [] : [`Goal: ${roundInPlay.round.ask}`];
    announce(
      [describeEarlierSolve(model), ...getSituationTexts(model), ...goal, MAY_BE_IMPOSSIBLE_MESSAGE]
        .flatMap((text) => (text ? markupToPlainText(text) : []))
        .join(' '),
    );
  }, []);
}

/** Whether this visit began in a later round, whose own text assumes that the player knows the story. */
export function needsWholeStory({ state }: PuzzleModel): boolean {
  const { round, arrival } = state.value;
  return round.change !== undefined && arrival?.round === round;
}

/**
 * Returns the situation's paragraphs. The first round, which has no `change`, uses the puzzle's `intro`, or else the
 * story and the round's `rules`. A later round only says what has changed. But a player who starts at a later round
 * hasn't read the earlier ones, so they get the story and the `rules`, or `change` if the round has none.
 */
function getSituationTexts(model: PuzzleModel, isBrief = false): readonly string[] {
  const { intro, story } = model.puzzle;
  const { change, rules } = model.state.value.round;
  if (change !== undefined) return needsWholeStory(model) && !isBrief ? [...story, rules ?? change] : [change];
  return intro === undefined ? [...story, ...(rules === undefined ? [] : [rules])] : [intro];
}

/** Returns `undefined` unless the player is replaying a round that they've solved. */
function describeEarlierSolve({ state, isSolved, listOpenRounds }: PuzzleModel): string | undefined {
  if (!isSolved(state.value.round)) return undefined;
  const isPuzzleSolved = listOpenRounds(state.value.round.id).length === 0;
  return `You’ve already solved this ${isPuzzleSolved ? 'puzzle' : 'round'}.`;
}

function describeSkippedRounds({ rounds }: ProvenPuzzle, round: ProvenRound): string {
  const mainRounds = listMainRounds(rounds);
  const coveredRoundNumbers = mainRounds
    .slice(0, mainRounds.indexOf(round))
    .flatMap(({ isInLesson }, index) => (isInLesson ? `${index + 1}` : []));
  return `The section already covered ${coveredRoundNumbers.length > 1 ? 'rounds' : 'round'} ${formatList(coveredRoundNumbers)}.`;
}
