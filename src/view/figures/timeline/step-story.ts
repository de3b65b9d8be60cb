/** Works out what the board of a lesson shows. */
import { getSolutionMoveIndexes } from '#content/actions/move.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { replayStepMoves, buildStepBoard, type StepPlay } from '#view/figures/play/step-play.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { CLOCK_FACT, ROLE_FACT, type HiddenFacts } from '#view/figures/board/node-tags.ts';
import type { MovePath } from '#simulation/puzzles/play.ts';
import { isMissedMessage, applyStoryEnding } from './ending.ts';
import { listHandleFaults } from './faults.ts';
import { buildStory, filterWaitingMessages, addReceiversToLabels, type Story, type StoryEvent } from './story.ts';
import { buildTimelineBoardConfig, type TimelineBoardConfig } from './board-config.ts';

/** A node lists its most important facts first. */
const MAIN_FACTS = 2;

export interface TimelineStepPlay extends StepPlay {
  readonly setting: TimelineBoardConfig;
}

export function buildStepBoardConfig(play: StepPlay): TimelineBoardConfig {
  const { game, ask, start } = play;
  const solution = getSolutionMoveIndexes(ask);
  const states = replayStepMoves(play, solution).states.slice(start.length);
  const handles = states.flatMap((state) => game.system.moves(state).flatMap((move) => game.handles(state, move)));
  return buildTimelineBoardConfig(
    {
      telling: { ...ask.timeline, hides: hiddenIn(game, ask, states) },
      showsDisk: handles.some((handle) => handle.on === 'node' && handle.kind === 'restart'),
      actions: [],
      faults: listHandleFaults(handles),
    },
    solution.map((_, made) => buildStepBoard(play, solution.slice(0, made))),
  );
}

/** The story after the reader has `made` these moves. Only the messages that are on the board `state` wait in it. */
export function buildStepStory(play: TimelineStepPlay, made: MovePath, state: BoardState): Story {
  const { game, start, setting, isGoal } = play;
  const { telling } = setting;
  const replay = replayStepMoves(play, made);
  const whole = buildStory(game, replay, telling);
  // An opening loses messages to clear the board, which is no part of what the step tells.
  const events = whole.events.filter(
    (event) => event.kind !== 'loss' || event.move > start.length || isMissedMessage(event, telling),
  );
  if (!isGoal(replay.states.at(-1))) {
    const shown = events.map((event) =>
      isMissedMessage(event, telling) ? event : filterWaitingMessages(event, state),
    );
    const all = game.board(replay.states.at(-1));
    return {
      ...whole,
      events: addReceiversToLabels({ ...whole, events: shown }).events.map((event) => withReason(event, state, all)),
    };
  }
  const stressed = events.map((event): StoryEvent =>
    event.kind === 'fact' && event.move === whole.moves.length ? { ...event, tone: 'strong' } : event,
  );
  return applyStoryEnding(
    { ...whole, events: stressed },
    { state: { ...state, messages: [] }, marks: { pieces: [], meaning: 'safe' } },
    telling,
  );
}

/** A message that is drawn as waiting says why it has no button. */
function withReason(event: StoryEvent, offered: BoardState, all: BoardState): StoryEvent {
  if (event.kind !== 'sending' || event.waiting.length === 0) return event;
  const ownOn = ({ messages }: BoardState) =>
    messages.filter(({ key }) => event.waiting.some((own) => own.key === key));
  if (ownOn(offered).length > 0) return event;
  const reason = ownOn(all).every(({ isIdle }) => isIdle) ? 'no longer matters' : 'held back';
  return { ...event, label: `${event.label} (${reason})` };
}

function hiddenIn(game: Game, { shows, hides }: StepActionOf<'move'>, states: readonly unknown[]): HiddenFacts {
  if (shows) return { allBut: shows };
  if (hides) return hides;
  const first = game.board(states[0]).nodes;
  const changed = game.board(states.at(-1)).nodes.flatMap((node, self) => changedFacts(first[self] ?? node, node));
  return { allBut: changed.length > 0 ? changed : [ROLE_FACT] };
}

function changedFacts(before: BoardNode, after: BoardNode): readonly string[] {
  const { facts = [], row } = after.summary;
  const changed = facts
    .slice(0, MAIN_FACTS)
    .filter(({ name, value }) => !before.summary.facts?.some((old) => old.name === name && old.value === value));
  return [
    ...(before.clock === after.clock ? [] : [CLOCK_FACT]),
    ...changed.map(({ name, heading = name }) => heading),
    ...(row && JSON.stringify(row.cells) !== JSON.stringify(before.summary.row?.cells ?? []) ? [row.name] : []),
  ];
}
