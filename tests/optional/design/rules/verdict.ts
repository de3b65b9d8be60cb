import { expect } from 'vitest';
import { findAlternatives, type Alternative } from '#optional/design/rules/alternatives.ts';
import { computeDesignAnswers, type DesignAnswer } from '#optional/design/rules/answers.ts';
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { FaultScope } from '#optional/design/rules/harm-finder.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import { validateDesignSettings } from '#optional/design/rules/model-settings.ts';
import { readDesignText } from './configs.ts';
import { countFaultsNeeded } from './faults-needed.ts';

interface SearchOptions {
  /** Limits the search to the kinds of fault that the cited source discusses. Defaults to all kinds. */
  readonly only?: readonly FaultKind[];
  readonly scope?: FaultScope;
}

/** Computes the answer to one question. Omitted settings get their defaults. */
export function computeDesignAnswer(
  model: DesignModel,
  overrides: SettingValues,
  question: string,
  { only }: SearchOptions = {},
): DesignAnswer {
  const validation = validateDesignSettings(model, overrides);
  if (!validation.ok) throw new Error(validation.error);
  const ruledOut = model.faults.filter((kind) => only !== undefined && !only.includes(kind));
  const singleQuestionModel = { ...model, questions: model.questions.filter(({ id }) => id === question) };
  const [answer] = computeDesignAnswers(singleQuestionModel, {
    model: model.id,
    settings: validation.value,
    ruledOut,
  }).answers;
  expect(answer, `the set-up has the question ${question}`).toBeDefined();
  return answer as DesignAnswer;
}

/** Returns the fewest faults that cause the harm, or `Infinity` if three aren't enough. */
export function countMinFaults(
  model: DesignModel,
  overrides: SettingValues,
  question: string,
  options: SearchOptions = {},
): number {
  const count = countFaultsNeeded(computeDesignAnswer(model, overrides, question, options), options.scope ?? 'servers');
  return count > 3 ? Infinity : count;
}

/** Returns the alternatives that are one change away, in the order of the model's advice. */
export function computeAdvice(model: DesignModel, overrides: SettingValues): readonly Alternative[] {
  const validation = validateDesignSettings(model, overrides);
  if (!validation.ok) throw new Error(validation.error);
  const config = { model: model.id, settings: validation.value, ruledOut: [] };
  return findAlternatives(
    model,
    config,
    computeDesignAnswers(model, config).answers,
    readDesignText(model).advice ?? [],
  );
}
