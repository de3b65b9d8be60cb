/** Says how the verdict differs with an alternative. Backticks in the sentences mark code. */
import { listed } from '#base/listed.ts';
import type { DesignPage } from '#content/compiled.ts';
import type { Change } from '#content/design.ts';
import type { Alternative, VerdictEffect, Gain, Setback } from '#design/alternatives.ts';
import { pairsOnlyIn, singleFaults } from '#design/answers.ts';
import type { DesignModel, SettingValues, SetUp } from '#design/model.ts';
import { countOf, easiestFinding } from '#design/risks.ts';
import { unseenLossesOf } from '#design/unseen-losses.ts';
import {
  anyOf,
  asSentence,
  causeOf,
  choiceLabel,
  faultCount,
  faultList,
  findingClause,
  sentences,
  settingLine,
} from './finding-words.ts';
import { fittingAssumption } from './outside-counts.ts';
import { withCodeOnly } from './with-code-only.ts';

export const changesOf = ({ advice = [] }: DesignPage, { changes }: Alternative): readonly Change[] =>
  changes.flatMap((id) => advice.filter((change) => change.id === id));

export const alternativeTitle = (page: DesignPage, alternative: Alternative): string =>
  changesOf(page, alternative)
    .map(({ title }) => title)
    .join(' + ');

/** A line for every setting that differs, so that no change is made silently, least of all where a new server stands. */
export function differenceLines(model: DesignModel, before: SettingValues, after: SettingValues): readonly string[] {
  return model.settings.flatMap((setting) => {
    const [was, now] = [choiceLabel(setting, before), choiceLabel(setting, after)];
    if (now === undefined || now === was || setting.operating) return [];
    return settingLine(setting, was === undefined ? now : `${now} (yours: ${was})`);
  });
}

/** The losses that the model does not see, and that only come with the changed settings. */
export function newUnseenLosses({ model, settings }: SetUp, after: SettingValues): readonly string[] {
  const known = unseenLossesOf(model, settings);
  return unseenLossesOf(model, after).filter((loss) => !known.includes(loss));
}

/** The first gain in a few words, for the row of an alternative. It also says what is still enough outside the model, and the cost. */
export function effectLabel(page: DesignPage, effect: VerdictEffect): string {
  const [gain] = effect.gains;
  if (!gain) return '';
  const outside = fittingAssumption(page, effect.settings, gain.question)?.fewestFaults ?? Infinity;
  const still = `Outside the model, ${outside === 0 ? 'it still needs no fault' : 'one fault can still do it'}.`;
  const cost = costClause(effect);
  return sentences(
    asSentence(gainLabel(gain)),
    outside <= countOf(gain.before[gain.scope]) ? still : '',
    cost && asSentence(cost),
  );
}

/** "it gets easier to stop writing", or an empty text if the search finds nothing that gets worse. */
export const costClause = ({ setbacks }: VerdictEffect): string =>
  setbacks.length === 0 ? '' : `it gets easier to ${listed(setbacks.map(({ after }) => after.question.effect))}`;

function gainLabel({ scope, before, after }: Gain): string {
  const count = countOf(before[scope]);
  if (scope === 'zone') return count === 1 ? 'A lost zone can no longer do it' : 'A lost zone makes it no easier';
  if (count === 0) return 'It takes at least one fault';
  if (after.servers === null) return `It takes more than ${faultCount(count)}`;
  return `Still ${faultCount(count)}, but fewer kinds of fault do it`;
}

/** What the alternative achieves against the risk of its first gain, in one sentence with the limit of that promise. */
export function gainWords(page: DesignPage, { gains, settings }: VerdictEffect): string {
  const [first] = gains;
  if (!first) return '';
  const others = [...new Set(gains.map(({ before }) => before.question))].filter(({ id }) => id !== first.question);
  const also = others.length > 0 ? `It also gets harder to ${listed(others.map(({ effect }) => effect))}.` : '';
  const clause = fittingAssumption(page, settings, first.question)?.asLongAs;
  const limit = clause ? `as long as ${withCodeOnly(clause)}` : 'within the limits of this model';
  return `${asSentence(`${limit}, ${gainClause(first)}`)} ${also}`.trim();
}

function gainClause({ scope, before, after }: Gain): string {
  const { effect } = before.question;
  const finding = before[scope];
  if (scope === 'zone' && finding)
    return `${causeOf(finding)} can then no longer ${effect}${after.servers ? `, but ${causeOf(after.servers)} of a server can` : ''}`;
  const zone = after.zone?.faults ?? [];
  const remaining = [...singleFaults(after), ...(zone.length === 1 ? zone : [])];
  const count = countOf(finding);
  if (count === 0)
    return remaining.length > 0 ? `it then takes ${anyOf(remaining)} to ${effect}` : `one fault then cannot ${effect}`;
  if (count === 2 && after.servers)
    return `${faultList(pairsOnlyIn(before, after)[0] ?? [])} can then no longer ${effect}, but ${faultList(after.pairs[0] ?? [])} still can`;
  const gone = after.servers
    ? anyOf(singleFaults(before).filter((kind) => !remaining.includes(kind)))
    : faultCount(count);
  const still = remaining.length > 0 ? anyOf(remaining) : after.zone && causeOf(after.zone);
  return `${gone} can then no longer ${effect}${still ? `, but ${still} still can` : ''}`;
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
