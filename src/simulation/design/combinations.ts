/**
 * Tries the written changes in every combination, against the findings that no single one helps against. No list is
 * complete, so it then tries each field of the form against what is still left.
 */
import { createEffectFinder, type Alternative, type EffectFinder } from './alternatives.ts';
import { isSameFinding, type DesignAnswer, type FindingId } from './answers.ts';
import { applySettingChanges, applyChangeRule, type ChangeRule } from './change-rules.ts';
import type { DesignModel, SettingValues, DesignConfig } from './model.ts';
import { countFindingFaults, isRemoteRisk, listFindingIds } from './risks.ts';

export interface Combinations {
  /**
   * A finding is among the gains of at most one, and that is the one with the fewest changes. A single change is possible,
   * if the list has it for another question.
   */
  readonly alternatives: readonly Alternative[];
  /** For the findings that the list does not help against. */
  readonly unlisted: readonly UnlistedChange[];
}

/** With another value of this field, the harm takes more faults. Nobody has written down its price, so no value is named. */
export interface UnlistedChange {
  readonly label: string;
  readonly against: FindingId;
}

type Changes = Pick<Alternative, 'changes' | 'settings'>;

/** `singles` are the alternatives that one change leads to. */
export function findCombinations(
  model: DesignModel,
  setUp: DesignConfig,
  answers: readonly DesignAnswer[],
  rules: readonly ChangeRule[],
  singles: readonly Alternative[],
): Combinations {
  const effectOf = createEffectFinder(model, setUp, answers);
  const alternatives: Alternative[] = [];
  let left = listFindingIds(answers).filter((finding) => !helpsAgainst(singles, finding));
  for (const { changes, settings } of reachableChanges(model, setUp.settings, rules)) {
    if (left.length === 0) break;
    const effect = effectOf(settings, left);
    if (effect === null) continue;
    alternatives.push({ ...effect, changes });
    left = left.filter((finding) => !helpsAgainst(alternatives, finding));
  }
  // Each further fault multiplies the work, and the form has far more choices than the list has changes.
  const quick = left.filter(({ question, scope }) =>
    answers.some((answer) => answer.question.id === question && !isRemoteRisk(answer.question, answer[scope])),
  );
  return { alternatives, unlisted: unlistedChanges(model, setUp.settings, quick, effectOf) };
}

function unlistedChanges(
  model: DesignModel,
  start: SettingValues,
  findings: readonly FindingId[],
  effectOf: EffectFinder,
): readonly UnlistedChange[] {
  const found: UnlistedChange[] = [];
  for (const { id, label, choices } of model.settings) {
    let left = findings;
    for (const { value } of choices(start)) {
      if (left.length === 0) break;
      const settings = applySettingChanges(model, start, { [id]: value });
      const effect = settings && effectOf(settings, left);
      if (effect === null) continue;
      // Merely losing one of several causes does not count, or removing all standbys would help against a cut.
      const gains = effect.gains.filter(
        ({ scope, before, after }) => countFindingFaults(after[scope]) > countFindingFaults(before[scope]),
      );
      found.push(...gains.map(({ question, scope }) => ({ label, against: { question, scope } })));
      left = left.filter((finding) => !gains.some((gain) => isSameFinding(gain, finding)));
    }
  }
  return found;
}

const helpsAgainst = (alternatives: readonly Alternative[], finding: FindingId): boolean =>
  alternatives.some(({ gains }) => gains.some((gain) => isSameFinding(gain, finding)));

/** All settings that the changes lead to, one after another, with the fewest changes first. */
function reachableChanges(model: DesignModel, start: SettingValues, rules: readonly ChangeRule[]): readonly Changes[] {
  const reached = new Map<string, Changes>([[JSON.stringify(start), { changes: [], settings: start }]]);
  // The loop also visits the entries that it adds.
  for (const before of reached.values()) {
    for (const rule of rules) {
      const settings = applyChangeRule(model, before.settings, rule);
      const key = JSON.stringify(settings);
      if (settings === null || reached.has(key)) continue;
      reached.set(key, { changes: [...new Set([...before.changes, rule.id])], settings });
    }
  }
  return [...reached.values()].slice(1);
}
