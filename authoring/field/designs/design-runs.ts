/** Plays a counterexample of a design model on real servers: first as it was found, and then after a change that prevents it. */
import { existsSync, readFileSync } from 'node:fs';
import type { RecordedRun } from '#content/figures/record.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import type { Recorder, RunScripts } from '../recorder.ts';
import type { DesignAdapter, DesignCase, HarmObservation } from './adapter.ts';
import { countFaultsInReplay, requireExplicitSettings, predictCounterexample } from './prediction.ts';

/** A run fails, and so is never kept, unless the servers show the harm before the change and not after it. */
export function createDesignRuns<Move>(
  adapter: DesignAdapter<Move>,
  cases: Readonly<Record<string, DesignCase>>,
): RunScripts {
  return Object.fromEntries(
    Object.entries(cases).map(([id, asked]) => [id, (recorder: Recorder) => playCase(recorder, adapter, id, asked)]),
  );
}

async function playCase<Move>(
  recorder: Recorder,
  adapter: DesignAdapter<Move>,
  id: string,
  asked: DesignCase,
): Promise<void> {
  const { model } = adapter;
  const { question, ruledOut = [], scope = 'servers' } = asked;
  const settings = requireExplicitSettings(model, asked.settings);
  const change = changedSettings(model, settings, asked.change);
  const moves = movesFor(model, id, asked);

  const before = await playPass(recorder, adapter, settings, moves, question);
  if (!before.isHarmed) throw new Error(`The model predicts the harm ${question}. The servers show: ${before.text}`);
  recorder.fact('harm', before.text);

  await recorder.endServers();
  const changed = asked.changeInWords ?? inWords(model, settings, change);
  recorder.event('operator', `starts again with ${changed}, and the same steps follow`);
  const after = await playPass(recorder, adapter, change, moves, question);
  if (after.isHarmed) throw new Error(`The change, ${changed}, does not help: ${after.text}`);
  recorder.fact('after-change', `With ${changed}, the same steps end differently. ${after.text}`);

  recorder.design({ model: model.id, question, scope, settings, ruledOut: [...ruledOut], moves: [...moves], change });
}

/** Leaves out the settings that the change has made pointless. */
function changedSettings(model: DesignModel, settings: SettingValues, change: SettingValues): SettingValues {
  const applying = completeSettings(model, { ...settings, ...change });
  const kept = Object.entries(settings).filter(([id]) => id in applying);
  return requireExplicitSettings(model, { ...Object.fromEntries(kept), ...change });
}

/** A record keeps its moves for as long as the model agrees with them, even if the search now prefers others. */
function movesFor(model: DesignModel, id: string, asked: DesignCase): readonly string[] {
  const file = `content/distributed-systems/records/${id}.json`;
  const kept = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as RecordedRun).design?.moves : undefined;
  if (kept && countFaultsInReplay(model, requireExplicitSettings(model, asked.settings), asked.question, kept) !== null)
    return kept;
  return predictCounterexample(model, asked).steps.map(({ move }) => JSON.stringify(move));
}

const inWords = (model: DesignModel, before: SettingValues, after: SettingValues): string =>
  model.settings
    .filter(({ id }) => id in before && id in after && before[id] !== after[id])
    .map(({ id, label, isCode, choices }) => {
      const to = choices(after).find(({ value }) => value === after[id])?.label;
      return isCode ? `\`${label} = ${to}\`` : `“${label}: ${to}”`;
    })
    .join(' and ');

async function playPass<Move>(
  recorder: Recorder,
  adapter: DesignAdapter<Move>,
  settings: SettingValues,
  moves: readonly string[],
  question: string,
): Promise<HarmObservation> {
  const cluster = await adapter.start(recorder, settings);
  for (const move of moves) await cluster.play(JSON.parse(move) as Move);
  return cluster.observe(question);
}
