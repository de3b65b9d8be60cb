/**
 * Looks for ways to improve the findings (runs that end in a harm) that no single change rule improves. It tries
 * combinations of rules first. The rules can't cover everything, so for the findings that remain, it then tries
 * changing each setting on its own.
 */
import { createEffectFinder, type Alternative, type EffectFinder } from './alternatives.ts';
import { isSameFinding, type DesignAnswer, type FindingId } from './answers.ts';
import { applySettingChanges, applyChangeRule, type ChangeRule } from './change-rules.ts';
import type { DesignModel, SettingValues, DesignConfig } from './model.ts';
import { countFindingFaults, isRemoteRisk, listFindingIds } from './risks.ts';

export interface Combinations {
  /**
   * Each finding appears in the gains of at most one alternative: the one with the fewest changes. That can be a single
   * rule, because `findAlternatives` only tries a rule on the questions in its `against` list.
   */
  readonly alternatives: readonly Alternative[];
  /** The settings that help with findings that no combination of rules improves. */
  readonly unlisted: readonly UnlistedChange[];
}

/**
 * A helpful change that isn't listed in the course's rules: a setting that can be changed so that more faults are
 * needed to cause the harm. The new value isn't given, because the course doesn't document its drawbacks.
 */
export interface UnlistedChange {
  /** The setting's label in the form. */
  readonly label: string;
  /** The finding that the change improves. */
  readonly against: FindingId;
}

type ChangeCombination = Pick<Alternative, 'changes' | 'settings'>;

/**
 * Returns the rule combinations and individual settings that improve the findings for which `singleAlternatives` (the
 * result of `findAlternatives`) has no gain.
 */
export function findCombinations(
  model: DesignModel,
  config: DesignConfig,
  answers: readonly DesignAnswer[],
  rules: readonly ChangeRule[],
  singleAlternatives: readonly Alternative[],
): Combinations {
  const findEffect = createEffectFinder(model, config, answers);
  const alternatives: Alternative[] = [];
  let remainingFindings = listFindingIds(answers).filter((finding) => !hasGainFor(singleAlternatives, finding));
  for (const { changes, settings } of listChangeCombinations(model, config.settings, rules)) {
    if (remainingFindings.length === 0) break;
    const effect = findEffect(settings, remainingFindings);
    if (effect === null) continue;
    alternatives.push({ ...effect, changes });
    remainingFindings = remainingFindings.filter((finding) => !hasGainFor(alternatives, finding));
  }
  // Skip unlikely harms: each extra fault multiplies the work, and the form has far more choices than there are rules.
  const likelyFindings = remainingFindings.filter(({ question: questionId, scope }) =>
    answers.some((answer) => answer.question.id === questionId && !isRemoteRisk(answer.question, answer[scope])),
  );
  return { alternatives, unlisted: findUnlistedChanges(model, config.settings, likelyFindings, findEffect) };
}

/** Tries the choices of each setting in turn, and reports each setting at most once per finding. */
function findUnlistedChanges(
  model: DesignModel,
  initialSettings: SettingValues,
  findings: readonly FindingId[],
  findEffect: EffectFinder,
): readonly UnlistedChange[] {
  const unlisted: UnlistedChange[] = [];
  for (const { id, label, choices } of model.settings) {
    let remainingFindings = findings;
    for (const { value } of choices(initialSettings)) {
      if (remainingFindings.length === 0) break;
      const settings = applySettingChanges(model, initialSettings, { [id]: value });
      const effect = settings && findEffect(settings, remainingFindings);
      if (effect === null) continue;
      // Only count a gain if more faults are needed, and not if it just removes one of several causes. Otherwise,
      // removing all standbys would "help", simply because there would be no network left to partition.
      const gains = effect.gains.filter(
        ({ scope, before, after }) => countFindingFaults(after[scope]) > countFindingFaults(before[scope]),
      );
      unlisted.push(...gains.map(({ question, scope }) => ({ label, against: { question, scope } })));
      remainingFindings = remainingFindings.filter((finding) => !gains.some((gain) => isSameFinding(gain, finding)));
    }
  }
  return unlisted;
}

const hasGainFor = (alternatives: readonly Alternative[], finding: FindingId): boolean =>
  alternatives.some(({ gains }) => gains.some((gain) => isSameFinding(gain, finding)));

/** Returns all the settings that can be reached by applying rules in sequence, with the fewest changes first. */
function listChangeCombinations(
  model: DesignModel,
  initialSettings: SettingValues,
  rules: readonly ChangeRule[],
): readonly ChangeCombination[] {
  const combinations = new Map<string, ChangeCombination>([
    [JSON.stringify(initialSettings), { changes: [], settings: initialSettings }],
  ]);
  // A breadth-first search: iterating over a `Map` also visits the entries added along the way.
  for (const previous of combinations.values()) {
    for (const rule of rules) {
      const settings = applyChangeRule(model, previous.settings, rule);
      const key = JSON.stringify(settings);
      if (settings === null || combinations.has(key)) continue;
      combinations.set(key, { changes: [...new Set([...previous.changes, rule.id])], settings });
    }
  }
  // Drop the first entry, which holds the unchanged settings.
  return [...combinations.values()].slice(1);
}
