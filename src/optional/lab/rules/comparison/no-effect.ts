/** Explains why a change made no difference to a run. */
import { resolveProtocolOptions } from '../assessment.ts';
import type { RunComparison } from './compare.ts';

export function explainNoEffect(comparison: RunComparison): string {
  const { change, original } = comparison;
  if ('broken' in change.settingsOverride) {
    return 'The rule only matters for an ordering of events that didn’t come up here.';
  }
  if (change.settingsOverride.loss !== undefined) return explainNoEffectOfLoss(comparison);
  if (change.settingsOverride.latency !== undefined) {
    return 'A slower network only delays messages, and here that didn’t change how the run ends.';
  }
  const effects = listChangedSettings(comparison).flatMap((setting) => original.setUp.guide.effects?.[setting] ?? []);
  return effects.join(' ') || 'Nothing on the timelines depended on this setting.';
}

function explainNoEffectOfLoss({ change, own, changed, divergence }: RunComparison): string {
  // Describe whichever run has message loss turned on.
  const [{ lostMessageCount }, runName] =
    change.settingsOverride.loss === 0 ? [own, 'Your run'] : [changed, 'The changed run'];
  if (lostMessageCount === 0) return `${runName} doesn’t happen to lose any messages.`;
  const [lostMessages, pronoun] =
    lostMessageCount === 1 ? ['one message', 'it'] : [`${lostMessageCount} messages`, 'them'];
  if (divergence !== null) return `${runName} loses ${lostMessages}, but the protocol makes up for ${pronoun}.`;
  return `${runName} loses ${lostMessages}, but nothing on the timelines depended on ${pronoun}.`;
}

/** Returns the names of the options that the change affects, or just `size` if it changes the size. */
function listChangedSettings({ change, original, setUp }: RunComparison): readonly string[] {
  if (change.settingsOverride.size !== undefined) return ['size'];
  const { entry } = setUp;
  const originalOptions = resolveProtocolOptions(entry, original.setUp.settings);
  const changedOptions = resolveProtocolOptions(entry, setUp.settings);
  return Object.keys(entry.optionFields ?? {}).filter((option) => originalOptions[option] !== changedOptions[option]);
}
