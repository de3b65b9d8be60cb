import { batch, signal } from '@preact/signals';
import type { LabConfig } from '#simulation/lab/lab-config.ts';
import { healthyNetwork, type LabSettings } from '#simulation/lab/lab-settings.ts';
import { fuzzForViolation } from '#simulation/lab/fuzz-run.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { LabState } from './lab-state.ts';

/** A phone can try this many seeds in about ten seconds. */
const MAX_SEED_ATTEMPTS = 20_000;

/** Finds and shows runs in which a broken rule or an unsafe configuration causes harm. */
export function createHarmSearch(state: LabState) {
  const { entries, settings, error, progress, comparison, lookAt, show } = state;
  /** Whether `findHarm` is trying seeds. */
  const isSearching = signal(false);

  /**
   * Incremented whenever the learner asks for the shortest run that goes wrong with the rule broken. The screen then
   * searches for that run.
   */
  const shortestRunRequestCount = signal(0);

  /** Starts a new run but keeps the comparison, because that's how the learner gets back to their own run. */
  const beginKeepingComparison = (nextSettings: LabSettings): void => {
    const currentComparison = comparison.peek();
    batch(() => {
      state.begin(nextSettings);
      comparison.value = currentComparison;
    });
  };

  /** Sets up a harmful run, given as script lines or as moves, and shows it from the start. */
  const showHarm = (script: readonly string[], moves: readonly Move<AnyProtocol>[] = [], seed?: number): void => {
    const { protocol, broken, seed: currentSeed } = settings.peek();
    beginKeepingComparison({ protocol, broken, seed: seed ?? currentSeed, rounds: 1, script, ...healthyNetwork });
    showFromStart(moves);
  };

  const showFromStart = (moves: readonly Move<AnyProtocol>[]): void => {
    for (const move of moves) progress.peek()?.run.makeMove(move);
    show();
    lookAt(-1);
  };

  /**
   * Shows the run that breaks a configuration. It uses the learner's own cluster or, if a rule is broken, the
   * protocol's example cluster.
   */
  const showUnsafeRun = (unsafeConfig: LabConfig | undefined = progress.peek()?.setUp): void => {
    if (unsafeConfig === undefined) return;
    const { protocol, broken, size, options, seed, latency, loss = 0 } = unsafeConfig.settings;
    if (broken !== undefined) {
      beginKeepingComparison({ protocol, broken, seed, ...healthyNetwork });
      shortestRunRequestCount.value++;
    } else if (unsafeConfig.assessment?.kind === 'unsafe') {
      beginKeepingComparison({ protocol, size, options, seed, rounds: 1, ...healthyNetwork, latency, loss });
      const config = progress.peek()?.setUp.config;
      if (config) showFromStart(unsafeConfig.assessment.breakingRun(config));
    }
  };

  /**
   * Looks for another harmful run by trying one seed after another. If the learner changes the settings in the
   * meantime, the search stops silently.
   */
  const findHarm = async (isSliceOver: () => boolean, yieldToBrowser: () => Promise<void>): Promise<void> => {
    const initialSettings = settings.peek();
    const { broken, protocol } = initialSettings;
    const entry = entries.find(({ id }) => id === protocol);
    const script = entry?.harmfulRuns?.[broken ?? ''];
    if (script) return showHarm(script);
    if (!entry) return;
    isSearching.value = true;
    const example = entry.example(broken);
    const lastSeed = initialSettings.seed + MAX_SEED_ATTEMPTS;
    let harmfulMoves: readonly Move<AnyProtocol>[] | null = null;
    let { seed } = initialSettings;
    while (harmfulMoves === null && seed < lastSeed) {
      harmfulMoves = fuzzForViolation(example, ++seed);
      if (harmfulMoves !== null || !isSliceOver()) continue;
      await yieldToBrowser();
      if (settings.peek() !== initialSettings) break;
    }
    isSearching.value = false;
    if (settings.peek() !== initialSettings) return;
    if (harmfulMoves) showHarm([], harmfulMoves, seed);
    else error.value = 'The lab tried other runs, but none hit the ordering of events that breaks it.';
  };

  return { isSearching, shortestRunRequestCount, showHarm, showUnsafeRun, findHarm };
}
