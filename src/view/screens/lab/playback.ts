import { computed, signal } from '@preact/signals';
import type { LabMoment } from '#simulation/lab/moment.ts';
import { computePlaybackRate, estimateEventReadingMs } from '#simulation/lab/playback-rate.ts';
import type { LabState } from './lab-state.ts';

/** What stands still is drawn this often while the run plays, and at every event. */
const DRAW_EVERY_MS = 150;
/** A tab that slept does not catch up. */
const LONGEST_FRAME_MS = 50;
/** If so many moves in a row change nothing, the cluster has settled. */
const QUIET_MOVES = 400;
const SPEEDS = [1, 3, 0.5] as const;

/** The controls of the player: play, pause, step, seek, speed, and from one event to the next. */
export function createLabPlayback(state: LabState) {
  const { progress, isPlaying, looked, lookAt, show } = state;
  const speed = signal<number>(SPEEDS[0]);
  const player = framePlayer(state, () => speed.peek());
  const pause = (): void => {
    isPlaying.value = false;
    show();
  };
  const seek = (index: number): void => {
    isPlaying.value = false;
    lookAt(index);
  };
  return {
    speed,
    /** The position among the kept happenings that is looked at. -1 is before the first. */
    cursor: computed(() => looked.value ?? (progress.value?.run.history().length ?? 0) - 1),
    /** Goes on from the moment that is looked at. What has happened already is shown again. */
    play: (): void => {
      const shown = progress.peek();
      player.goOn();
      if (shown !== null && (!shown.run.hasEnded() || looked.peek() !== null)) isPlaying.value = true;
    },
    pause,
    changeSpeed: (): void => {
      speed.value = SPEEDS[(SPEEDS.findIndex((each) => each === speed.peek()) + 1) % SPEEDS.length] ?? 1;
    },
    step: (): void => {
      const index = looked.peek();
      if (index !== null) return seek(index + 1);
      const run = progress.peek()?.run;
      const end = endOfQuestion(state);
      if (end === Infinity || run?.isDue(end)) run?.step();
      else run?.advance(end, () => true);
      noteAnswer(state);
      pause();
    },
    nextEvent: (): void => {
      isPlaying.value = false;
      nextEvent(state);
    },
    previousEvent: (): void => {
      const moment = state.moment();
      if (moment)
        seek(moment.run.history().findLastIndex(({ event }, index) => event !== null && index < moment.cursor));
    },
    seek,
    frame: player.frame,
  };
}

function nextEvent(state: LabState): void {
  const moment = state.moment();
  if (moment === null) return;
  const { run, cursor } = moment;
  const known = run.history().findIndex(({ event }, index) => event !== null && index > cursor);
  if (known >= 0) return state.lookAt(known);
  const limit = run.moveCount() + QUIET_MOVES;
  const isFound = run.advanceToEvent(endOfQuestion(state), () => run.moveCount() < limit);
  const isAnswered = noteAnswer(state);
  state.lookAt(Infinity);
  state.isQuiet.value = !isFound && !isAnswered;
}

/** Makes the function that lets time pass. Its `isLate` says whether this frame has used up its share. */
function framePlayer(state: LabState, speed: () => number) {
  let sinceDrawnMs = 0;
  /** How much longer the last event has to stay. */
  let holdMs = 0;
  /** The last move that the player has seen. If the reader has made one since, that one has to be read too. */
  let seen: object | undefined;
  const lastMove = () => {
    const moment = state.moment();
    return moment?.run.history()[moment.cursor];
  };
  const frame = (elapsedMs: number, isLate: () => boolean): void => {
    const moment = state.moment();
    if (moment === null || !state.isPlaying.peek()) return;
    if (lastMove() !== seen) holdMs = estimateEventReadingMs(lastMove()?.event);
    const playedMs = Math.min(elapsedMs, LONGEST_FRAME_MS) * speed();
    holdMs -= playedMs;
    sinceDrawnMs += elapsedMs;
    const until = moment.at + playedMs * computePlaybackRate(moment, holdMs > 0);
    const play = state.looked.peek() === null ? playOn : replay;
    const isEvent = play(state, moment, { until, isHeld: holdMs > 0, isOverBudget: isLate });
    seen = lastMove();
    if (isEvent) holdMs = estimateEventReadingMs(lastMove()?.event);
    if (!isEvent && state.isPlaying.peek() && sinceDrawnMs < DRAW_EVERY_MS) return;
    sinceDrawnMs = 0;
    state.show();
  };
  const goOn = (): void => {
    holdMs = 0;
    seen = lastMove();
  };
  return { frame, goOn };
}

interface Stretch {
  readonly until: number;
  /** While an event is being read, messages may creep on, but no move is made. */
  readonly isHeld: boolean;
  readonly isOverBudget: () => boolean;
}

/** Plays the run itself, or the answer to the open question. Returns whether it has come to an event. */
function playOn(state: LabState, { run }: LabMoment, { until, isHeld, isOverBudget }: Stretch): boolean {
  const end = Math.min(until, endOfQuestion(state));
  if (isHeld && run.isDue(end)) return false;
  const isAsked = endOfQuestion(state) < Infinity;
  const hadBroken = run.violation() !== null;
  const isEvent = run.advanceToEvent(end, () => !isOverBudget());
  state.time.value = run.now();
  const isOver = isAsked ? noteAnswer(state) : run.hasEnded() || (!hadBroken && run.violation() !== null);
  if (isOver) state.isPlaying.value = false;
  return isEvent;
}

function replay(state: LabState, { run, cursor }: LabMoment, { until, isHeld }: Stretch): boolean {
  const next = run.history()[cursor + 1];
  if (next && next.at > until) state.time.value = until;
  if (next === undefined || next.at > until || isHeld) return false;
  state.lookAt(cursor + 1);
  // A run that broke a rule with its last move has come to its point.
  if (state.looked.peek() === null && run.violation() !== null) state.isPlaying.value = false;
  return next.event !== null;
}

/** When the answer that is being played is complete. */
function endOfQuestion({ asked }: LabState): number {
  const question = asked.peek();
  return question === null || question.guess === null || question.isAnswered ? Infinity : question.whatIf.until;
}

/** Shows the answer if the run has come far enough, and returns whether it has. */
function noteAnswer(state: LabState): boolean {
  const question = state.asked.peek();
  const run = state.progress.peek()?.run;
  if (!question || !run || run.now() < endOfQuestion(state) || run.isDue(run.now())) return false;
  state.asked.value = { ...question, isAnswered: true };
  return true;
}
