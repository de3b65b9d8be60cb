/** Helpers for testing the lab's model without rendering a screen. */
import type { WhatIf } from '#content/simulations/what-if.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { createLabModel, type LabModel } from '#optional/lab/screens/lab-model.ts';
import type { RunProgress } from '#optional/lab/screens/lab-state.ts';
import type { LabRun } from '#optional/lab/rules/lab-run.ts';
import { buildLabConfig, type LabConfig } from '#optional/lab/rules/lab-config.ts';
import { parseLabFragment } from '#optional/lab/screens/settings-link.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import type { LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';

/** Builds the lab's configuration for these settings, or throws if they're invalid. */
export async function loadTestLabConfig(settings: LabSettings): Promise<LabConfig> {
  const result = buildLabConfig(await protocolCatalog[settings.protocol]!(), settings);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

export const openLabModel = async (settings: LabSettings): Promise<LabModel> =>
  createLabModel([await protocolCatalog[settings.protocol]!()], settings);

/** Creates a link to the model's current moment and opens it in a new model, as if on another device. */
export async function openOnOtherDevice(model: LabModel): Promise<LabModel> {
  const linkSettings = parseLabFragment(`#${serialiseLabSettings(model.getSettingsForMoment())}`);
  if (linkSettings === undefined) throw new Error('The link does not name a protocol.');
  return openLabModel(linkSettings);
}

export function getRunProgress(model: LabModel): RunProgress {
  const progress = model.progress.value;
  if (progress === null) throw new Error(model.error.value ?? 'There is no run.');
  return progress;
}

/** Serialises a run's world and path. Two runs are at the same position if these strings are equal. */
export const serialiseRunPosition = (run: LabRun): string =>
  canonicalJson({ world: run.world(), past: run.currentPath() });

/** A "What if?" question. Its run waits for a guess at `from` (in ms) and ends at `until`, where `shows` must hold. */
export const sampleWhatIf: WhatIf = {
  id: 'crash-the-leader',
  protocol: 'raft',
  name: 'Crash one of three',
  ask: 'B crashes. Does the cluster still work?',
  options: [
    { id: 'yes', text: 'It goes on' },
    { id: 'no', text: 'It stops' },
  ],
  answer: 'yes',
  why: 'Two of three are a majority.',
  system: { size: 3, rounds: 9 },
  seed: 2,
  from: 300,
  until: 900,
  faults: [{ at: 400, move: 'Crash B' }],
  shows: { is: 2, of: 'up' },
};
