/**
 * The lab's state: the settings, the run built from them, the moment being viewed and any active what-if question
 * (where the learner guesses what some faults will do, and then watches).
 *
 * The run is mutable and changes on every frame, so it isn't a signal. After changing it, call `publishRun`.
 */
import { batch, computed, signal } from '@preact/signals';
import type { WhatIf } from '#content/simulations/what-if.ts';
import type { RunComparison } from '#optional/lab/rules/comparison/compare.ts';
import { startRunWithComparison } from '#optional/lab/rules/comparison/comparison-link.ts';
import type { LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { getLabMoment, type LabMoment } from '#optional/lab/rules/moment.ts';
import { SLOW_REPLAY_MESSAGE, type StartedRun } from '#optional/lab/rules/start-run.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';

/** A run and how far it has got, for components that don't render on every frame. */
export interface RunProgress extends StartedRun {
  /** The number of moves that the run had made at the last call to `publishRun`. */
  readonly moveCount: number;
}

/** The state of a what-if question. It stays active after the answer, until the learner intervenes or switches runs. */
export interface ActiveWhatIf {
  readonly whatIf: WhatIf;
  /** The option that the learner chose, or `null` if they haven't guessed yet. */
  readonly guess: string | null;
  /** Whether the run has reached the answer. */
  readonly isAnswered: boolean;
}

export type LabState = ReturnType<typeof createLabState>;

export function createLabState(catalog: readonly CatalogEntry[], initialSettings: LabSettings) {
  const settings = signal(initialSettings);
  /**
   * A message for the learner, such as why the settings are invalid or why a link no longer leads to the same moment.
   */
  const error = signal<string | null>(null);
  /** The settings of a link that took too long to replay, which the learner may still want to wait for. */
  const slowLinkSettings = signal<LabSettings | null>(null);
  /** The run on the board, or `null` if the settings don't produce a valid cluster. */
  const progress = signal<RunProgress | null>(null);
  const isPlaying = signal(false);
  const activeWhatIf = signal<ActiveWhatIf | null>(null);
  /**
   * The index of the history entry being viewed: -1 for just before the first entry, and `null` for the latest moment.
   */
  const viewedIndex = signal<number | null>(null);
  /** The virtual time being drawn. It changes on every frame, so only animated components may read it. */
  const time = signal(0);
  /** Whether the learner asked for the next event and none happened. */
  const isQuiet = signal(false);
  /**
   * The settings of the learner's own run, saved while a what-if question replaces that run so that it can be restored.
   */
  const ownRunSettings = signal<LabSettings | null>(null);
  /** Whether the lab is showing its introduction, with a run that the learner hasn't touched. */
  const isIntro = signal(false);

  /** The comparison that the run on the board belongs to. */
  const comparison = signal<RunComparison | null>(null);
  /** True while the comparison dialog is open because the URL asked for it. */
  const isComparisonLinked = signal(false);

  /** The run as it was opened, if its settings said where to open it. */
  const linkedProgress = signal<RunProgress | null>(null);
  const isAtLinkedMoment = computed(
    () =>
      linkedProgress.value !== null &&
      linkedProgress.value.run === progress.value?.run &&
      linkedProgress.value.moveCount === progress.value.moveCount &&
      viewedIndex.value === null,
  );

  /** Returns the moment being viewed, without subscribing to any signal. */
  const getMoment = (): LabMoment | null => {
    const currentProgress = progress.peek();
    return currentProgress && getLabMoment(currentProgress, viewedIndex.peek(), time.peek());
  };

  /** Updates the signals so that a run is drawn in its current state. Defaults to the run that's already shown. */
  const publishRun = (started: StartedRun | null = progress.peek()): void => {
    batch(() => {
      progress.value = started && { setUp: started.setUp, run: started.run, moveCount: started.run.moveCount() };
      isQuiet.value = false;
      if (viewedIndex.peek() === null) time.value = started?.run.now() ?? 0;
    });
  };

  /**
   * Moves the view to the history entry at `index`, or to just before the first entry if `index` is -1. The last index,
   * or any higher one, selects the latest moment.
   */
  const viewHistoryEntry = (index: number): void => {
    const run = progress.peek()?.run;
    viewedIndex.value = index >= (run?.history().length ?? 0) - 1 ? null : Math.max(-1, index);
    // For the latest moment, `publishRun` overwrites the time.
    time.value = run?.getStateAt(index).at ?? 0;
    publishRun();
  };

  /** Starts a new, paused run with the given settings, and leaves the introduction or any what-if question. */
  const startRun = (nextSettings: LabSettings, hasTime?: () => boolean): void => {
    isPlaying.value = false;
    activeWhatIf.value = null;
    ownRunSettings.value = null;
    isIntro.value = false;
    viewedIndex.value = null;
    const startResult = startRunWithComparison(catalog, nextSettings, hasTime);
    comparison.value = startResult.comparison;
    // `changed` is a location in the changed run. A link that has one opens that run instead of the dialog.
    isComparisonLinked.value = startResult.comparison !== null && nextSettings.changed === undefined;
    error.value = startResult.error;
    slowLinkSettings.value = startResult.error === SLOW_REPLAY_MESSAGE ? nextSettings : null;
    settings.value = startResult.settings;
    publishRun(startResult.started);
    const { position, time: linkedTime, script } = nextSettings;
    const hasLocation = (position ?? linkedTime ?? script) !== undefined;
    linkedProgress.value = hasLocation && startResult.error === null ? progress.peek() : null;
    if (nextSettings.viewed !== undefined && startResult.error === null) viewHistoryEntry(nextSettings.viewed);
  };

  startRun(initialSettings);
  return {
    entries: catalog,
    settings,
    error,
    slowLinkSettings,
    progress,
    isPlaying,
    activeWhatIf,
    viewedIndex,
    time,
    isQuiet,
    ownRunSettings,
    isIntro,
    comparison,
    isComparisonLinked,
    isAtLinkedMoment,
    getMoment,
    viewHistoryEntry,
    publishRun,
    startRun,
  };
}
