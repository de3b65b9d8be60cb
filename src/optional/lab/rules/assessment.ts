/** Asks a protocol to assess the cluster size, options and network that the learner has chosen. */
import type { ConfigAssessment, CatalogEntry, ExampleOptions } from '#simulation/protocols/kit/catalog-entry.ts';
import { findVariationError } from '#simulation/protocols/kit/variation.ts';
import type { LabSettings } from './lab-settings.ts';

/** Returns the chosen size, or else the protocol's default. Returns 0 for a protocol whose size is fixed. */
export const resolveClusterSize = (entry: CatalogEntry, settings: LabSettings): number =>
  settings.size ?? entry.sizes?.[0] ?? 0;

/** Returns all of the protocol's options, with the learner's values overriding the defaults. */
export const resolveProtocolOptions = (entry: CatalogEntry, settings: LabSettings): ExampleOptions => ({
  ...entry.options,
  ...entry.getOptionsForSize?.(resolveClusterSize(entry, settings)),
  ...settings.options,
});

/**
 * Returns the protocol's verdict on the settings, or `null` if:
 * - the protocol has no `assess` function,
 * - it doesn't support the chosen broken rule, size or options, or
 * - a rule is broken and the verdict isn't `invalid`.
 */
export function assessLabSettings(entry: CatalogEntry, settings: LabSettings): ConfigAssessment | null {
  if (entry.assess === undefined || findVariationError(entry, settings)) return null;
  const { link } = entry.example().timed;
  const assessment = entry.assess({
    size: resolveClusterSize(entry, settings),
    options: resolveProtocolOptions(entry, settings),
    latency: settings.latency ?? link.latency,
    loss: settings.loss ?? link.loss,
  });
  // A broken rule comes with its own cluster and explanation, so only an `invalid` assessment still applies.
  return settings.broken === undefined || assessment.kind === 'invalid' ? assessment : null;
}

/** Returns the reason if the protocol assesses the settings as `invalid` or `impossible`, and otherwise `null`. */
export function validateLabSettings(entry: CatalogEntry, settings: LabSettings): string | null {
  const assessment = assessLabSettings(entry, settings);
  return assessment?.kind === 'invalid' || assessment?.kind === 'impossible' ? assessment.text : null;
}
