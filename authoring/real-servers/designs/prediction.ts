/** Asks a design model for a case's counterexample, and checks previously recorded moves against the model. */
import { isDeepEqual } from '#base/deep-equal.ts';
import { computeDesignAnswers, type Finding } from '#optional/design/rules/answers.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import { validateDesignSettings } from '#optional/design/rules/model-settings.ts';
import { createStateGraph } from '#optional/design/rules/state-graph.ts';
import type { DesignCase } from './adapter.ts';

/** Returns the harmful run that the app would show for this case. Throws if there isn't one. */
export function predictCounterexample(model: DesignModel, designCase: Omit<DesignCase, 'change'>): Finding {
  const { question, ruledOut = [], scope = 'servers' } = designCase;
  const singleQuestionModel = { ...model, questions: model.questions.filter(({ id }) => id === question) };
  const { answers } = computeDesignAnswers(singleQuestionModel, {
    model: model.id,
    settings: requireExplicitSettings(model, designCase.settings),
    ruledOut,
  });
  const finding = answers[0]?.[scope];
  if (!finding) throw new Error(`The model ${model.id} finds no run for ${question} in this set-up.`);
  return finding;
}

/**
 * Validates and returns a case's settings. Throws if an applicable setting is missing, so that changing a default in
 * the design form can't change a case. Only a setting that was added later may be omitted, because its default never
 * changes.
 */
export function requireExplicitSettings(model: DesignModel, explicitSettings: SettingValues): SettingValues {
  const settings = validateDesignSettings(model, explicitSettings);
  if (!settings.ok) throw new Error(settings.error);
  const omittedSetting = model.settings.find(
    ({ id, isAdded }) => !isAdded && id in settings.value && !(id in explicitSettings),
  );
  if (omittedSetting) throw new Error(`The case does not name the setting ${omittedSetting.id}.`);
  return settings.value;
}

/**
 * Replays JSON-encoded moves in the model, and returns how many of them are faults. Returns `null` if the question
 * doesn't apply to these settings, if the model doesn't allow the moves, or if they don't end in the harm.
 */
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
  let faultCount = 0;
  for (const moveJson of moves) {
    const move: unknown = (system.allMoves ?? system.moves)(state).find((candidate) =>
      isDeepEqual(candidate, JSON.parse(moveJson)),
    );
    if (move === undefined) return null;
    if (system.faultOf(move, state) !== null) faultCount += 1;
    state = system.apply(state, move);
  }
  // Some harms depend on what can still happen from the final state, so let `isHarmed` search from there.
  const graph = createStateGraph({ ...system, init: () => state });
  return isHarmed(state, (goal) => graph.canReach(graph.start, goal)) ? faultCount : null;
}
