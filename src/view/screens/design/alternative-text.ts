/** Says how the verdict differs with an alternative. Backticks in the sentences mark code. */
import { formatList } from '#base/format-list.ts';
import type { DesignPage } from '#content/compiled.ts';
import type { DesignAdvice } from '#content/simulations/design.ts';
import type { Alternative, VerdictEffect, Gain, Setback } from '#simulation/design/alternatives.ts';
import { subtractFaultPairs, listSingleFaults } from '#simulation/design/answers.ts';
import { applyChangeRule } from '#simulation/design/change-rules.ts';
import { matchesCondition } from '#simulation/design/condition.ts';
import type { DesignSetting, SettingValues, DesignConfig } from '#simulation/design/model.ts';
import { countFindingFaults, getEasiestFinding } from '#simulation/design/risks.ts';
import { listUnseenLosses } from '#simulation/design/unseen-losses.ts';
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

type Compared = Pick<LoadedDesign, 'model' | 'page'>;

export interface SettingDifference {
  readonly setting: DesignSetting;
  /** Absent if the setting only applies to the alternative. */
  readonly currentLabel: string | undefined;
  readonly alternativeLabel: string;
  /** A new field that no change sets. It only has its default, which must not read as advice. */
  readonly isAssumed: boolean;
}

/** The two parts form one passage, and are never shown apart. */
interface GainText {
  /** A clause such as "a crash can no longer stop writes". */
  readonly result: string;
  /** Finishes that sentence with its conditions, and says what still causes the harm. */
  readonly limits: string;
}

export const getAlternativeChanges = ({ advice = [] }: DesignPage, { changes }: Alternative): readonly DesignAdvice[] =>
  changes.flatMap((id) => advice.filter((change) => change.id === id));

export const formatAlternativeTitle = (page: DesignPage, alternative: Alternative): string =>
  getAlternativeChanges(page, alternative)
    .map(({ title }) => title)
    .join(' + ');

/** Every setting that differs, so that nothing changes silently, least of all where a new server goes. */
export function listSettingDifferences(
  design: Compared,
  before: SettingValues,
  alternative: Alternative,
): readonly SettingDifference[] {
  const chosen = chosenSettingIds(design, before, alternative);
  return design.model.settings.flatMap((setting) => {
    const yours = getSettingChoiceLabel(setting, before);
    const other = getSettingChoiceLabel(setting, alternative.settings);
    if (other === undefined || other === yours || setting.operating) return [];
    return {
      setting,
      currentLabel: yours,
      alternativeLabel: other,
      isAssumed: yours === undefined && !chosen.includes(setting.id),
    };
  });
}

function chosenSettingIds(
  { model, page }: Compared,
  before: SettingValues,
  alternative: Alternative,
): readonly string[] {
  let settings = before;
  return getAlternativeChanges(page, alternative).flatMap((change) => {
    const applied = change.cases.find(({ when }) => matchesCondition(when, settings));
    settings = applyChangeRule(model, settings, change) ?? settings;
    return Object.keys(applied?.set ?? {});
  });
}

/** "`acks`: 1 → all; Replicas: 1 → 3. Also assumed: …" */
export const describeSettingDifferences = (differences: readonly SettingDifference[]): string =>
  joinSentences(
    differenceList(differences.filter(({ isAssumed }) => !isAssumed)),
    describeAssumedSettings(differences),
  );

export function describeAssumedSettings(differences: readonly SettingDifference[]): string {
  const assumed = differences.filter(({ isAssumed }) => isAssumed);
  return assumed.length === 0 ? '' : `Also assumed: ${differenceList(assumed)}`;
}

const differenceList = (differences: readonly SettingDifference[]): string =>
  `${differences.map(({ setting, currentLabel, alternativeLabel }) => formatSettingLine(setting, currentLabel ? `${currentLabel} → ${alternativeLabel}` : alternativeLabel)).join('; ')}.`;

/** The losses that the model does not see, and that only come with the changed settings. */
export function findNewUnseenLosses({ model, settings }: DesignConfig, after: SettingValues): readonly string[] {
  const known = listUnseenLosses(model, settings);
  return listUnseenLosses(model, after).filter((loss) => !known.includes(loss));
}

/** "it gets easier to stop writing", or an empty text if the search finds nothing that gets worse. */
export const formatCostClause = ({ setbacks }: VerdictEffect): string =>
  setbacks.length === 0 ? '' : `it gets easier to ${formatList(setbacks.map(({ after }) => after.question.effect))}`;

/** One passage for each harm that gets harder to cause. A combination may also help against harms that it doesn't list. */
export const buildGainTexts = (page: DesignPage, { gains, settings }: VerdictEffect): readonly GainText[] =>
  [...new Set(gains.map(({ question }) => question))].flatMap((id) => {
    const own = gains.filter(({ question }) => question === id);
    const deepest = own.find(({ scope }) => scope === 'servers') ?? own[0];
    return deepest ? { result: gainClause(deepest), limits: gainLimits(page, settings, deepest) } : [];
  });

export const describeGains = (page: DesignPage, effect: VerdictEffect): string =>
  buildGainTexts(page, effect)
    .map(({ result, limits }) => `In the model, ${result}${limits}`)
    .join('\n');

function gainClause({ scope, before, after }: Gain): string {
  const { effect } = before.question;
  const count = countFindingFaults(before[scope]);
  if (count <= 1 && listSufficientFaults(after).length === 0) {
    return `the search found no single fault${countFindingFaults(before.zone) === 1 ? ', not even a lost zone,' : ''} that can ${effect}`;
  }
  if (count === 0) return `it takes at least one fault to ${effect}`;
  if (count === 1) {
    return `${formatAnyOfFaults(listSufficientFaults(before).filter((kind) => !listSufficientFaults(after).includes(kind)))} can no longer ${effect}`;
  }
  if (scope === 'zone' && before.zone) return `${formatFindingCause(before.zone)} can no longer ${effect}`;
  if (!after.servers) {
    return `the search found no ${formatFaultCount(count)}${after.zone ? ', apart from a lost zone,' : ''} that can ${effect}`;
  }
  const zone = before.zone && !after.zone ? ', nor can a lost zone alone' : '';
  return `${formatFaultList(subtractFaultPairs(before, after)[0] ?? [])} can no longer ${effect}${zone}`;
}

function gainLimits(page: DesignPage, settings: SettingValues, { question, before, after }: Gain): string {
  const { asLongAs, fewestFaults, text = '' } = findMatchingAssumption(page, settings, question) ?? {};
  const remaining = formatCauseList(after);
  // The usual condition rules out cancelled waits, which would make a gain against one circular.
  if (remaining && subtractFaultPairs(before, after)[0]?.includes('cancelledWait')) {
    return joinSentences(`, but it can still happen with ${remaining}.`, stripMarkupExceptCode(text));
  }
  return joinSentences(
    asLongAs ? `, as long as ${stripMarkupExceptCode(asLongAs)}.` : ', but only under the model’s assumptions.',
    asLongAs ? '' : stripMarkupExceptCode(text),
    asLongAs && fewestFaults !== undefined ? `Otherwise, ${formatOutsideRiskClause(fewestFaults)}.` : '',
    remaining && `Either way, it can still happen with ${remaining}.`,
  );
}

/** What comes more easily after the change, according to the search. Empty if nothing does. */
export const describeSetbacks = ({ setbacks }: VerdictEffect): string =>
  setbacks.length === 0 ? '' : `With this change, ${setbacks.map(setbackClause).join(', and ')}.`;

function setbackClause({ before, after, criticalServers }: Setback): string {
  const { effect } = after.question;
  if (criticalServers.length > 0) return `a crash of ${criticalServers.join(' or ')} alone can ${effect}`;
  const further = listSingleFaults(after).filter((kind) => !before || !listSingleFaults(before).includes(kind));
  if (further.length > 0) return `${formatAnyOfFaults(further)} can ${effect}`;
  const finding =
    before && countFindingFaults(after.servers) < countFindingFaults(before.servers)
      ? after.servers
      : (after.zone ?? getEasiestFinding(after));
  return finding ? formatFindingClause(after.question, finding) : '';
}
