/**
 * Puts the search's answers into sentences. Good news always states the limit of the search, and never says "safe".
 *
 * Each question asks whether a harm, such as a lost write, can happen. Its answer has up to two main findings, which
 * are runs that cause the harm with the fewest faults: `servers` loses no zone, and `zone` loses one.
 */
import { capitalise } from '#base/capitalise.ts';
import { formatList } from '#base/format-list.ts';
import type { DesignPage } from '#content/compiled.ts';
import { listSingleFaults, type DesignAnswer, type Finding } from '#optional/design/rules/answers.ts';
import { faultNames, faultPlurals, MAX_SEARCH_FAULTS, type FaultKind } from '#optional/design/rules/faults.ts';
import type {
  DesignModel,
  DesignQuestion,
  DesignSetting,
  SettingValues,
  DesignConfig,
} from '#optional/design/rules/model.ts';
import { countFindingFaults } from '#optional/design/rules/risks.ts';
import { findMatchingAssumption, type OutsideRisk } from './assumptions.ts';

const numberWords = ['no', 'one', 'two', 'three'];

/** Returns text such as "one fault" or, if `modifier` is 'more ', "two more faults". */
export const formatFaultCount = (count: number, modifier = ''): string =>
  `${numberWords[count] ?? count} ${modifier}fault${count > 1 ? 's' : ''}`;

const SEARCH_LIMIT_PHRASE = `up to ${formatFaultCount(MAX_SEARCH_FAULTS)}`;

/** Each question has its own search, which only injects some of the model's kinds of fault. */
export const SEARCH_SCOPE_NOTE = `The search tries ${SEARCH_LIMIT_PHRASE}, but not every kind of fault for every question.`;

/** Lower ranks are more common. Naming a rare fault when an everyday one is enough would understate the risk. */
const rarityByFault: Readonly<Record<FaultKind, number>> = {
  lostMessage: 0,
  crash: 1,
  cut: 2,
  pause: 3,
  cancelledWait: 4,
  skewedClock: 5,
  powerLoss: 6,
  lostDisk: 7,
  lostZone: 8,
};

const sumRarity = (faults: readonly FaultKind[]): number => faults.reduce((sum, kind) => sum + rarityByFault[kind], 0);

/** Returns the kinds of fault that cause the harm on their own, including a lost zone, with the commonest first. */
export const listSufficientFaults = (answer: DesignAnswer): readonly FaultKind[] =>
  [...listSingleFaults(answer), ...(answer.zone?.faults.length === 1 ? answer.zone.faults : [])].toSorted(
    (a, b) => rarityByFault[a] - rarityByFault[b],
  );

export const clauseToSentence = (clause: string): string => `${capitalise(clause)}.`;

/** Returns a list such as "a crash, a lost disk or a long pause". The regex turns the last "and" into "or". */
export const formatAnyOfFaults = (kinds: readonly FaultKind[]): string =>
  formatList(kinds.map((kind) => faultNames[kind])).replace(/ and (?!.* and )/, ' or ');

/** Returns text such as "one fault" or "a lost zone and two more faults". */
export function formatFindingCause({ faults }: Finding): string {
  if (!faults.includes('lostZone')) return formatFaultCount(faults.length);
  return faults.length === 1 ? 'a lost zone' : `a lost zone and ${formatFaultCount(faults.length - 1, 'more ')}`;
}

/** Returns a clause such as "one fault can lose an acknowledged write". */
export const formatFindingClause = ({ effect }: DesignQuestion, finding: Finding): string =>
  finding.faults.length === 0
    ? `this design can ${effect} without any fault`
    : `${formatFindingCause(finding)} can ${effect}`;

/** Returns a sentence such as "One fault can lose an acknowledged write." */
export const formatFindingHeadline = (question: DesignQuestion, finding: Finding): string =>
  clauseToSentence(formatFindingClause(question, finding));

export const joinSentences = (...texts: readonly string[]): string => texts.filter(Boolean).join(' ');

/** `faults` is the number of faults that the harm takes outside the model: 0 or 1. */
export const formatOutsideRiskClause = (faults: number): string =>
  faults === 0 ? 'it can happen without any fault' : 'one fault can be enough';

export const describeRiskInPractice = ({ faults }: OutsideRisk): string =>
  `In practice, ${formatOutsideRiskClause(faults)}.`;

/**
 * Returns the sentence that follows the model's fault count for `currentQuestion`, or '' if there's no risk outside the
 * model. It only names the harm if the risk is about a different question.
 */
export function describeOutsideRisk(risk: OutsideRisk | null, currentQuestion: DesignQuestion | undefined): string {
  if (risk === null) return '';
  const { id, effect } = risk.answer.question;
  if (id === currentQuestion?.id) return `Outside the model, ${formatOutsideRiskClause(risk.faults)}.`;
  return `Outside the model, ${risk.faults === 0 ? `this design can ${effect} without any fault` : `one fault can ${effect}`}.`;
}

/** Answers the question in a sentence such as "Yes, with two faults: a crash and a lost disk." */
export function describeFindingVerdict(finding: Finding): string {
  const { faults } = finding;
  if (faults.length === 0) return 'Yes, without any fault.';
  if (faults.includes('lostZone')) return `Yes, with ${formatFaultList(faults)}.`;
  return `Yes, with ${formatFaultCount(faults.length)}: ${formatFaultList(faults)}.`;
}

/** Returns a list such as "two crashes and a lost disk". */
export function formatFaultList(faults: readonly FaultKind[]): string {
  const formatKind = (kind: FaultKind): string => {
    const count = faults.filter((fault) => fault === kind).length;
    return count === 1 ? faultNames[kind] : `${numberWords[count]} ${faultPlurals[kind]}`;
  };
  return formatList([...new Set(faults)].map(formatKind));
}

/** Returns the answer as badge text. It mentions a lost zone if the run with one takes fewer faults. */
export function formatAnswerBadge({ servers, zone }: DesignAnswer): string {
  const serverFaultCount = countFindingFaults(servers);
  const zoneFaultCount = countFindingFaults(zone);
  if (zoneFaultCount < serverFaultCount) {
    return zoneFaultCount === 1 ? 'Yes, 1 zone' : `Takes a zone + ${zoneFaultCount - 1}`;
  }
  if (servers === null) return 'Not found';
  return ['Yes, without a fault', 'Yes, 1 fault'][serverFaultCount] ?? `Takes ${serverFaultCount} faults`;
}

/**
 * Returns text such as "a crash or a lost zone" or "two faults, such as two crashes". Empty if the search found no run,
 * or if the harm needs no fault.
 */
export function formatCauseList(answer: DesignAnswer): string {
  const { servers, zone, pairs } = answer;
  if (countFindingFaults(servers) === 1) return formatAnyOfFaults(listSufficientFaults(answer));
  const likeliestPairs = pairs.toSorted((a, b) => sumRarity(a) - sumRarity(b)).slice(0, 2);
  const examples = servers && (pairs.length > 0 ? likeliestPairs : [servers.faults]).map(formatFaultList).join(', or ');
  return [
    zone && formatFaultList(zone.faults),
    examples && `${formatFaultCount(countFindingFaults(servers))}, such as ${examples}`,
  ]
    .filter(Boolean)
    .join(', or ');
}

/**
 * Returns the line under a question, which normally names the faults that cause its harm. It never calls a fault
 * harmless, as the search may not have tried that kind.
 */
export function describeAnswerCauses(answer: DesignAnswer): string {
  const { question, servers } = answer;
  const causes = formatCauseList(answer);
  // If the harm needs no fault, or the question already names the fault, the outcome is more informative.
  if (servers && (servers.faults.length === 0 || question.text.includes(causes))) return servers.outcome;
  return clauseToSentence(causes || `searched with ${SEARCH_LIMIT_PHRASE}`);
}

/** Names the kinds of fault that a question's search injected. Its answer says nothing about any other kind. */
export const describeTriedFaults = (kinds: readonly FaultKind[]): string =>
  `Tried: ${formatList(kinds.map((kind) => faultPlurals[kind])) || 'no faults'}.`;

/** Replaces `describeAnswerCauses` under a question whose badge says "At risk" instead of the model's fault count. */
export const describeModelFaultCount = (answer: DesignAnswer): string =>
  formatCauseList(answer)
    ? `In the model, it takes ${formatCauseList(answer)}.`
    : `Not found in the model, with ${SEARCH_LIMIT_PHRASE}.`;

/**
 * Returns the caveat, as markup, that says what could lower an answer's fault count. It's empty if there's no such
 * caveat, or if the harm needs no fault anyway.
 */
export function getAssumptionText(
  page: DesignPage,
  settings: SettingValues,
  { question, servers }: DesignAnswer,
): string {
  if (servers?.faults.length === 0) return '';
  return findMatchingAssumption(page, settings, question.id)?.text ?? '';
}

/** Returns the whole answer in one or two sentences that make sense without the question. */
export function formatAnswerHeadline({ question, servers, zone }: DesignAnswer): string {
  const sentences = [servers, zone].flatMap((finding) => (finding ? formatFindingHeadline(question, finding) : []));
  return sentences.length > 0
    ? sentences.join(' ')
    : `With ${SEARCH_LIMIT_PHRASE}, the search found no way to ${question.effect}.`;
}

/** Returns a sentence about the faults that the learner excluded from the search, or '' if there are none. */
export const describeExcludedFaults = ({ ruledOut }: Pick<DesignConfig, 'ruledOut'>): string =>
  ruledOut.length === 0 ? '' : `You excluded ${formatList(ruledOut.map((kind) => faultNames[kind]))} from the search.`;

/** Returns one line per setting, such as "`acks`: all". The only markup is backticks for code. */
export const formatSettingLines = (
  model: DesignModel,
  { settings }: Pick<DesignConfig, 'settings'>,
): readonly string[] =>
  model.settings.flatMap((setting) => {
    const choice = getSettingChoiceLabel(setting, settings);
    return choice === undefined ? [] : formatSettingLine(setting, choice);
  });

/** Returns text such as "`acks`: all". A label that's a question gets no colon. */
export const formatSettingLine = ({ label, isCode }: DesignSetting, choice: string): string =>
  `${isCode ? `\`${label}\`` : label}${label.endsWith('?') ? '' : ':'} ${choice}`;

/** Returns the label of the setting's current value, or `undefined` if the setting doesn't apply. */
export const getSettingChoiceLabel = ({ id, choices }: DesignSetting, settings: SettingValues): string | undefined =>
  choices(settings).find(({ value }) => value === settings[id])?.label;

/** Describes only the steps of a run that are faults. The learner can watch the run to see the others. */
export const describeFaultSteps = ({ steps }: Finding): string =>
  steps.flatMap(({ sentence, fault }) => (fault === null ? [] : `${sentence}.`)).join(' ');
