/** Says why a change has made no difference to a run. */
import { resolveProtocolOptions } from '../assessment.ts';
import type { RunComparison } from './compare.ts';

export function explainNoEffect(comparison: RunComparison): string {
  const { change, original } = comparison;
  if ('broken' in change.part) return 'The rule only matters for an ordering of events that didn’t come up here.';
  if (change.part.loss !== undefined) return whyLossHasNoEffect(comparison);
  if (change.part.latency !== undefined) {
    return 'A slower network only delays messages, and here that didn’t change how the run ends.';
  }
  const effects = changedSettings(comparison).flatMap((setting) => original.setUp.guide.effects?.[setting] ?? []);
  return effects.join(' ') || 'Nothing on the timelines depended on this setting.';
}

function whyLossHasNoEffect({ change, own, changed, parting }: RunComparison): string {
  const [{ losses }, run] = change.part.loss === 0 ? [own, 'Your run'] : [changed, 'The changed run'];
  if (losses === 0) return `${run} doesn’t happen to lose any messages.`;
  const [lost, them] = losses === 1 ? ['one message', 'it'] : [`${losses} messages`, 'them'];
  if (parting !== null) return `${run} loses ${lost}, but the protocol makes up for ${them}.`;
  return `${run} loses ${lost}, but nothing on the timelines depended on ${them}.`;
}

function changedSettings({ change, original, setUp }: RunComparison): readonly string[] {
  if (change.part.size !== undefined) return ['size'];
  const { entry } = setUp;
  const before = resolveProtocolOptions(entry, original.setUp.settings);
  const after = resolveProtocolOptions(entry, setUp.settings);
  return Object.keys(entry.optionFields ?? {}).filter((option) => before[option] !== after[option]);
}
