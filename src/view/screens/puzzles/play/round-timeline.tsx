import type { ComponentChildren, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Guide } from '#content/puzzles/puzzle-guide.ts';
import pageStyles from '#view/features/page/board-page.module.css';
import { buildTimelineBoardConfig, type TimelineBoardConfig } from '#view/figures/timeline/board-config.ts';
import { getWorldBudget, listBudgetedFaults } from '#view/figures/timeline/budgets.ts';
import type { TimelineOptions } from '#view/figures/timeline/deciding-facts.ts';
import {
  buildTimeline,
  filterWaitingMessages,
  addReceiversToLabels,
  type TimelineData,
} from '#view/figures/timeline/events.ts';
import { TimelineBoard } from '#view/figures/timeline/timeline-board.tsx';
import { isAtRoundStart, playOutMistake, getSolutionPath } from '#simulation/puzzles/attempt.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { groupMovesIntoTaps } from '#simulation/puzzles/guide/taps.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import { Button } from '#view/ui/controls/button.tsx';
import styles from './play-stage.module.css';
import type { PuzzleStageProps } from '../stage-props.ts';
import { getRoundTimelineOptions } from '../timeline-options.ts';
import { buildRoundOffer, type RoundBoard } from './use-round-board.ts';

export interface RoundBoardProps extends PuzzleStageProps {
  readonly board: RoundBoard;
  /** Describes what has just happened. */
  readonly caption: ComponentChildren;
  /** Whether the board is only a preview of the opening position, with no moves on offer. */
  readonly isPreview?: boolean;
  /**
   * Whether the board shows how the last tap's mistake plays out, instead of the position that the player would
   * continue from.
   */
  readonly showsMistake?: boolean;
}

/** The board for a round that runs a protocol, drawn as a timeline. */
export function RoundTimeline(props: RoundBoardProps): VNode {
  const { model, roundInPlay, attempt, board, caption, isPreview = false, showsMistake = false } = props;
  const { game, round } = roundInPlay;
  const { guide, deliverRest } = board;
  const ownReplay = attempt.play.replay;
  const config = useMemo(
    () => buildBoardConfig(roundInPlay, guide, getRoundTimelineOptions(model.puzzle, round)),
    [game, guide],
  );
  const { timeline, state } = useMemo(() => {
    const displayedReplay = showsMistake ? playOutMistake(roundInPlay, attempt) : ownReplay;
    const displayedState =
      displayedReplay === ownReplay
        ? board.state
        : buildRoundOffer(roundInPlay, guide, lastState(displayedReplay)).state;
    const fullTimeline = withDivider(
      buildTimeline(game, displayedReplay, config.timelineOptions),
      ownReplay.moves.length,
    );
    const events = fullTimeline.events.map((event) => filterWaitingMessages(event, displayedState));
    return { timeline: addReceiversToLabels({ ...fullTimeline, events }), state: displayedState };
  }, [board.state, showsMistake]);
  const lastTap = isAtRoundStart(roundInPlay, attempt) ? undefined : attempt.taps.at(-1);
  return (
    <div class={pageStyles.board} data-diagram="board" data-table="timeline">
      <TimelineBoard
        key={`${guide === undefined}`}
        {...board}
        {...{ timeline, config, caption }}
        preview={showsMistake ? state : undefined}
        before={lastTap && game.board(ownReplay.states[lastTap.from])}
        budget={getWorldBudget(lastState(ownReplay))}
        isOver={isPreview}
      >
        {deliverRest && !isPreview && (
          <div class={styles.rest}>
            <Button onClick={() => board.onMove(deliverRest)}>{deliverRest.sentence}</Button>
          </div>
        )}
      </TimelineBoard>
    </div>
  );
}

/**
 * Builds the board's config. The space to reserve is measured from the position before each tap in the example attempt
 * and in a solution, leaving out the opening.
 */
function buildBoardConfig(
  roundInPlay: RoundInPlay,
  guide: Guide | undefined,
  timelineOptions: TimelineOptions,
): TimelineBoardConfig {
  const { game, round, start } = roundInPlay;
  const sampleStates = [resolveNearMissPath(game, round), round.guideProof?.path ?? getSolutionPath(round)].flatMap(
    (path) => {
      const { replay } = replayAll(game.system, path);
      return groupMovesIntoTaps(roundInPlay, replay).flatMap(({ from }) =>
        from < start.length ? [] : [replay.states[from]],
      );
    },
  );
  const faults = listBudgetedFaults(game);
  return buildTimelineBoardConfig(
    {
      timelineOptions,
      showsDisk: faults.includes('crash'),
      actions: guide?.actions?.map(({ label }) => label) ?? [],
      faults: faults.filter((fault) => guide?.faults?.includes(fault) ?? true),
    },
    sampleStates.map((state) => ({ ...buildRoundOffer(roundInPlay, guide, state), budget: getWorldBudget(state) })),
  );
}

/** Inserts a divider between the player's own moves and those that play out their mistake, if there are any. */
function withDivider(timeline: TimelineData, ownMoveCount: number): TimelineData {
  if (timeline.moves.length === ownMoveCount) return timeline;
  const dividerIndex = timeline.events.findLastIndex(({ move }) => move <= ownMoveCount) + 1;
  const divider = { kind: 'note', move: ownMoveCount, label: 'how this would play out', isDivider: true } as const;
  return { ...timeline, events: timeline.events.toSpliced(dividerIndex, 0, divider) };
}
