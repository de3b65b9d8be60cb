/** Everything that the lab's screen can read and do. Its parts share one `LabState`. */
import { batch } from '@preact/signals';
import type { WhatIf } from '#content/simulations/what-if.ts';
import type { ActiveFault } from '#simulation/lab/active-faults.ts';
import { getBaseLabSettings } from '#simulation/lab/comparison/lab-changes.ts';
import type { RunComparison } from '#simulation/lab/comparison/compare.ts';
import { toComparisonSettings } from '#simulation/lab/comparison/comparison-link.ts';
import type { ComparisonSide } from '#simulation/lab/comparison/divergence.ts';
import type { TimelineMark } from '#simulation/lab/comparison/timeline.ts';
import { createLabRun, emptyRunPath } from '#simulation/lab/lab-run.ts';
import {
  getDefaultLabSettings,
  initialLabSettings,
  type LabSettings,
  type RunPath,
} from '#simulation/lab/lab-settings.ts';
import { getRunLocation, advanceRunTo } from '#simulation/lab/start-run.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { createHarmSearch } from './harm-search.ts';
import { createLabState, type LabState } from './lab-state.ts';
import { createLabPlayback } from './playback.ts';

export type LabModel = ReturnType<typeof createLabModel>;

type Act = Pick<ActiveFault, 'moves' | 'ends'>;

/** By this time, Raft has a leader and some log entries, so there's something to look at. */
const introSettings: LabSettings = { ...initialLabSettings, time: 900 };

/** Without settings, the lab opens with its introduction. */
export function createLabModel(entries: readonly CatalogEntry[], first?: LabSettings) {
  const state = createLabState(entries, first ?? introSettings);
  state.isIntro.value = first === undefined;
  const { settings, error, progress, isPlaying, asked, time, isQuiet, own, moment } = state;
  return {
    entries,
    settings,
    error,
    progress,
    isPlaying,
    asked,
    time,
    isQuiet,
    own,
    isIntro: state.isIntro,
    comparison: state.comparison,
    isComparisonLinked: state.isComparisonLinked,
    moment,
    ...createLabPlayback(state),
    ...createHarmSearch(state),
    change: state.begin,
    chooseProtocol: (protocol: string) => chooseProtocol(state, protocol),
    pastHere: () => pastHere(state),
    settingsHere: () => settingsHere(state),
    act: (made: Act) => act(state, made),
    ask: (whatIf: WhatIf) => ask(state, whatIf),
    watch: (comparison: RunComparison, side: ComparisonSide, mark: TimelineMark) =>
      watch(state, comparison, side, mark),
    closeComparison: () => closeComparison(state),
    guess: (option: string, hasMotion: boolean) => guess(state, option, hasMotion),
  };
}

/** The introduction stays, and shows the new protocol's questions. */
function chooseProtocol(state: LabState, protocol: string): void {
  const isIntro = state.isIntro.peek();
  batch(() => {
    state.begin(getDefaultLabSettings(protocol));
    state.isIntro.value = isIntro;
  });
}

/** What led to the moment that is looked at. */
function pastHere({ progress, looked }: LabState): RunPath {
  const run = progress.peek()?.run;
  const index = looked.peek();
  return (index === null ? run?.currentPath() : run?.history()[index]?.past) ?? emptyRunPath;
}

/** The settings for a link to the moment that is looked at. */
function settingsHere(state: LabState): LabSettings {
  const shown = state.progress.peek();
  if (shown === null) return state.settings.peek();
  const question = state.asked.peek()?.whatIf;
  if (question) return { protocol: question.protocol, seed: question.seed, ask: question.id };
  const place = getRunLocation(shown, state.looked.peek());
  const comparison = state.comparison.peek();
  if (comparison?.setUp === shown.setUp) return { ...toComparisonSettings(comparison), changed: place };
  return { ...state.settings.peek(), ...place };
}

/** Makes moves of the reader, or repairs the network, at the moment that is looked at. What came after it is forgotten. */
function act(state: LabState, { moves, ends = [] }: Act): void {
  // What happens from here on has nothing to do with the question any more.
  state.asked.value = null;
  state.isIntro.value = false;
  const shown = state.progress.peek();
  if (shown === null) return;
  // With a new move, the reader's own run is no longer the one that was compared.
  if (state.comparison.peek()?.original.setUp === shown.setUp) state.comparison.value = null;
  const run = state.looked.peek() === null ? shown.run : createLabRun(shown.setUp, pastHere(state));
  for (const move of moves) run.makeMove(move);
  for (const fault of ends) run.repairNetwork(fault);
  state.looked.value = null;
  state.show({ setUp: shown.setUp, run });
}

/** Asks a question about a cluster of its own. The run stops where the question is asked, and waits for a guess. */
function ask(state: LabState, whatIf: WhatIf): void {
  const { protocol, system, seed, from, faults } = whatIf;
  const left = state.isIntro.peek() ? null : (state.own.peek() ?? settingsHere(state));
  state.begin({ protocol, ...system, seed, told: faults, time: from });
  state.asked.value = { whatIf, guess: null, isAnswered: false };
  // Whoever has followed a link to a question has no run of their own.
  state.own.value = left?.ask === undefined ? left : null;
}

/** Puts one of the two runs on the board, at a moment of its timeline. */
function watch(state: LabState, comparison: RunComparison, side: ComparisonSide, { steps }: TimelineMark): void {
  const { original } = comparison;
  const setUp = side === 'own' ? original.setUp : comparison.setUp;
  // The reader's own run is played to its end and then looked back on, so that the later moves are not forgotten.
  const { made, steps: taken } = side === 'own' ? original.past : emptyRunPath;
  let run = createLabRun(setUp, { made, steps: Math.max(steps, taken) });
  const indexOfMark = (): number => run.history().findLastIndex(({ past }) => past.steps <= steps);
  if (indexOfMark() < 0 && run.history().length < run.moveCount()) {
    run = createLabRun(setUp, { made: made.filter(({ after }) => after <= steps), steps });
  }
  batch(() => {
    state.isPlaying.value = false;
    state.asked.value = null;
    state.error.value = null;
    state.looked.value = null;
    state.settings.value = getBaseLabSettings(setUp);
    state.comparison.value = comparison;
    state.isComparisonLinked.value = false;
    state.show({ setUp, run });
    state.lookAt(indexOfMark());
  });
}

/** Any other run on the board keeps the comparison, because the way back to the reader's own run leads through it. */
function closeComparison({ comparison, isComparisonLinked, progress }: LabState): void {
  isComparisonLinked.value = false;
  if (comparison.peek()?.original.setUp === progress.peek()?.setUp) comparison.value = null;
}

/** Plays the answer, or shows its end at once. */
function guess(state: LabState, option: string, hasMotion: boolean): void {
  const whatIf = state.asked.peek()?.whatIf;
  if (whatIf === undefined) return;
  // The reader may have played on or interfered in the meantime, and the answer must not depend on that.
  ask(state, whatIf);
  state.asked.value = { whatIf, guess: option, isAnswered: !hasMotion };
  state.isPlaying.value = hasMotion;
  const run = state.progress.peek()?.run;
  if (run && !hasMotion) advanceRunTo(run, whatIf.until);
  state.show();
}
