/** Says how the verdict differs with an alternative. Backticks in the sentences mark code. */
import { listed } from '#base/format-list.ts';
import type { DesignPage } from '#content/compiled.ts';
import type { Change } from '#content/simulations/design.ts';
import type { Alternative, VerdictEffect, Gain, Setback } from '#simulation/design/alternatives.ts';
import { pairsOnlyIn, singleFaults } from '#simulation/design/answers.ts';
import { settingsAfter } from '#simulation/design/change-rules.ts';
import { holds } from '#simulation/design/condition.ts';
import type { Setting, SettingValues, SetUp } from '#simulation/design/model.ts';
import { countOf, easiestFinding } from '#simulation/design/risks.ts';
import { unseenLossesOf } from '#simulation/design/unseen-losses.ts';
import {
  anyOf,
  causeList,
  causeOf,
  choiceLabel,
  faultCount,
  faultList,
  findingClause,
  outsideClause,
  sentences,
  settingLine,
  sufficientFaults,
} from './finding-text.ts';
import type { Design } from './load-design.ts';
import { fittingAssumption } from './assumptions.ts';
import { withCodeOnly } from './strip-markup.ts';

type Compared = Pick<Design, 'model' | 'page'>;

export interface Difference {
  readonly setting: Setting;
  /** Absent if the setting only applies to the alternative. */
  readonly yours: string | undefined;
  readonly other: string;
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

export const changesOf = ({ advice = [] }: DesignPage, { changes }: Alternative): readonly Change[] =>
  changes.flatMap((id) => advice.filter((change) => change.id === id));

export const alternativeTitle = (page: DesignPage, alternative: Alternative): string =>
  changesOf(page, alternative)
    .map(({ title }) => title)
    .join(' + ');

/** Every setting that differs, so that nothing changes silently, least of all where a new server goes. */
export function differencesOf(
  design: Compared,
  before: SettingValues,
  alternative: Alternative,
): readonly Difference[] {
  const chosen = chosenSettingIds(design, before, alternative);
  return design.model.settings.flatMap((setting) => {
    const yours = choiceLabel(setting, before);
    const other = choiceLabel(setting, alternative.settings);
    if (other === undefined || other === yours || setting.operating) return [];
    return { setting, yours, other, isAssumed: yours === undefined && !chosen.includes(setting.id) };
  });
}

function chosenSettingIds(
  { model, page }: Compared,
  before: SettingValues,
  alternative: Alternative,
): readonly string[] {
  let settings = before;
  return changesOf(page, alternative).flatMap((change) => {
    const applied = change.cases.find(({ when }) => holds(when, settings));
    settings = settingsAfter(model, settings, change) ?? settings;
    return Object.keys(applied?.set ?? {});
  });
}

/** "`acks`: 1 → all; Replicas: 1 → 3. Also assumed: …" */
export const differenceWords = (differences: readonly Difference[]): string =>
  sentences(differenceList(differences.filter(({ isAssumed }) => !isAssumed)), assumedWords(differences));

export function assumedWords(differences: readonly Difference[]): string {
  const assumed = differences.filter(({ isAssumed }) => isAssumed);
  return assumed.length === 0 ? '' : `Also assumed: ${differenceList(assumed)}`;
}

const differenceList = (differences: readonly Difference[]): string =>
  `${differences.map(({ setting, yours, other }) => settingLine(setting, yours ? `${yours} → ${other}` : other)).join('; ')}.`;

/** The losses that the model does not see, and that only come with the changed settings. */
export function newUnseenLosses({ model, settings }: SetUp, after: SettingValues): readonly string[] {
  const known = unseenLossesOf(model, settings);
  return unseenLossesOf(model, after).filter((loss) => !known.includes(loss));
}

/** "it gets easier to stop writing", or an empty text if the search finds nothing that gets worse. */
export const costClause = ({ setbacks }: VerdictEffect): string =>
  setbacks.length === 0 ? '' : `it gets easier to ${listed(setbacks.map(({ after }) => after.question.effect))}`;

/** One passage for each harm that gets harder to cause. A combination may also help against harms that it doesn't list. */
export const gainTexts = (page: DesignPage, { gains, settings }: VerdictEffect): readonly GainText[] =>
  [...new Set(gains.map(({ question }) => question))].flatMap((id) => {
    const own = gains.filter(({ question }) => question === id);
    const deepest = own.find(({ scope }) => scope === 'servers') ?? own[0];
    return deepest ? { result: gainClause(deepest), limits: gainLimits(page, settings, deepest) } : [];
  });

export const gainWords = (page: DesignPage, effect: VerdictEffect): string =>
  gainTexts(page, effect)
    .map(({ result, limits }) => `In the model, ${result}${limits}`)
    .join('\n');

function gainClause({ scope, before, after }: Gain): string {
  const { effect } = before.question;
  const count = countOf(before[scope]);
  if (count <= 1 && sufficientFaults(after).length === 0) {
    return `the search found no single fault${countOf(before.zone) === 1 ? ', not even a lost zone,' : ''} that can ${effect}`;
  }
  if (count === 0) return `it takes at least one fault to ${effect}`;
  if (count === 1) {
    return `${anyOf(sufficientFaults(before).filter((kind) => !sufficientFaults(after).includes(kind)))} can no longer ${effect}`;
  }
  if (scope === 'zone' && before.zone) return `${causeOf(before.zone)} can no longer ${effect}`;
  if (!after.servers) {
    return `the search found no ${faultCount(count)}${after.zone ? ', apart from a lost zone,' : ''} that can ${effect}`;
  }
  const zone = before.zone && !after.zone ? ', nor can a lost zone alone' : '';
  return `${faultList(pairsOnlyIn(before, after)[0] ?? [])} can no longer ${effect}${zone}`;
}

function gainLimits(page: DesignPage, settings: SettingValues, { question, before, after }: Gain): string {
  const { asLongAs, fewestFaults, text = '' } = fittingAssumption(page, settings, question) ?? {};
  const remaining = causeList(after);
  // The usual condition rules out cancelled waits, which would make a gain against one circular.
  if (remaining && pairsOnlyIn(before, after)[0]?.includes('cancelledWait')) {
    return sentences(`, but it can still happen with ${remaining}.`, withCodeOnly(text));
  }
  return sentences(
    asLongAs ? `, as long as ${withCodeOnly(asLongAs)}.` : ', but only under the model’s assumptions.',
    asLongAs ? '' : withCodeOnly(text),
    asLongAs && fewestFaults !== undefined ? `Otherwise, ${outsideClause(fewestFaults)}.` : '',
    remaining && `Either way, it can still happen with ${remaining}.`,
  );
}

/** What comes more easily after the change, according to the search. Empty if nothing does. */
export const setbackWords = ({ setbacks }: VerdictEffect): string =>
  setbacks.length === 0 ? '' : `With this change, ${setbacks.map(setbackClause).join(', and ')}.`;

function setbackClause({ before, after, criticalServers }: Setback): string {
  const { effect } = after.question;
  if (criticalServers.length > 0) return `a crash of ${criticalServers.join(' or ')} alone can ${effect}`;
  const further = singleFaults(after).filter((kind) => !before || !singleFaults(before).includes(kind));
  if (further.length > 0) return `${anyOf(further)} can ${effect}`;
  const finding =
    before && countOf(after.servers) < countOf(before.servers) ? after.servers : (after.zone ?? easiestFinding(after));
  return finding ? findingClause(after.question, finding) : '';
}
