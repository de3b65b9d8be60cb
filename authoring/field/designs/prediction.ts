/** What a design model says about a case, and about the moves that were played earlier. */
import { computeDesignAnswers, type Finding } from '#simulation/design/answers.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { validateDesignSettings } from '#simulation/design/model-settings.ts';
import { createStateGraph } from '#simulation/design/state-graph.ts';
import type { DesignCase } from './adapter.ts';

/** The shortest harmful run, as the app would show it. Throws without one. */
export function predictCounterexample(model: DesignModel, asked: Omit<DesignCase, 'change'>): Finding {
  const { question, ruledOut = [], scope = 'servers' } = asked;
  const alone = { ...model, questions: model.questions.filter(({ id }) => id === question) };
  const { answers } = computeDesignAnswers(alone, {
    model: model.id,
    settings: requireExplicitSettings(model, asked.settings),
    ruledOut,
  });
  const finding = answers[0]?.[scope];
  if (!finding) throw new Error(`The model ${model.id} finds no run for ${question} in this set-up.`);
  return finding;
}

/**
 * Throws unless every setting is named, so that a new default of the form changes no case. Only a setting that was added
 * later may be left out, because its default never changes.
 */
export function requireExplicitSettings(model: DesignModel, named: SettingValues): SettingValues {
  const settings = validateDesignSettings(model, named);
  if (!settings.ok) throw new Error(settings.error);
  const unnamed = model.settings.find(({ id, isAdded }) => !isAdded && id in settings.value && !(id in named));
  if (unnamed) throw new Error(`The case does not name the setting ${unnamed.id}.`);
  return settings.value;
}

/** How many faults the moves hold, or `null` unless the model allows them and they end in the harm. Each move is JSON. */
export function countFaultsInReplay(
  model: DesignModel,
  settings: SettingValues,
  question: string,
  moves: readonly string[],
): number | null {
  const search = model.searches(settings)[question];
  if (search === undefined) return null;
  const { system, isHarmed } = search;
  let state: unknown = system.init();
  let faults = 0;
  for (const text of moves) {
    const move: unknown = (system.allMoves ?? system.moves)(state).find((one) => JSON.stringify(one) === text);
    if (move === undefined) return null;
    if (system.faultOf(move, state) !== null) faults += 1;
    state = system.apply(state, move);
  }
  const graph = createStateGraph({ ...system, init: () => state });
  return isHarmed(state, (goal) => graph.canReach(graph.start, goal)) ? faults : null;
}
