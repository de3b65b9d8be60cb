/** Everything that the lab's screen can read and do. The actions all share one `LabState`. */
import { batch, computed } from '@preact/signals';
import type { WhatIf } from '#content/simulations/what-if.ts';
import type { ActiveFault } from '#optional/lab/rules/active-faults.ts';
import { getBaseLabSettings } from '#optional/lab/rules/comparison/lab-changes.ts';
import type { RunComparison } from '#optional/lab/rules/comparison/compare.ts';
import type { ComparisonSide } from '#optional/lab/rules/comparison/divergence.ts';
import type { TimelineMark } from '#optional/lab/rules/comparison/timeline.ts';
import { createLabRun, emptyRunPath } from '#optional/lab/rules/lab-run.ts';
import {
  getDefaultLabSettings,
  initialLabSettings,
  type LabSettings,
  type RunPath,
} from '#optional/lab/rules/lab-settings.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { advanceRunTo } from '#optional/lab/rules/start-run.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { createHarmSearch } from './harm-search.ts';
import { createLabState, type LabState } from './lab-state.ts';
import { createLabPlayback } from './playback.ts';
import { getSettingsForMoment, getSettingsForResuming, getSettingsForSaving, getSettingsForUrl } from './run-links.ts';
import { createRunUndo } from './run-undo.ts';

export type LabModel = ReturnType<typeof createLabModel>;

/** A manual move or a repair: the moves to make, and the network faults to end. */
type LearnerAction = Pick<ActiveFault, 'moves' | 'networkFaults'>;

/** The introduction opens at this virtual time, when Raft has a leader and some log entries to look at. */
const introSettings: LabSettings = { ...initialLabSettings, time: 900 };

/** `entries` are the catalogue's protocols. If there are no initial settings, the lab opens with its introduction. */
export function createLabModel(entries: readonly CatalogEntry[], initialSettings?: LabSettings) {
  const state = createLabState(entries, initialSettings ?? introSettings);
  state.isIntro.value = initialSettings === undefined;
  const { settings, error, progress, isPlaying, activeWhatIf, time, isQuiet, ownRunSettings, getMoment } = state;
  const { canUndoDiscard, makeUndoable, undoDiscard } = createRunUndo(state);
  const startRun = makeUndoable(state.startRun);
  return {
    entries,
    settings,
    error,
    progress,
    isPlaying,
    activeWhatIf,
    time,
    isQuiet,
    ownRunSettings,
    slowLinkSettings: state.slowLinkSettings,
    isIntro: state.isIntro,
    comparison: state.comparison,
    isComparisonLinked: state.isComparisonLinked,
    /** The fragment for the address bar. The introduction has none. */
    urlFragment: computed(() => (state.isIntro.value ? undefined : serialiseLabSettings(getSettingsForUrl(state)))),
    canUndoDiscard,
    undoDiscard,
    getMoment,
    ...createLabPlayback(state),
    ...createHarmSearch({ ...state, startRun }),
    /** Starts a new run with the given settings. */
    startRun,
    /** Like `startRun`, for settings that anyone could have written. */
    openLink: makeUndoable((linkedSettings: LabSettings) => openLink(state, linkedSettings)),
    chooseProtocol: makeUndoable((protocol: string) => chooseProtocol(state, protocol)),
    getPathToMoment: () => getPathToMoment(state),
    getSettingsForMoment: () => getSettingsForMoment(state, state.viewedIndex.peek()),
    getSettingsForResuming: () => getSettingsForResuming(state),
    getSettingsForSaving: () => getSettingsForSaving(state),
    applyAction: makeUndoable((action: LearnerAction) => applyAction(state, action)),
    ask: (whatIf: WhatIf) => ask(state, whatIf),
    watchComparedRun: (comparison: RunComparison, side: ComparisonSide, mark: TimelineMark) =>
      watchComparedRun(state, comparison, side, mark),
    closeComparison: () => closeComparison(state),
    submitGuess: (option: string, hasMotion: boolean) => submitGuess(state, option, hasMotion),
  };
}

/** How long a link may block the page without the learner's consent. */
const MAX_LINK_REPLAY_MS = 2000;

function openLink(state: LabState, settings: LabSettings): void {
  const deadlineMs = performance.now() + MAX_LINK_REPLAY_MS;
  state.startRun(settings, () => performance.now() < deadlineMs);
}

/** Switches protocol. If the introduction is showing, it stays and lists the new protocol's questions. */
function chooseProtocol(state: LabState, protocol: string): void {
  const isIntro = state.isIntro.peek();
  batch(() => {
    state.startRun(getDefaultLabSettings(protocol));
    state.isIntro.value = isIntro;
  });
}

/**
 * Returns the path (the scheduled moves and the learner's interventions) that replays the run up to the moment being
 * viewed.
 */
function getPathToMoment({ progress, viewedIndex }: LabState): RunPath {
  const run = progress.peek()?.run;
  const index = viewedIndex.peek();
  return (index === null ? run?.currentPath() : run?.getStateAt(index).path) ?? emptyRunPath;
}

/**
 * Makes the learner's moves and ends the given network faults, at the moment being viewed. Any later moves are
 * discarded.
 */
function applyAction(state: LabState, { moves, networkFaults = [] }: LearnerAction): void {
  // Once the learner intervenes, the run has nothing to do with the what-if question any more.
  state.activeWhatIf.value = null;
  state.isIntro.value = false;
  const progress = state.progress.peek();
  if (progress === null) return;
  // After a new move, the learner's own run is no longer the one that was compared.
  if (state.comparison.peek()?.original.setUp === progress.setUp) state.comparison.value = null;
  // A run can't be rewound, so to act in the past, replay it up to that moment.
  const run = state.viewedIndex.peek() === null ? progress.run : createLabRun(progress.setUp, getPathToMoment(state));
  for (const move of moves) run.makeMove(move);
  for (const fault of networkFaults) run.repairNetwork(fault);
  state.viewedIndex.value = null;
  state.publishRun({ setUp: progress.setUp, run });
}

/** Asks a what-if question, which has its own cluster. The run stops at the question's start and waits for a guess. */
function ask(state: LabState, whatIf: WhatIf): void {
  const { protocol, system, seed, from, faults } = whatIf;
  // Work out how to restore the learner's own run before `startRun` clears it. The introduction isn't their own run.
  const returnSettings = state.isIntro.peek() ? null : (state.ownRunSettings.peek() ?? getSettingsForResuming(state));
  state.startRun({ protocol, ...system, seed, told: faults, time: from });
  state.activeWhatIf.value = { whatIf, guess: null, isAnswered: false };
  // A learner who followed a link to a question has no run of their own to return to.
  state.ownRunSettings.value = returnSettings?.ask === undefined ? returnSettings : null;
}

/** Puts one of the two compared runs on the board, at a moment of its timeline. */
function watchComparedRun(
  state: LabState,
  comparison: RunComparison,
  side: ComparisonSide,
  { steps: markSteps }: TimelineMark,
): void {
  const { original } = comparison;
  const setUp = side === 'own' ? original.setUp : comparison.setUp;
  // Play the learner's own run to its end and then seek back, so that their later moves aren't lost.
  const { made: interventions, steps: originalSteps } = side === 'own' ? original.path : emptyRunPath;
  let run = createLabRun(setUp, { made: interventions, steps: Math.max(markSteps, originalSteps) });
  const findMarkIndex = (): number => run.history().findLastIndex(({ path }) => path.steps <= markSteps);
  // If the mark is too old to be in the run's history, play the run only as far as the mark.
  if (findMarkIndex() < 0 && run.history().length < run.moveCount()) {
    run = createLabRun(setUp, { made: interventions.filter(({ after }) => after <= markSteps), steps: markSteps });
  }
  batch(() => {
    state.isPlaying.value = false;
    state.activeWhatIf.value = null;
    state.error.value = null;
    state.viewedIndex.value = null;
    state.settings.value = getBaseLabSettings(setUp);
    state.comparison.value = comparison;
    state.isComparisonLinked.value = false;
    state.publishRun({ setUp, run });
    state.viewHistoryEntry(findMarkIndex());
  });
}

/**
 * Called when the comparison dialog closes. It only discards the comparison if the learner's own run is on the board,
 * because from any other run, they need the comparison to get back to their own.
 */
function closeComparison({ comparison, isComparisonLinked, progress }: LabState): void {
  isComparisonLinked.value = false;
  if (comparison.peek()?.original.setUp === progress.peek()?.setUp) comparison.value = null;
}

/** Records the guess, and then plays the run up to the answer or, without motion, jumps straight to it. */
function submitGuess(state: LabState, option: string, hasMotion: boolean): void {
  const whatIf = state.activeWhatIf.peek()?.whatIf;
  if (whatIf === undefined) return;
  // Restart the question. The learner may have played on or intervened, and the answer mustn't depend on that.
  ask(state, whatIf);
  state.activeWhatIf.value = { whatIf, guess: option, isAnswered: !hasMotion };
  state.isPlaying.value = hasMotion;
  const run = state.progress.peek()?.run;
  if (run && !hasMotion) advanceRunTo(run, whatIf.until);
  state.publishRun();
}
