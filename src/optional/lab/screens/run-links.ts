/** Describes what's on the lab's board as settings, for a link or the address bar. */
import { toComparisonSettings } from '#optional/lab/rules/comparison/comparison-link.ts';
import type { LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { getRunLocation } from '#optional/lab/rules/start-run.ts';
import type { LabState } from './lab-state.ts';

/**
 * Returns the settings for a link to the history entry at `index`, or to the latest moment if that's `null`. During a
 * what-if question, the link opens that question instead.
 */
export function getSettingsForMoment(state: LabState, index: number | null): LabSettings {
  const progress = state.progress.peek();
  if (progress === null) return state.settings.peek();
  const whatIf = state.activeWhatIf.peek()?.whatIf;
  if (whatIf) return { protocol: whatIf.protocol, seed: whatIf.seed, ask: whatIf.id };
  const location = getRunLocation(progress, index);
  const comparison = state.comparison.peek();
  // If the board shows a comparison's changed run, link to the comparison and to the location in that run.
  if (comparison?.setUp === progress.setUp) return { ...toComparisonSettings(comparison), changed: location };
  return { ...state.settings.peek(), ...location };
}

/**
 * Returns the settings that bring back everything on the board. Unlike a link to the moment, they include any moves
 * after the one being viewed, and the learner's guess.
 */
export const getSettingsForResuming = (state: LabState): LabSettings => {
  const settings = getSettingsForMoment(state, null);
  const activeWhatIf = state.activeWhatIf.peek();
  return activeWhatIf
    ? { ...settings, guess: activeWhatIf.guess ?? undefined }
    : { ...settings, viewed: state.viewedIndex.peek() ?? undefined };
};

/**
 * Returns the settings to save under a name. Manual moves can only be reproduced by replaying the run, so if it has
 * any, the whole run is saved.
 */
export function getSettingsForSaving(state: LabState): LabSettings {
  const settings = getSettingsForResuming(state);
  const hasManualMoves = [settings, settings.changed].some((location) => location?.position?.made.length);
  return hasManualMoves ? settings : state.settings.peek();
}

/**
 * Returns the settings for the address bar. That links to the question, comparison or moment that was opened, for as
 * long as it's on the board. After that it only has the configuration, because a run changes every frame and browsers
 * limit how often a page can rewrite its URL.
 */
export function getSettingsForUrl(state: LabState): LabSettings {
  const comparison = state.comparison.value;
  if (comparison && state.isComparisonLinked.value) return toComparisonSettings(comparison);
  const isAsLinked = state.activeWhatIf.value !== null || state.isAtLinkedMoment.value;
  const settings = state.settings.value;
  return isAsLinked ? getSettingsForMoment(state, null) : settings;
}
