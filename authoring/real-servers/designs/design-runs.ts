/**
 * Replays a design model's counterexample on real servers twice: first as the search found it, and then after a
 * configuration change that prevents the harm.
 */
import { existsSync, readFileSync } from 'node:fs';
import type { RecordedRun } from '#content/figures/record.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import type { Recorder, RunScripts } from '../recorder.ts';
import type { DesignAdapter, DesignCase, HarmObservation } from './adapter.ts';
import { countFaultsInReplay, requireExplicitSettings, predictCounterexample } from './prediction.ts';

/** A run fails, and so is never saved, unless the servers show the harm before the change and not after it. */
export function createDesignRuns<Move>(
  adapter: DesignAdapter<Move>,
  cases: Readonly<Record<string, DesignCase>>,
): RunScripts {
  return Object.fromEntries(
    Object.entries(cases).map(([id, designCase]) => [
      id,
      (recorder: Recorder) => playCase(recorder, adapter, id, designCase),
    ]),
  );
}

async function playCase<Move>(
  recorder: Recorder,
  adapter: DesignAdapter<Move>,
  id: string,
  designCase: DesignCase,
): Promise<void> {
  const { model } = adapter;
  const { question, ruledOut = [], scope = 'servers' } = designCase;
  const settings = requireExplicitSettings(model, designCase.settings);
  const changedSettings = applySettingsChange(model, settings, designCase.change);
  const moves = loadOrPredictMoves(model, id, designCase);

  const observationBefore = await playPass(recorder, adapter, settings, moves, question);
  if (!observationBefore.isHarmed) {
    throw new Error(`The model predicts the harm ${question}. The servers show: ${observationBefore.text}`);
  }
  recorder.fact('harm', observationBefore.text);

  await recorder.endServers();
  const changeDescription = designCase.changeDescription ?? describeChange(model, settings, changedSettings);
  recorder.event('operator', `starts again with ${changeDescription}, and the same steps follow`);
  const observationAfter = await playPass(recorder, adapter, changedSettings, moves, question);
  if (observationAfter.isHarmed) {
    throw new Error(`The change, ${changeDescription}, does not help: ${observationAfter.text}`);
  }
  recorder.fact('after-change', `With ${changeDescription}, the same steps end differently. ${observationAfter.text}`);

  recorder.design({
    model: model.id,
    question,
    scope,
    settings,
    ruledOut: [...ruledOut],
    moves: [...moves],
    change: changedSettings,
  });
}

/** Returns the settings with `change` applied, without any that no longer apply afterwards. */
function applySettingsChange(model: DesignModel, settings: SettingValues, change: SettingValues): SettingValues {
  const applicableSettings = completeSettings(model, { ...settings, ...change });
  const remainingEntries = Object.entries(settings).filter(([id]) => id in applicableSettings);
  return requireExplicitSettings(model, { ...Object.fromEntries(remainingEntries), ...change });
}

/**
 * Returns the case's moves, each as JSON. A record keeps its saved moves as long as they still cause the harm in the
 * model, even if the search now prefers others.
 */
function loadOrPredictMoves(model: DesignModel, id: string, designCase: DesignCase): readonly string[] {
  const file = `content/distributed-systems/records/${id}.json`;
  const savedMoves = existsSync(file)
    ? (JSON.parse(readFileSync(file, 'utf8')) as RecordedRun).design?.moves
    : undefined;
  if (
    savedMoves &&
    countFaultsInReplay(model, requireExplicitSettings(model, designCase.settings), designCase.question, savedMoves) !==
      null
  ) {
    return savedMoves;
  }
  return predictCounterexample(model, designCase).steps.map(({ move }) => JSON.stringify(move));
}

/**
 * Lists the settings whose values changed, using their labels from the design form. Added settings aren't mentioned.
 */
const describeChange = (model: DesignModel, before: SettingValues, after: SettingValues): string =>
  model.settings
    .filter(({ id }) => id in before && id in after && before[id] !== after[id])
    .map(({ id, label, isCode, choices }) => {
      const newLabel = choices(after).find(({ value }) => value === after[id])?.label;
      return isCode ? `\`${label} = ${newLabel}\`` : `“${label}: ${newLabel}”`;
    })
    .join(' and ');

/** Starts fresh servers with these settings, plays the moves on them, and reports whether the harm occurred. */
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
