import { batch, signal } from '@preact/signals';
import type { LabConfig } from '#simulation/lab/lab-config.ts';
import { healthyNetwork, type LabSettings } from '#simulation/lab/lab-settings.ts';
import { fuzzForViolation } from '#simulation/lab/fuzz-run.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { LabState } from './lab-state.ts';

/** A phone tries this many in some ten seconds. */
const SEEDS_TRIED = 20_000;

/** Finds and shows runs in which the rule that is switched off, or an unsafe set-up, does harm. */
export function createHarmSearch(state: LabState) {
  const { entries, settings, error, progress, comparison, lookAt, show } = state;
  /** Whether seeds are being tried. */
  const isSearching = signal(false);

  /** Rises whenever the reader asks for the shortest run without a rule, which the screen then searches for. */
  const shortestRunsAsked = signal(0);

  /** A comparison stays, because the way back to the reader's own run leads through it. */
  const begin = (next: LabSettings): void => {
    const compared = comparison.peek();
    batch(() => {
      state.begin(next);
      comparison.value = compared;
    });
  };

  /** Shows a run from its beginning. */
  const showHarm = (script: readonly string[], made: readonly Move<AnyProtocol>[] = [], seed?: number): void => {
    const { protocol, broken, seed: own } = settings.peek();
    begin({ protocol, broken, seed: seed ?? own, rounds: 1, script, ...healthyNetwork });
    showFromStart(made);
  };

  const showFromStart = (made: readonly Move<AnyProtocol>[]): void => {
    for (const move of made) progress.peek()?.run.makeMove(move);
    show();
    lookAt(-1);
  };

  /** Shows the run that breaks a set-up: in the reader's own cluster, or in that of the example if a rule is broken. */
  const showUnsafeRun = (unsafe: LabConfig | undefined = progress.peek()?.setUp): void => {
    if (unsafe === undefined) return;
    const { protocol, broken, size, options, seed, latency, loss = 0 } = unsafe.settings;
    if (broken !== undefined) {
      begin({ protocol, broken, seed, ...healthyNetwork });
      shortestRunsAsked.value++;
    } else if (unsafe.assessment?.kind === 'unsafe') {
      begin({ protocol, size, options, seed, rounds: 1, ...healthyNetwork, latency, loss });
      const config = progress.peek()?.setUp.config;
      if (config) showFromStart(unsafe.assessment.breakingRun(config));
    }
  };

  /** Looks for another run. If the reader changes the settings in the meantime, the search ends without a word. */
  const findHarm = async (isLate: () => boolean, rest: () => Promise<void>): Promise<void> => {
    const from = settings.peek();
    const { broken, protocol } = from;
    const entry = entries.find(({ id }) => id === protocol);
    const told = entry?.harmfulRuns?.[broken ?? ''];
    if (told) return showHarm(told);
    if (!entry) return;
    isSearching.value = true;
    const example = entry.example(broken);
    const last = from.seed + SEEDS_TRIED;
    let found: readonly Move<AnyProtocol>[] | null = null;
    let { seed } = from;
    while (found === null && seed < last) {
      found = fuzzForViolation(example, ++seed);
      if (found !== null || !isLate()) continue;
      await rest();
      if (settings.peek() !== from) break;
    }
    isSearching.value = false;
    if (settings.peek() !== from) return;
    if (found) showHarm([], found, seed);
    else error.value = 'The lab tried other runs, but none hit the ordering of events that breaks it.';
  };

  return { isSearching, shortestRunsAsked, showHarm, showUnsafeRun, findHarm };
}
