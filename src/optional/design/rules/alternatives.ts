/**
 * Compares a configuration with its alternatives: the configurations produced by the change rules in the course's
 * `advice`. It never invents or ranks a change, never changes how a team operates, and leaves out any change that makes
 * it easier to lose data.
 *
 * A harm is "harder to cause" if it needs more faults, or fewer kinds of fault can cause it. `model.ts` and
 * `answers.ts` explain harms, answers and findings.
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
import { createHarmFinder, type HarmFinder, type FaultScope } from './harm-finder.ts';
import type { AnyHarmSearch, DesignModel, SettingValues, DesignConfig } from './model.ts';
import { countFindingFaults, getEasiestFinding, listFindingIds, rankAnswers } from './risks.ts';
import { createStateGraph, findReachableWithoutFault } from './state-graph.ts';

/** The gains and setbacks of changing the settings. The verdict is the set of answers for a configuration. */
export interface VerdictEffect {
  /** All settings after the change. */
  readonly settings: SettingValues;
  /** Never empty. The most serious come first. */
  readonly gains: readonly Gain[];
  /**
   * The outages and temporary effects that become easier to cause, including by faults that the learner has ruled out.
   */
  readonly setbacks: readonly Setback[];
}

export interface Alternative extends VerdictEffect {
  /** The IDs of the change rules that produce this alternative, in an order in which they can be applied. */
  readonly changes: readonly string[];
}

/**
 * A finding whose harm a change makes harder to cause. `after` may be incomplete, because its search only allowed as
 * many faults as the findings being compared had needed (at least one).
 */
export interface Gain extends FindingId {
  readonly before: DesignAnswer;
  readonly after: DesignAnswer;
}

/** A harm that a change makes easier to cause. */
export interface Setback {
  /** `undefined` if the question didn't apply before the change. */
  readonly before: DesignAnswer | undefined;
  readonly after: DesignAnswer;
  /** The servers whose crash alone causes the harm now, but didn't before. Only filled in for outages. */
  readonly criticalServers: readonly string[];
}

/**
 * Returns the alternatives that are one change away and improve the verdict, in the order of `rules`. `answers` must be
 * the answers for `config`.
 */
export function findAlternatives(
  model: DesignModel,
  config: DesignConfig,
  answers: readonly DesignAnswer[],
  rules: readonly ChangeRule[],
): readonly Alternative[] {
  const allFindings = listFindingIds(answers);
  const findEffect = createEffectFinder(model, config, answers);
  return rules.flatMap((rule) => {
    const settings = applyChangeRule(model, config.settings, rule);
    if (settings === null) return [];
    const findings = allFindings.filter(({ question }) => rule.against.includes(question));
    const effect = findEffect(settings, findings);
    return effect === null ? [] : { changes: [rule.id], ...effect };
  });
}

/** Returns `null` if the settings don't improve any of the findings, or if they make it easier to lose data. */
export type EffectFinder = (settings: SettingValues, findings: readonly FindingId[]) => VerdictEffect | null;

/** Creates a function that compares other settings with `config`. `answers` must be the answers for `config`. */
export function createEffectFinder(
  model: DesignModel,
  config: DesignConfig,
  answers: readonly DesignAnswer[],
): EffectFinder {
  // A fault that the learner has ruled out can still happen, so setbacks are computed with every kind of fault.
  const allowsAllFaults = config.ruledOut.length === 0;
  // Computed on first use, because it takes another full search.
  let allFaultsAnswers = allowsAllFaults ? answers : undefined;
  return (settings, findings) => {
    const finder = createHarmFinder(model, { ...config, settings });
    const gains = rankAnswers(answers).flatMap((answer) => {
      const scopes = findings.filter(({ question }) => question === answer.question.id).map(({ scope }) => scope);
      return findGains(answer, scopes, finder);
    });
    if (gains.length === 0) return null;
    allFaultsAnswers ??= computeDesignAnswers(model, { ...config, ruledOut: [] }).answers;
    const allFaultsFinder = allowsAllFaults ? finder : createHarmFinder(model, { ...config, settings, ruledOut: [] });
    const setbacks = findSetbacks(model, config.settings, allFaultsAnswers, allFaultsFinder);
    const endangersData = setbacks.some(({ after }) => after.question.severity === 'loss');
    return endangersData ? null : { settings, gains, setbacks };
  };
}

/** Returns a gain for each of the `scopes` in which the harm is harder to cause under `finder`'s configuration. */
function findGains(before: DesignAnswer, scopes: readonly FaultScope[], finder: HarmFinder): readonly Gain[] {
  const { question } = before;
  if (scopes.length === 0) return [];
  const faultCounts = scopes.map((scope) => countFindingFaults(before[scope]));
  // If the question no longer applies, the harm can't happen at all.
  const after = Object.hasOwn(finder.searches, question.id)
    ? computeAnswer(finder, question, Math.max(1, ...faultCounts))
    : { question, servers: null, others: [], pairs: [], zone: null };
  // Either some kind of fault is no longer enough on its own, or a harmful pair of faults is gone and none is new.
  const hasFewerCauses =
    listSingleFaults(before).some((kind) => !listSingleFaults(after).includes(kind)) ||
    (subtractFaultPairs(before, after).length > 0 && subtractFaultPairs(after, before).length === 0);
  const isBetterByScope = {
    servers:
      countFindingFaults(after.servers) > countFindingFaults(before.servers) ||
      (countFindingFaults(after.servers) === countFindingFaults(before.servers) && hasFewerCauses),
    // `after.zone` is also `null` when server faults now cause the harm just as easily, which isn't a gain. So server
    // faults must be no worse than before and, unless the lost zone used to be enough on its own, they must need more
    // faults than the old zone run did.
    zone:
      countFindingFaults(after.zone) > countFindingFaults(before.zone) &&
      countFindingFaults(after.servers) >= countFindingFaults(before.servers) &&
      (countFindingFaults(before.zone) === 1 || countFindingFaults(after.servers) > countFindingFaults(before.zone)),
  };
  return scopes
    .filter((scope) => isBetterByScope[scope])
    .map((scope) => ({ question: question.id, scope, before, after }));
}

/**
 * Returns the harms that the change makes easier to cause. `settings` and `answers` describe the configuration before
 * the change, and `finder` searches the one after it.
 */
function findSetbacks(
  model: DesignModel,
  settings: SettingValues,
  answers: readonly DesignAnswer[],
  finder: HarmFinder,
): readonly Setback[] {
  const previousSearches = model.searches(settings);
  return model.questions
    .filter(({ id }) => Object.hasOwn(finder.searches, id))
    .flatMap((question) => {
      const before = answers.find((answer) => answer.question.id === question.id);
      // Only look for runs with fewer faults than before, but always try single faults, in case a new kind is enough.
      const after = computeAnswer(finder, question, Math.max(1, countFindingFaults(before?.servers ?? null) - 1));
      const listCriticalServers = (search: AnyHarmSearch | undefined): readonly string[] =>
        search && question.severity === 'outage' ? findCriticalServers(search) : [];
      const previouslyCritical = listCriticalServers(previousSearches[question.id]);
      const newlyCritical = listCriticalServers(finder.searches[question.id]).filter(
        (name) => !previouslyCritical.includes(name),
      );
      return newlyCritical.length > 0 || isHarmEasierToCause(after, before)
        ? [{ before, after, criticalServers: newlyCritical }]
        : [];
    });
}

/** Whether the harm now takes fewer faults, or an additional kind of fault can cause it on its own. */
function isHarmEasierToCause(after: DesignAnswer, before: DesignAnswer | undefined): boolean {
  if (before === undefined) return getEasiestFinding(after) !== null;
  if (countFindingFaults(before.servers) === 0) return false;
  return (
    countFindingFaults(after.servers) < countFindingFaults(before.servers) ||
    countFindingFaults(getEasiestFinding(after)) < countFindingFaults(getEasiestFinding(before)) ||
    (countFindingFaults(after.zone) === 1 && countFindingFaults(before.zone) > 1) ||
    listSingleFaults(after).some((kind) => !listSingleFaults(before).includes(kind))
  );
}

/**
 * Returns the names of the servers whose crash alone causes the harm. The main search can't tell which they are,
 * because it merges interchangeable servers. Only crashes that are possible in the initial state are tried.
 */
function findCriticalServers({ system, isHarmed }: AnyHarmSearch): readonly string[] {
  const initialState: unknown = system.init();
  const names = system
    .moves(initialState)
    .filter((move) => system.faultOf(move, initialState) === 'crash')
    .flatMap((move) => {
      const crashedState: unknown = system.apply(initialState, move);
      const graph = createStateGraph({ ...system, init: () => crashedState });
      const causesHarm = [...findReachableWithoutFault(graph, [graph.start])].some((node) =>
        isHarmed(node.state, (goal) => graph.canReach(node, goal)),
      );
      const { nodes } = system.board(crashedState);
      return causesHarm ? nodes.flatMap(({ name, status }) => (status === 'down' ? name : [])) : [];
    });
  return [...new Set(names)];
}
