/**
 * The lab's state: a set-up, the run that is made of it, the moment that is looked at, and the question that the reader
 * has asked. The run itself is no signal, because it changes in every frame.
 */
import { batch, signal } from '@preact/signals';
import type { WhatIf } from '#content/simulations/what-if.ts';
import type { RunComparison } from '#simulation/lab/comparison/compare.ts';
import { startRunWithComparison } from '#simulation/lab/comparison/comparison-link.ts';
import type { LabSettings } from '#simulation/lab/lab-settings.ts';
import { getLabMoment, type LabMoment } from '#simulation/lab/moment.ts';
import type { StartedRun } from '#simulation/lab/start-run.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';

/** How far a run has come, for what is not drawn in every frame. */
export interface RunProgress extends StartedRun {
  /** Changes whenever the run has moved on. */
  readonly count: number;
}

/** A question about the cluster, from the guess to the answer. */
export interface ActiveWhatIf {
  readonly whatIf: WhatIf;
  /** The option that the reader has chosen. */
  readonly guess: string | null;
  readonly isAnswered: boolean;
}

export type LabState = ReturnType<typeof createLabState>;

export function createLabState(entries: readonly CatalogEntry[], first: LabSettings) {
  const settings = signal(first);
  /** Why the settings make no cluster, or why a link does not lead where it did, in a sentence. */
  const error = signal<string | null>(null);
  const progress = signal<RunProgress | null>(null);
  const isPlaying = signal(false);
  const asked = signal<ActiveWhatIf | null>(null);
  /** The place among the kept happenings that is looked at, or `null` for the latest. */
  const looked = signal<number | null>(null);
  /** The virtual time that is drawn. It changes in every frame, so only what moves may read it. */
  const time = signal(0);
  /** Whether the reader has asked for the next event, and none has come. */
  const isQuiet = signal(false);
  /** The reader's own run, while a question has put another cluster on the board. */
  const own = signal<LabSettings | null>(null);
  /** Whether the lab is showing its introduction, with a run that the learner hasn't touched. */
  const isIntro = signal(false);

  /** The comparison that the run on the board belongs to. */
  const comparison = signal<RunComparison | null>(null);
  /** Whether a link has led to the comparison itself, and the reader has not closed it yet. */
  const isComparisonLinked = signal(false);

  /** The moment that is looked at. Reading it subscribes to nothing. */
  const moment = (): LabMoment | null => {
    const shown = progress.peek();
    return shown && getLabMoment(shown, looked.peek(), time.peek());
  };

  /** Draws a run as it stands now. Without an argument, that is the run that was shown last. */
  const show = (started: StartedRun | null = progress.peek()): void => {
    batch(() => {
      progress.value = started && { setUp: started.setUp, run: started.run, count: started.run.moveCount() };
      isQuiet.value = false;
      if (looked.peek() === null) time.value = started?.run.now() ?? 0;
    });
  };

  /** Looks at the moment of a kept happening, or with -1 at the one before the first. */
  const lookAt = (index: number): void => {
    const kept = progress.peek()?.run.history() ?? [];
    looked.value = index >= kept.length - 1 ? null : Math.max(-1, index);
    time.value = kept[index]?.at ?? (kept.length < (progress.peek()?.count ?? 0) ? (kept[0]?.at ?? 0) : 0);
    show();
  };

  const begin = (next: LabSettings): void => {
    isPlaying.value = false;
    asked.value = null;
    own.value = null;
    isIntro.value = false;
    looked.value = null;
    const start = startRunWithComparison(entries, next);
    comparison.value = start.comparison;
    isComparisonLinked.value = start.comparison !== null && next.changed === undefined;
    error.value = start.error;
    settings.value = start.settings;
    show(start.started);
  };

  begin(first);
  return {
    entries,
    settings,
    error,
    progress,
    isPlaying,
    asked,
    looked,
    time,
    isQuiet,
    own,
    isIntro,
    comparison,
    isComparisonLinked,
    moment,
    lookAt,
    show,
    begin,
  };
}
