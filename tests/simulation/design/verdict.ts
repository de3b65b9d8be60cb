import { expect } from 'vitest';
import { findAlternatives, type Alternative } from '#simulation/design/alternatives.ts';
import { computeDesignAnswers, countFaultsNeeded, type DesignAnswer } from '#simulation/design/answers.ts';
import type { FaultKind } from '#simulation/design/faults.ts';
import type { FaultScope } from '#simulation/design/harm-finder.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { validateDesignSettings } from '#simulation/design/model-settings.ts';
import { readDesignText } from './configs.ts';

interface Asked {
  /** The only kinds of fault that the source speaks of. If absent, all. */
  readonly only?: readonly FaultKind[];
  readonly scope?: FaultScope;
}

/** The answer to one question. Settings that are not named have their defaults. */
export function computeDesignAnswer(
  model: DesignModel,
  wanted: SettingValues,
  question: string,
  { only }: Asked = {},
): DesignAnswer {
  const settings = validateDesignSettings(model, wanted);
  if (!settings.ok) throw new Error(settings.error);
  const ruledOut = model.faults.filter((kind) => only !== undefined && !only.includes(kind));
  const asked = { ...model, questions: model.questions.filter(({ id }) => id === question) };
  const [answer] = computeDesignAnswers(asked, { model: model.id, settings: settings.value, ruledOut }).answers;
  expect(answer, `the set-up has the question ${question}`).toBeDefined();
  return answer as DesignAnswer;
}

/** The fewest faults that do the harm, or `Infinity` if three do not. */
export function countMinFaults(model: DesignModel, wanted: SettingValues, question: string, asked: Asked = {}): number {
  const count = countFaultsNeeded(computeDesignAnswer(model, wanted, question, asked), asked.scope ?? 'servers');
  return count > 3 ? Infinity : count;
}

/** The alternatives that one change leads to, in the order of the list. */
export function computeAdvice(model: DesignModel, wanted: SettingValues): readonly Alternative[] {
  const settings = validateDesignSettings(model, wanted);
  if (!settings.ok) throw new Error(settings.error);
  const setUp = { model: model.id, settings: settings.value, ruledOut: [] };
  return findAlternatives(model, setUp, computeDesignAnswers(model, setUp).answers, readDesignText(model).advice ?? []);
}
