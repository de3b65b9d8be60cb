import { computed, signal } from '@preact/signals';
import type { LabMoment } from '#optional/lab/rules/moment.ts';
import { computePlaybackRate, estimateEventReadingMs } from '#optional/lab/rules/playback-rate.ts';
import type { LabState } from './lab-state.ts';

/** During playback, the parts that aren't animated are redrawn at this interval, and at every event. */
const REDRAW_INTERVAL_MS = 150;
/** Caps the time played in one frame, so that a tab that was asleep doesn't catch up. */
const MAX_FRAME_MS = 50;
/** The search for the next event gives up after this many moves, because the cluster has probably settled. */
const MAX_QUIET_MOVES = 400;
/** The speed multipliers, in the order in which the button cycles through them. The first is the default. */
const SPEEDS = [1, 3, 0.5] as const;

/**
 * Creates the playback actions: play, pause, step, seek, change speed, and go to the next or previous event. An event
 * is a move that's significant enough to be narrated.
 */
export function createLabPlayback(state: LabState) {
  const { progress, isPlaying, viewedIndex, viewHistoryEntry, publishRun } = state;
  const speed = signal<number>(SPEEDS[0]);
  const player = createFramePlayer(state, () => speed.peek());
  const pause = (): void => {
    isPlaying.value = false;
    publishRun();
  };
  const seek = (index: number): void => {
    isPlaying.value = false;
    viewHistoryEntry(index);
  };
  return {
    speed,
    /** The index of the history entry being viewed, or -1 for just before the first entry. */
    cursor: computed(() => viewedIndex.value ?? (progress.value?.run.history().length ?? 0) - 1),
    /** Resumes from the moment being viewed. Any moves that have already been made after it are replayed. */
    play: (): void => {
      const currentProgress = progress.peek();
      player.resume();
      if (currentProgress !== null && (!currentProgress.run.hasEnded() || viewedIndex.peek() !== null)) {
        isPlaying.value = true;
      }
    },
    pause,
    changeSpeed: (): void => {
      speed.value = SPEEDS[(SPEEDS.findIndex((candidate) => candidate === speed.peek()) + 1) % SPEEDS.length] ?? 1;
    },
    /**
     * Goes forward by one move, and pauses. While a what-if answer is being played, it goes no further than the answer.
     */
    step: (): void => {
      const index = viewedIndex.peek();
      if (index !== null) return seek(index + 1);
      const run = progress.peek()?.run;
      const answerTime = getAnswerTime(state);
      if (answerTime === Infinity || run?.isDue(answerTime)) run?.step();
      else run?.advance(answerTime, () => true);
      revealAnswerIfReached(state);
      pause();
    },
    nextEvent: (): void => {
      isPlaying.value = false;
      goToNextEvent(state);
    },
    /** Goes back to the previous event, or to the start of the history if there's none. */
    previousEvent: (): void => {
      const moment = state.getMoment();
      if (moment) {
        seek(moment.run.history().findLastIndex(({ event }, index) => event !== null && index < moment.cursor));
      }
    },
    seek,
    frame: player.frame,
  };
}

/**
 * Goes to the next event in the history or, if there's none, advances the run to a new one. Sets `isQuiet` if it
 * reaches neither an event nor a what-if question's answer.
 */
function goToNextEvent(state: LabState): void {
  const moment = state.getMoment();
  if (moment === null) return;
  const { run, cursor } = moment;
  const historyIndex = run.history().findIndex(({ event }, index) => event !== null && index > cursor);
  if (historyIndex >= 0) return state.viewHistoryEntry(historyIndex);
  const moveLimit = run.moveCount() + MAX_QUIET_MOVES;
  const hasFoundEvent = run.advanceToEvent(getAnswerTime(state), () => run.moveCount() < moveLimit);
  const isAnswered = revealAnswerIfReached(state);
  // An index past the end selects the latest moment.
  state.viewHistoryEntry(Infinity);
  state.isQuiet.value = !hasFoundEvent && !isAnswered;
}

/**
 * Creates the `frame` function, which advances the run on each animation frame and holds it at each event for long
 * enough to read. `frame`'s `isOverBudget` argument says whether the frame has used up its time.
 */
function createFramePlayer(state: LabState, getSpeed: () => number) {
  let msSinceRedraw = 0;
  /** How much longer the last event has to stay on screen, so that it can be read. */
  let holdMs = 0;
  /** The last move that playback has seen. If the learner has made a move since, that needs reading time too. */
  let lastSeenMove: object | undefined;
  const getLastMove = () => {
    const moment = state.getMoment();
    return moment?.run.history()[moment.cursor];
  };
  const frame = (elapsedMs: number, isOverBudget: () => boolean): void => {
    const moment = state.getMoment();
    if (moment === null || !state.isPlaying.peek()) return;
    if (getLastMove() !== lastSeenMove) holdMs = estimateEventReadingMs(getLastMove()?.event);
    const playedMs = Math.min(elapsedMs, MAX_FRAME_MS) * getSpeed();
    holdMs -= playedMs;
    msSinceRedraw += elapsedMs;
    const until = moment.at + playedMs * computePlaybackRate(moment, holdMs > 0);
    const playFrame = state.viewedIndex.peek() === null ? playLive : replayHistory;
    const hasReachedEvent = playFrame(state, moment, { until, isHeld: holdMs > 0, isOverBudget });
    lastSeenMove = getLastMove();
    if (hasReachedEvent) holdMs = estimateEventReadingMs(getLastMove()?.event);
    if (!hasReachedEvent && state.isPlaying.peek() && msSinceRedraw < REDRAW_INTERVAL_MS) return;
    msSinceRedraw = 0;
    state.publishRun();
  };
  /** Skips any remaining reading time, so that playback resumes at once. */
  const resume = (): void => {
    holdMs = 0;
    lastSeenMove = getLastMove();
  };
  return { frame, resume };
}

interface FrameLimits {
  /** The virtual time to play up to. */
  readonly until: number;
  /** Whether playback is waiting for an event to be read. Virtual time may still creep forward, but no move is made. */
  readonly isHeld: boolean;
  readonly isOverBudget: () => boolean;
}

/**
 * Makes new moves, and returns whether it reached an event. If a what-if answer is being played, playback stops at the
 * answer. Otherwise, it stops at the end of the run or at the first violation.
 */
function playLive(state: LabState, { run }: LabMoment, { until, isHeld, isOverBudget }: FrameLimits): boolean {
  const endTime = Math.min(until, getAnswerTime(state));
  if (isHeld && run.isDue(endTime)) return false;
  const isPlayingAnswer = getAnswerTime(state) < Infinity;
  const hadViolation = run.violation() !== null;
  const hasReachedEvent = run.advanceToEvent(endTime, () => !isOverBudget());
  state.time.value = run.now();
  const shouldStop = isPlayingAnswer
    ? revealAnswerIfReached(state)
    : run.hasEnded() || (!hadViolation && run.violation() !== null);
  if (shouldStop) state.isPlaying.value = false;
  return hasReachedEvent;
}

/** Plays the next move in the history once it's due. Returns whether it reached an event. */
function replayHistory(state: LabState, { run, cursor }: LabMoment, { until, isHeld }: FrameLimits): boolean {
  const nextEntry = run.history()[cursor + 1];
  if (nextEntry && nextEntry.at > until) state.time.value = until;
  if (nextEntry === undefined || nextEntry.at > until || isHeld) return false;
  state.viewHistoryEntry(cursor + 1);
  // If the run has a violation, stop at the end of the history, because the run was meant to show that violation.
  if (state.viewedIndex.peek() === null && run.violation() !== null) state.isPlaying.value = false;
  return nextEntry.event !== null;
}

/** Returns the virtual time at which the answer being played is complete, or `Infinity` if none is being played. */
function getAnswerTime({ activeWhatIf }: LabState): number {
  const question = activeWhatIf.peek();
  return question === null || question.guess === null || question.isAnswered ? Infinity : question.whatIf.until;
}

/**
 * Marks the what-if question as answered once the run has reached the answer's time and made every move that's due
 * then. Returns whether this call did so.
 */
function revealAnswerIfReached(state: LabState): boolean {
  const question = state.activeWhatIf.peek();
  const run = state.progress.peek()?.run;
  if (!question || !run || run.now() < getAnswerTime(state) || run.isDue(run.now())) return false;
  state.activeWhatIf.value = { ...question, isAnswered: true };
  return true;
}
