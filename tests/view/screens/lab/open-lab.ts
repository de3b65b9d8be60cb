/** Opens the lab without a screen, on this device and on another one. */
import type { WhatIf } from '#content/simulations/what-if.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { createLabModel, type LabModel } from '#view/screens/lab/lab-model.ts';
import type { RunProgress } from '#view/screens/lab/lab-state.ts';
import type { LabRun } from '#simulation/lab/lab-run.ts';
import { buildLabConfig, type LabConfig } from '#simulation/lab/lab-config.ts';
import { parseLabFragment } from '#view/screens/lab/settings-link.ts';
import { serialiseLabSettings } from '#simulation/lab/settings-params.ts';
import type { LabSettings } from '#simulation/lab/lab-settings.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';

/** The cluster that the lab makes from these settings. */
export async function loadTestLabConfig(settings: LabSettings): Promise<LabConfig> {
  const made = buildLabConfig(await protocolCatalog[settings.protocol]!(), settings);
  if (!made.ok) throw new Error(made.error);
  return made.value;
}

export const openLabModel = async (settings: LabSettings): Promise<LabModel> =>
  createLabModel([await protocolCatalog[settings.protocol]!()], settings);

/** Sends a link to the moment that is looked at, and opens it on another device. */
export async function openOnOtherDevice(model: LabModel): Promise<LabModel> {
  const named = parseLabFragment(`#${serialiseLabSettings(model.settingsHere())}`);
  if (named === undefined) throw new Error('The link does not name a protocol.');
  return openLabModel(named);
}

export function getRunProgress(model: LabModel): RunProgress {
  const progress = model.progress.value;
  if (progress === null) throw new Error(model.error.value ?? 'There is no run.');
  return progress;
}

/** Everything that two runs must have in common to be at the same position. */
export const serialiseRunPosition = (run: LabRun): string =>
  canonicalJson({ world: run.world(), past: run.currentPath() });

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
