/**
 * Describes how an alternative changes the settings and the verdict. A gain means that a harm gets harder to cause, and
 * a setback means that one gets easier. Backticks in the text mark code.
 *
 * Each harm has a `question`, and the search's answers to it `before` and `after` the change. An answer has two
 * findings (harmful runs): `servers` involves no lost zone, and `zone` involves one. Either can be `null`, which
 * `countFindingFaults` counts as one more than the search limit.
 */
import { formatList } from '#base/format-list.ts';
import type { DesignPage } from '#content/compiled.ts';
import type { DesignAdvice } from '#content/simulations/design.ts';
import type { Alternative, VerdictEffect, Gain, Setback } from '#optional/design/rules/alternatives.ts';
import { subtractFaultPairs, listSingleFaults } from '#optional/design/rules/answers.ts';
import { applyChangeRule } from '#optional/design/rules/change-rules.ts';
import { matchesCondition } from '#optional/design/rules/condition.ts';
import type { DesignSetting, SettingValues, DesignConfig } from '#optional/design/rules/model.ts';
import { countFindingFaults, getEasiestFinding } from '#optional/design/rules/risks.ts';
import { listUnseenLosses } from '#optional/design/rules/unseen-losses.ts';
import {
  formatAnyOfFaults,
  formatCauseList,
  formatFindingCause,
  getSettingChoiceLabel,
  formatFaultCount,
  formatFaultList,
  formatFindingClause,
  formatOutsideRiskClause,
  joinSentences,
  formatSettingLine,
  listSufficientFaults,
} from './finding-text.ts';
import type { LoadedDesign } from './load-design.ts';
import { findMatchingAssumption } from './assumptions.ts';
import { stripMarkupExceptCode } from './strip-markup.ts';

type ModelAndPage = Pick<LoadedDesign, 'model' | 'page'>;

export interface SettingDifference {
  readonly setting: DesignSetting;
  /** `undefined` if the setting only applies to the alternative. */
  readonly currentLabel: string | undefined;
  readonly alternativeLabel: string;
  /**
   * True if the setting newly applies but no change sets it. Its value is only a default, and mustn't read as advice.
   */
  readonly isAssumed: boolean;
}

/** The two parts form one passage, and are always shown together. */
interface GainText {
  /** A clause such as "a crash can no longer stop writes". */
  readonly result: string;
  /** Completes the sentence with its conditions, and says what can still cause the harm. */
  readonly limits: string;
}

/** Looks up the course's description of each change that makes up the alternative. */
export const getAlternativeChanges = ({ advice = [] }: DesignPage, { changes }: Alternative): readonly DesignAdvice[] =>
  changes.flatMap((id) => advice.filter((change) => change.id === id));

export const formatAlternativeTitle = (page: DesignPage, alternative: Alternative): string =>
  getAlternativeChanges(page, alternative)
    .map(({ title }) => title)
    .join(' + ');

/**
 * Lists the settings that get a new value, so that nothing changes silently, especially the placement of a new server.
 * Leaves out settings that no longer apply, and operating procedures (such as how a team restarts a server).
 */
export function listSettingDifferences(
  design: ModelAndPage,
  currentSettings: SettingValues,
  alternative: Alternative,
): readonly SettingDifference[] {
  const explicitIds = listExplicitSettingIds(design, currentSettings, alternative);
  return design.model.settings.flatMap((setting) => {
    const currentLabel = getSettingChoiceLabel(setting, currentSettings);
    const alternativeLabel = getSettingChoiceLabel(setting, alternative.settings);
    if (alternativeLabel === undefined || alternativeLabel === currentLabel || setting.operating) return [];
    return {
      setting,
      currentLabel,
      alternativeLabel,
      isAssumed: currentLabel === undefined && !explicitIds.includes(setting.id),
    };
  });
}

/** Returns the IDs of the settings that the alternative's changes set explicitly. */
function listExplicitSettingIds(
  { model, page }: ModelAndPage,
  currentSettings: SettingValues,
  alternative: Alternative,
): readonly string[] {
  // Apply the changes in order, because the case that a change matches depends on the changes before it.
  let settings = currentSettings;
  return getAlternativeChanges(page, alternative).flatMap((change) => {
    const matchingCase = change.cases.find(({ when }) => matchesCondition(when, settings));
    settings = applyChangeRule(model, settings, change) ?? settings;
    return Object.keys(matchingCase?.set ?? {});
  });
}

/** Returns text such as "`acks`: 1 → all; Replicas: 1 → 3. Also assumed: …". */
export const describeSettingDifferences = (differences: readonly SettingDifference[]): string =>
  joinSentences(
    formatDifferenceList(differences.filter(({ isAssumed }) => !isAssumed)),
    describeAssumedSettings(differences),
  );

export function describeAssumedSettings(differences: readonly SettingDifference[]): string {
  const assumedDifferences = differences.filter(({ isAssumed }) => isAssumed);
  return assumedDifferences.length === 0 ? '' : `Also assumed: ${formatDifferenceList(assumedDifferences)}`;
}

const formatDifferenceList = (differences: readonly SettingDifference[]): string =>
  `${differences.map(({ setting, currentLabel, alternativeLabel }) => formatSettingLine(setting, currentLabel ? `${currentLabel} → ${alternativeLabel}` : alternativeLabel)).join('; ')}.`;

/** Returns the losses that the model can't detect and that only become possible with the new settings. */
export function findNewUnseenLosses({ model, settings }: DesignConfig, newSettings: SettingValues): readonly string[] {
  const existingLosses = listUnseenLosses(model, settings);
  return listUnseenLosses(model, newSettings).filter((loss) => !existingLosses.includes(loss));
}

/** Returns a clause such as "it gets easier to stop writing", or '' if the search found nothing that gets worse. */
export function formatCostClause({ setbacks }: VerdictEffect): string {
  const effects = setbacks.map(({ after }) => after.question.effect);
  // "Stop writes" already covers a special case such as "stop writes while every broker is up".
  const generalEffects = effects.filter((effect) => !effects.some((other) => effect.startsWith(`${other} `)));
  return effects.length === 0 ? '' : `it gets easier to ${formatList(generalEffects)}`;
}

/**
 * Returns one passage per harm in `gains`. If a harm has several gains, it uses the one that involves no lost zone.
 * Harms that aren't in `gains` aren't described, even if the changes help with them.
 */
export const buildGainTexts = (page: DesignPage, { gains, settings }: VerdictEffect): readonly GainText[] =>
  [...new Set(gains.map(({ question }) => question))].flatMap((questionId) => {
    const questionGains = gains.filter(({ question }) => question === questionId);
    const mainGain = questionGains.find(({ scope }) => scope === 'servers') ?? questionGains[0];
    return mainGain ? { result: formatGainClause(mainGain), limits: formatGainLimits(page, settings, mainGain) } : [];
  });

export const describeGains = (page: DesignPage, verdictEffect: VerdictEffect): string =>
  buildGainTexts(page, verdictEffect)
    .map(({ result, limits }) => `In the model, ${result}${limits}`)
    .join('\n');

/**
 * Returns the `result` of a `GainText`. The new settings were only searched with as many faults as the harm took before
 * (at least one), so the clause claims nothing about more faults.
 */
function formatGainClause({ scope, before, after }: Gain): string {
  const { effect: harmPhrase } = before.question;
  const faultsBefore = countFindingFaults(before[scope]);
  // At most one fault used to be enough, and now no single fault is.
  if (faultsBefore <= 1 && listSufficientFaults(after).length === 0) {
    return `the search found no single fault${countFindingFaults(before.zone) === 1 ? ', not even a lost zone,' : ''} that can ${harmPhrase}`;
  }
  if (faultsBefore === 0) return `it takes at least one fault to ${harmPhrase}`;
  if (faultsBefore === 1) {
    // Some single faults are still enough, so name the kinds that no longer are.
    return `${formatAnyOfFaults(listSufficientFaults(before).filter((kind) => !listSufficientFaults(after).includes(kind)))} can no longer ${harmPhrase}`;
  }
  // From here on, the harm took at least two faults before the change.
  if (scope === 'zone' && before.zone) return `${formatFindingCause(before.zone)} can no longer ${harmPhrase}`;
  if (!after.servers) {
    return `the search found no ${formatFaultCount(faultsBefore)}${after.zone ? ', apart from a lost zone,' : ''} that can ${harmPhrase}`;
  }
  // The harm takes as many faults as before, so name a pair of faults that no longer causes it.
  const zoneClause = before.zone && !after.zone ? ', nor can a lost zone alone' : '';
  return `${formatFaultList(subtractFaultPairs(before, after)[0] ?? [])} can no longer ${harmPhrase}${zoneClause}`;
}

/**
 * Returns the `limits` of a `GainText`: the assumption that the gain depends on, and the faults that still cause the
 * harm. It starts with a comma, because it continues the sentence in `result`.
 */
function formatGainLimits(
  page: DesignPage,
  settings: SettingValues,
  { question: questionId, before, after }: Gain,
): string {
  const {
    asLongAs,
    fewestFaults,
    text: assumptionText = '',
  } = findMatchingAssumption(page, settings, questionId) ?? {};
  const remainingCauses = formatCauseList(after);
  // `asLongAs` usually assumes that no wait is cancelled. If the gain is about cancelled waits, leave it out, or the
  // text would assume what it claims.
  if (remainingCauses && subtractFaultPairs(before, after)[0]?.includes('cancelledWait')) {
    return joinSentences(`, but it can still happen with ${remainingCauses}.`, stripMarkupExceptCode(assumptionText));
  }
  return joinSentences(
    asLongAs ? `, as long as ${stripMarkupExceptCode(asLongAs)}.` : ', but only under the model’s assumptions.',
    asLongAs ? '' : stripMarkupExceptCode(assumptionText),
    asLongAs && fewestFaults !== undefined ? `Otherwise, ${formatOutsideRiskClause(fewestFaults)}.` : '',
    remainingCauses && `Either way, it can still happen with ${remainingCauses}.`,
  );
}

/** Describes the harms that the change makes easier to cause, according to the search. Empty if there are none. */
export const describeSetbacks = ({ setbacks }: VerdictEffect): string =>
  setbacks.length === 0 ? '' : `With this change, ${setbacks.map(formatSetbackClause).join(', and ')}.`;

/**
 * Says what can now cause the harm: the servers whose crash is enough, or else the new kinds of single fault, or else
 * how many faults it takes.
 */
function formatSetbackClause({ before, after, criticalServers }: Setback): string {
  const { effect: harmPhrase } = after.question;
  if (criticalServers.length > 0) return `a crash of ${criticalServers.join(' or ')} alone can ${harmPhrase}`;
  const newFaultKinds = listSingleFaults(after).filter((kind) => !before || !listSingleFaults(before).includes(kind));
  if (newFaultKinds.length > 0) return `${formatAnyOfFaults(newFaultKinds)} can ${harmPhrase}`;
  const finding =
    before && countFindingFaults(after.servers) < countFindingFaults(before.servers)
      ? after.servers
      : (after.zone ?? getEasiestFinding(after));
  return finding ? formatFindingClause(after.question, finding) : '';
}
