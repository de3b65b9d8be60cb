/** Works out what the board of a lesson shows. */
import { movesOfSolution } from '#content/actions/move.ts';
import type { AskOf } from '#content/step.ts';
import { replayOf, type StepPlay } from '#figures/play/step-play.ts';
import type { Game } from '#puzzles/game.ts';
import type { BoardNode, BoardState } from '#simulator/board.ts';
import { CLOCK, ROLE, type Hidden } from '#figures/stage/tags.ts';
import type { MovePath } from '#puzzles/play.ts';
import type { Telling } from './deciding-facts.ts';
import { isMissed, withEnding } from './ending.ts';
import { faultsAmong } from './faults.ts';
import { storyOf, withReceivers, type Story, type StoryEvent } from './story.ts';
import type { BoardSetting } from './timeline-board.tsx';

/** A node lists its most important facts first. */
const MAIN_FACTS = 2;

export interface StepOnTimeline extends StepPlay {
  readonly setting: BoardSetting;
}

export function settingOfStep(play: StepPlay): BoardSetting {
  const { game, ask, start } = play;
  const states = replayOf(play, movesOfSolution(ask)).states.slice(start.length);
  const handles = states.flatMap((state) => game.system.moves(state).flatMap((move) => game.handles(state, move)));
  return {
    hides: hiddenIn(game, ask, states),
    showsDisk: handles.some((handle) => handle.on === 'node' && handle.kind === 'restart'),
    faults: faultsAmong(handles),
  };
}

/** The story after the reader has `made` these moves. Only the messages that are on the board `state` wait in it. */
export function stepStory(play: StepOnTimeline, made: MovePath, state: BoardState): Story {
  const { game, ask, start, setting, isGoal } = play;
  const telling: Telling = { ...ask.timeline, hides: setting.hides };
  const replay = replayOf(play, made);
  const whole = storyOf(game, replay, telling);
  // An opening loses messages to clear the board, which is no part of what the step tells.
  const events = whole.events.filter(
    (event) => event.kind !== 'loss' || event.move > start.length || isMissed(event, telling),
  );
  if (!isGoal(replay.states.at(-1))) {
    const shown = events.map((event) => (isMissed(event, telling) ? event : onBoard(event, state)));
    const all = game.board(replay.states.at(-1));
    return {
      ...whole,
      events: withReceivers({ ...whole, events: shown }).events.map((event) => withReason(event, state, all)),
    };
  }
  const stressed = events.map((event): StoryEvent =>
    event.kind === 'fact' && event.move === whole.moves.length ? { ...event, tone: 'strong' } : event,
  );
  return withEnding(
    { ...whole, events: stressed },
    { state: { ...state, messages: [] }, marks: { pieces: [], meaning: 'safe' } },
    telling,
  );
}

function onBoard(event: StoryEvent, { messages }: BoardState): StoryEvent {
  if (event.kind !== 'sending') return event;
  return { ...event, waiting: event.waiting.filter(({ key }) => messages.some((shown) => shown.key === key)) };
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

function hiddenIn(game: Game, { shows, hides }: AskOf<'move'>, states: readonly unknown[]): Hidden {
  if (shows) return { allBut: shows };
  if (hides) return hides;
  const first = game.board(states[0]).nodes;
  const changed = game.board(states.at(-1)).nodes.flatMap((node, self) => changedFacts(first[self] ?? node, node));
  return { allBut: changed.length > 0 ? changed : [ROLE] };
}

function changedFacts(before: BoardNode, after: BoardNode): readonly string[] {
  const { facts = [], row } = after.summary;
  const changed = facts
    .slice(0, MAIN_FACTS)
    .filter(({ name, value }) => !before.summary.facts?.some((old) => old.name === name && old.value === value));
  return [
    ...(before.clock === after.clock ? [] : [CLOCK]),
    ...changed.map(({ name, heading = name }) => heading),
    ...(row && JSON.stringify(row.cells) !== JSON.stringify(before.summary.row?.cells ?? []) ? [row.name] : []),
  ];
}
