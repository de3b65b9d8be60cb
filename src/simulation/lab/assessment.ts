/** What a protocol says about the size, options and network that the reader has chosen. */
import type { ConfigAssessment, CatalogEntry, ExampleOptions } from '#simulation/protocols/kit/catalog-entry.ts';
import { findVariationError } from '#simulation/protocols/kit/variation.ts';
import type { LabSettings } from './lab-settings.ts';

export const resolveClusterSize = (entry: CatalogEntry, settings: LabSettings): number =>
  settings.size ?? entry.sizes?.[0] ?? 0;

/** All options of the protocol, with the reader's values in place of the defaults. */
export const resolveProtocolOptions = (entry: CatalogEntry, settings: LabSettings): ExampleOptions => ({
  ...entry.options,
  ...entry.optionsFor?.(resolveClusterSize(entry, settings)),
  ...settings.options,
});

/** `null` if the protocol has nothing to say, or if the settings name a size or an option that it does not have. */
export function assessLabSettings(entry: CatalogEntry, settings: LabSettings): ConfigAssessment | null {
  if (entry.assess === undefined || findVariationError(entry, settings)) return null;
  const { link } = entry.example().timed;
  const assessment = entry.assess({
    size: resolveClusterSize(entry, settings),
    options: resolveProtocolOptions(entry, settings),
    latency: settings.latency ?? link.latency,
    loss: settings.loss ?? link.loss,
  });
  // A rule that is switched off has a cluster and an explanation of its own.
  return settings.broken === undefined || assessment.kind === 'invalid' ? assessment : null;
}

/** Why the set-up does not take these settings, or `null` if it does. */
export function validateLabSettings(entry: CatalogEntry, settings: LabSettings): string | null {
  const assessment = assessLabSettings(entry, settings);
  return assessment?.kind === 'invalid' || assessment?.kind === 'impossible' ? assessment.text : null;
}
