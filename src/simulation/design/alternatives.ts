/**
 * Compares a set-up with its alternatives, which are the set-ups that the changes of a written list lead to. It never
 * invents or ranks a change, never changes how a team operates, and leaves out whatever makes it easier to lose data.
 */
import {
  computeDesignAnswers,
  computeAnswer,
  subtractFaultPairs,
  listSingleFaults,
  type DesignAnswer,
  type FindingId,
} from './answers.ts';
import { applyChangeRule, type ChangeRule } from './change-rules.ts';
import { findCriticalServers } from './critical-servers.ts';
import { createHarmFinder, type HarmFinder, type FaultScope } from './harm-finder.ts';
import type { AnyHarmSearch, DesignModel, SettingValues, DesignConfig } from './model.ts';
import { countFindingFaults, getEasiestFinding, listFindingIds, rankAnswers } from './risks.ts';

/** How the verdict differs with other settings. */
export interface VerdictEffect {
  /** All settings after the change. */
  readonly settings: SettingValues;
  /** The most serious first. There is at least one. */
  readonly gains: readonly Gain[];
  /** The outages and passing effects that come more easily, whichever kinds of fault the learner has ruled out. */
  readonly setbacks: readonly Setback[];
}

export interface Alternative extends VerdictEffect {
  /** The ids of the changes that lead to it, in an order in which each applies. */
  readonly changes: readonly string[];
}

/** `after` was only searched with as many faults as `before` took, and with at least one. */
export interface Gain extends FindingId {
  readonly before: DesignAnswer;
  readonly after: DesignAnswer;
}

export interface Setback {
  /** Absent if the question did not apply. */
  readonly before: DesignAnswer | undefined;
  readonly after: DesignAnswer;
  /** The servers whose crash is enough now, and was not before. */
  readonly criticalServers: readonly string[];
}

/** The alternatives that are one change away and do better, in the order of the list. `answers` are those of `setUp`. */
export function findAlternatives(
  model: DesignModel,
  setUp: DesignConfig,
  answers: readonly DesignAnswer[],
  rules: readonly ChangeRule[],
): readonly Alternative[] {
  const open = listFindingIds(answers);
  const effectOf = createEffectFinder(model, setUp, answers);
  return rules.flatMap((rule) => {
    const settings = applyChangeRule(model, setUp.settings, rule);
    if (settings === null) return [];
    const findings = open.filter(({ question }) => rule.against.includes(question));
    const effect = effectOf(settings, findings);
    return effect === null ? [] : { changes: [rule.id], ...effect };
  });
}

/** `null` if the settings help against none of the findings, or if they make it easier to lose data. */
export type EffectFinder = (settings: SettingValues, findings: readonly FindingId[]) => VerdictEffect | null;

/** Compares other settings with those of `setUp`, whose answers are `answers`. */
export function createEffectFinder(
  model: DesignModel,
  setUp: DesignConfig,
  answers: readonly DesignAnswer[],
): EffectFinder {
  // A fault that the learner has ruled out can still strike, so the price is worked out with all kinds.
  const isWhole = setUp.ruledOut.length === 0;
  let wholeAnswers = isWhole ? answers : undefined;
  return (settings, findings) => {
    const finder = createHarmFinder(model, { ...setUp, settings });
    const gains = rankAnswers(answers).flatMap((answer) => {
      const scopes = findings.filter(({ question }) => question === answer.question.id).map(({ scope }) => scope);
      return gainsOf(answer, scopes, finder);
    });
    if (gains.length === 0) return null;
    wholeAnswers ??= computeDesignAnswers(model, { ...setUp, ruledOut: [] }).answers;
    const wholeFinder = isWhole ? finder : createHarmFinder(model, { ...setUp, settings, ruledOut: [] });
    const setbacks = setbacksOf(model, setUp.settings, wholeAnswers, wholeFinder);
    const endangersData = setbacks.some(({ after }) => after.question.severity === 'loss');
    return endangersData ? null : { settings, gains, setbacks };
  };
}

function gainsOf(before: DesignAnswer, scopes: readonly FaultScope[], finder: HarmFinder): readonly Gain[] {
  const { question } = before;
  if (scopes.length === 0) return [];
  const counts = scopes.map((scope) => countFindingFaults(before[scope]));
  const after = Object.hasOwn(finder.searches, question.id)
    ? computeAnswer(finder, question, Math.max(1, ...counts))
    : { question, servers: null, others: [], pairs: [], zone: null };
  const hasFewerCauses =
    listSingleFaults(before).some((kind) => !listSingleFaults(after).includes(kind)) ||
    (subtractFaultPairs(before, after).length > 0 && subtractFaultPairs(after, before).length === 0);
  const isBetter = {
    servers:
      countFindingFaults(after.servers) > countFindingFaults(before.servers) ||
      (countFindingFaults(after.servers) === countFindingFaults(before.servers) && hasFewerCauses),
    // An answer leaves out a lost zone where the faults of servers are as good, which is no gain.
    zone:
      countFindingFaults(after.zone) > countFindingFaults(before.zone) &&
      countFindingFaults(after.servers) >= countFindingFaults(before.servers) &&
      (countFindingFaults(before.zone) === 1 || countFindingFaults(after.servers) > countFindingFaults(before.zone)),
  };
  return scopes.filter((scope) => isBetter[scope]).map((scope) => ({ question: question.id, scope, before, after }));
}

function setbacksOf(
  model: DesignModel,
  settings: SettingValues,
  answers: readonly DesignAnswer[],
  finder: HarmFinder,
): readonly Setback[] {
  const searches = model.searches(settings);
  return model.questions
    .filter(({ id }) => Object.hasOwn(finder.searches, id))
    .flatMap((question) => {
      const before = answers.find((answer) => answer.question.id === question.id);
      const after = computeAnswer(finder, question, Math.max(1, countFindingFaults(before?.servers ?? null) - 1));
      const criticalIn = (search: AnyHarmSearch | undefined): readonly string[] =>
        search && question.severity === 'outage' ? findCriticalServers(search) : [];
      const known = criticalIn(searches[question.id]);
      const critical = criticalIn(finder.searches[question.id]).filter((name) => !known.includes(name));
      return critical.length > 0 || isEasier(after, before) ? [{ before, after, criticalServers: critical }] : [];
    });
}

/** Whether the harm takes fewer faults, or a further kind of fault is enough by itself. */
function isEasier(after: DesignAnswer, before: DesignAnswer | undefined): boolean {
  if (before === undefined) return getEasiestFinding(after) !== null;
  if (countFindingFaults(before.servers) === 0) return false;
  return (
    countFindingFaults(after.servers) < countFindingFaults(before.servers) ||
    countFindingFaults(getEasiestFinding(after)) < countFindingFaults(getEasiestFinding(before)) ||
    (countFindingFaults(after.zone) === 1 && countFindingFaults(before.zone) > 1) ||
    listSingleFaults(after).some((kind) => !listSingleFaults(before).includes(kind))
  );
}
