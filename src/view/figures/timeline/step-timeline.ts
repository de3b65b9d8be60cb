/** Builds the config and the timeline for the timeline board in a lesson step. */
import { isDeepEqual } from '#base/deep-equal.ts';
import { getSolutionMoveIndexes } from '#content/actions/move.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { replayStepMoves, buildStepBoard, type StepPlay } from '#view/figures/game-replay/step-play.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { CLOCK_FACT, ROLE_FACT, type HiddenFacts } from '#view/figures/board-model/node-tags.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { isMissedMessage, applyEnding } from './ending.ts';
import { listHandleFaults } from './faults.ts';
import {
  buildTimeline,
  filterWaitingMessages,
  addReceiversToLabels,
  type TimelineData,
  type TimelineEvent,
} from './events.ts';
import { buildTimelineBoardConfig, type TimelineBoardConfig } from './board-config.ts';

/** A node lists its most important facts first, so only this many are checked for changes. */
const MAIN_FACT_COUNT = 2;

export interface TimelineStepPlay extends StepPlay {
  readonly config: TimelineBoardConfig;
}

/** Builds the board's config, using the positions along the step's solution to decide what to show and reserve. */
export function buildStepBoardConfig(play: StepPlay): TimelineBoardConfig {
  const { game, ask, start } = play;
  const solution = getSolutionMoveIndexes(ask);
  const states = replayStepMoves(play, solution).states.slice(start.length);
  const handles = states.flatMap((state) =>
    game.system.moves(state).flatMap((move) => game.listMoveHandles(state, move)),
  );
  return buildTimelineBoardConfig(
    {
      timelineOptions: { ...ask.timeline, hides: getHiddenFacts(game, ask, states) },
      showsDisk: handles.some((handle) => handle.on === 'node' && handle.kind === 'restart'),
      actions: [],
      faults: listHandleFaults(handles),
    },
    solution.map((_, moveCount) => buildStepBoard(play, solution.slice(0, moveCount))),
  );
}

/**
 * Builds the timeline after the learner's moves. Only messages on the board (`state`) and `missed` messages are drawn
 * as in flight.
 */
export function buildStepTimeline(play: TimelineStepPlay, learnerMoves: MovePath, state: BoardState): TimelineData {
  const { game, start: openingMoves, config, isGoal } = play;
  const { timelineOptions } = config;
  const replay = replayStepMoves(play, learnerMoves);
  const fullTimeline = buildTimeline(game, replay, timelineOptions);
  // The opening moves drop messages to clear the board. Those losses aren't part of the lesson, so hide them.
  const events = fullTimeline.events.filter(
    (event) => event.kind !== 'loss' || event.move > openingMoves.length || isMissedMessage(event, timelineOptions),
  );
  if (!isGoal(replay.states.at(-1))) {
    const visibleEvents = events.map((event) =>
      isMissedMessage(event, timelineOptions) ? event : filterWaitingMessages(event, state),
    );
    const fullBoard = game.board(replay.states.at(-1));
    return {
      ...fullTimeline,
      events: addReceiversToLabels({ ...fullTimeline, events: visibleEvents }).events.map((event) =>
        addUnavailableReason(event, state, fullBoard),
      ),
    };
  }
  // The goal is reached, so highlight the last move's facts and keep only the `missed` messages in flight.
  const highlightedEvents = events.map((event): TimelineEvent =>
    event.kind === 'fact' && event.move === fullTimeline.moves.length ? { ...event, tone: 'strong' } : event,
  );
  return applyEnding(
    { ...fullTimeline, events: highlightedEvents },
    { state: { ...state, messages: [] }, marks: { phrases: [], meaning: 'safe' } },
    timelineOptions,
  );
}

/** If an in-flight message has no button, adds the reason to its label. */
function addUnavailableReason(event: TimelineEvent, visibleBoard: BoardState, fullBoard: BoardState): TimelineEvent {
  if (event.kind !== 'sending' || event.waiting.length === 0) return event;
  const findMessagesOn = ({ messages }: BoardState) =>
    messages.filter(({ key }) => event.waiting.some((message) => message.key === key));
  if (findMessagesOn(visibleBoard).length > 0) return event;
  const reason = findMessagesOn(fullBoard).every(({ isIdle }) => isIdle) ? 'no longer matters' : 'held back';
  return { ...event, label: `${event.label} (${reason})` };
}

/**
 * Uses the step's `shows` or `hides` if it has one. Otherwise, only the facts that the solution changes are shown, or
 * only the roles if it changes none.
 */
function getHiddenFacts(game: Game, { shows, hides }: StepActionOf<'move'>, states: readonly unknown[]): HiddenFacts {
  if (shows) return { allBut: shows };
  if (hides) return hides;
  const initialNodes = game.board(states[0]).nodes;
  const changedNames = game
    .board(states.at(-1))
    .nodes.flatMap((node, nodeIndex) => listChangedFactNames(initialNodes[nodeIndex] ?? node, node));
  return { allBut: changedNames.length > 0 ? changedNames : [ROLE_FACT] };
}

function listChangedFactNames(before: BoardNode, after: BoardNode): readonly string[] {
  const { facts = [], row } = after.summary;
  const changedMainFacts = facts
    .slice(0, MAIN_FACT_COUNT)
    .filter(
      ({ name, value }) =>
        !before.summary.facts?.some((previous) => previous.name === name && previous.value === value),
    );
  return [
    ...(before.clock === after.clock ? [] : [CLOCK_FACT]),
    ...changedMainFacts.map(({ name, heading = name }) => heading),
    ...(row && !isDeepEqual(row.cells, before.summary.row?.cells ?? []) ? [row.name] : []),
  ];
}
