import { batch, signal } from '@preact/signals';
import type { LabConfig } from '#optional/lab/rules/lab-config.ts';
import { healthyNetwork, type LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { fuzzForViolation } from '#optional/lab/rules/fuzz-run.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { LabState } from './lab-state.ts';

/** A phone can try this many seeds in about ten seconds. */
const MAX_SEED_ATTEMPTS = 20_000;

/** Finds and shows harmful runs, in which a broken rule or an unsafe configuration leads to an invariant violation. */
export function createHarmSearch(state: LabState) {
  const { entries, settings, error, progress, comparison, viewHistoryEntry, publishRun } = state;
  /** Whether `findHarmfulRun` is trying seeds. */
  const isSearching = signal(false);

  /**
   * Incremented whenever the learner asks for the shortest run that goes wrong with the rule broken. `SafetyCheckPanel`
   * watches this count, and searches for that run.
   */
  const shortestRunRequestCount = signal(0);

  /** Starts a new run but keeps the comparison, because that's how the learner gets back to their own run. */
  const beginKeepingComparison = (nextSettings: LabSettings): void => {
    const currentComparison = comparison.peek();
    batch(() => {
      state.startRun(nextSettings);
      comparison.value = currentComparison;
    });
  };

  /** Sets up a harmful run, given as script lines or as moves, and shows it from the start. */
  const showHarmfulRun = (script: readonly string[], moves: readonly Move<AnyProtocol>[] = [], seed?: number): void => {
    const { protocol, broken, seed: currentSeed } = settings.peek();
    beginKeepingComparison({ protocol, broken, seed: seed ?? currentSeed, rounds: 1, script, ...healthyNetwork });
    showFromStart(moves);
  };

  /** Makes the moves, and then rewinds the view to the start, so that the learner can step through them. */
  const showFromStart = (moves: readonly Move<AnyProtocol>[]): void => {
    for (const move of moves) progress.peek()?.run.makeMove(move);
    publishRun();
    viewHistoryEntry(-1);
  };

  /**
   * Shows the run that breaks a configuration, which defaults to the one on the board. If a rule is broken, it starts
   * the protocol's example cluster and requests a search. If the configuration is unsafe, it plays the assessment's run
   * with the same cluster size and options.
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
      if (config) showFromStart(unsafeConfig.assessment.buildCounterexample(config));
    }
  };

  /**
   * Shows the broken rule's scripted harmful run, if it has one. Otherwise, tries one seed after another, and calls
   * `yieldToBrowser` whenever `isSliceOver` returns true. If the settings change in the meantime, the search stops
   * silently.
   */
  const findHarmfulRun = async (isSliceOver: () => boolean, yieldToBrowser: () => Promise<void>): Promise<void> => {
    const initialSettings = settings.peek();
    const { broken, protocol } = initialSettings;
    const protocolEntry = entries.find(({ id }) => id === protocol);
    const script = protocolEntry?.scriptedCounterexamples?.[broken ?? ''];
    if (script) return showHarmfulRun(script);
    if (!protocolEntry) return;
    isSearching.value = true;
    const example = protocolEntry.example(broken);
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
    if (harmfulMoves) showHarmfulRun([], harmfulMoves, seed);
    else error.value = 'The lab tried other runs, but none hit the ordering of events that breaks it.';
  };

  return { isSearching, shortestRunRequestCount, showHarmfulRun, showUnsafeRun, findHarmfulRun };
}
