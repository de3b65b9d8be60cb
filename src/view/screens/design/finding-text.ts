/** Puts answers into sentences. A good answer always names the limit of the search, and never says "safe". */
import { capitalise } from '#base/capitalise.ts';
import { formatList } from '#base/format-list.ts';
import type { DesignPage } from '#content/compiled.ts';
import { listSingleFaults, type DesignAnswer, type Finding } from '#simulation/design/answers.ts';
import { faultNames, faultPlurals, MAX_SEARCH_FAULTS, type FaultKind } from '#simulation/design/faults.ts';
import type {
  DesignModel,
  DesignQuestion,
  DesignSetting,
  SettingValues,
  DesignConfig,
} from '#simulation/design/model.ts';
import { countFindingFaults } from '#simulation/design/risks.ts';
import { findMatchingAssumption, type OutsideRisk } from './assumptions.ts';

const numbers = ['no', 'one', 'two', 'three'];

/** "one fault", "two more faults" */
export const formatFaultCount = (count: number, more = ''): string =>
  `${numbers[count] ?? count} ${more}fault${count > 1 ? 's' : ''}`;

const UP_TO = `up to ${formatFaultCount(MAX_SEARCH_FAULTS)}`;

/** Each question has its own search, which only injects some of the model's kinds of fault. */
export const SEARCH_SCOPE_NOTE = `The search tries ${UP_TO}, but not every kind of fault for every question.`;

/** Lower ranks are more ordinary. Naming a rare fault when an everyday one is enough would understate the risk. */
const rarity: Readonly<Record<FaultKind, number>> = {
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

const rarityOf = (faults: readonly FaultKind[]): number => faults.reduce((sum, kind) => sum + rarity[kind], 0);

/** The kinds of fault that cause the harm on their own, including a lost zone, with the most ordinary first. */
export const listSufficientFaults = (answer: DesignAnswer): readonly FaultKind[] =>
  [...listSingleFaults(answer), ...(answer.zone?.faults.length === 1 ? answer.zone.faults : [])].toSorted(
    (one, other) => rarity[one] - rarity[other],
  );

export const clauseToSentence = (words: string): string => `${capitalise(words)}.`;

/** "a crash, a lost disk or a long pause" */
export const formatAnyOfFaults = (kinds: readonly FaultKind[]): string =>
  formatList(kinds.map((kind) => faultNames[kind])).replace(/ and (?!.* and )/, ' or ');

/** "one fault", or "a lost zone and two more faults". */
export function formatFindingCause({ faults }: Finding): string {
  if (!faults.includes('lostZone')) return formatFaultCount(faults.length);
  return faults.length === 1 ? 'a lost zone' : `a lost zone and ${formatFaultCount(faults.length - 1, 'more ')}`;
}

/** "one fault can lose an acknowledged write" */
export const formatFindingClause = ({ effect }: DesignQuestion, finding: Finding): string =>
  finding.faults.length === 0
    ? `this design can ${effect} without any fault`
    : `${formatFindingCause(finding)} can ${effect}`;

/** "One fault can lose an acknowledged write." */
export const formatFindingHeadline = (question: DesignQuestion, finding: Finding): string =>
  clauseToSentence(formatFindingClause(question, finding));

export const joinSentences = (...texts: readonly string[]): string => texts.filter(Boolean).join(' ');

export const formatOutsideRiskClause = (faults: number): string =>
  faults === 0 ? 'it can happen without any fault' : 'one fault can be enough';

export const describeRiskInPractice = ({ faults }: OutsideRisk): string =>
  `In practice, ${formatOutsideRiskClause(faults)}.`;

/** The sentence that follows a count of the model, which is about the question `named`. Empty without such a risk. */
export function describeOutsideRisk(risk: OutsideRisk | null, named: DesignQuestion | undefined): string {
  if (risk === null) return '';
  const { id, effect } = risk.answer.question;
  if (id === named?.id) return `Outside the model, ${formatOutsideRiskClause(risk.faults)}.`;
  return `Outside the model, ${risk.faults === 0 ? `this design can ${effect} without any fault` : `one fault can ${effect}`}.`;
}

/** Answers the question: "Yes, with two faults: a crash and a lost disk." */
export function describeFindingVerdict(finding: Finding): string {
  const { faults } = finding;
  if (faults.length === 0) return 'Yes, without any fault.';
  if (faults.includes('lostZone')) return `Yes, with ${formatFaultList(faults)}.`;
  return `Yes, with ${formatFaultCount(faults.length)}: ${formatFaultList(faults)}.`;
}

/** "two crashes and a lost disk" */
export function formatFaultList(faults: readonly FaultKind[]): string {
  const nameOf = (kind: FaultKind): string => {
    const count = faults.filter((each) => each === kind).length;
    return count === 1 ? faultNames[kind] : `${numbers[count]} ${faultPlurals[kind]}`;
  };
  return formatList([...new Set(faults)].map(nameOf));
}

/** Answers the question in a badge. A lost zone is named if it takes fewer faults than single servers do. */
export function formatAnswerBadge({ servers, zone }: DesignAnswer): string {
  const count = countFindingFaults(servers);
  const withZone = countFindingFaults(zone);
  if (withZone < count) return withZone === 1 ? 'Yes, 1 zone' : `Takes a zone + ${withZone - 1}`;
  if (servers === null) return 'Not found';
  return ['Yes, without a fault', 'Yes, 1 fault'][count] ?? `Takes ${count} faults`;
}

/** "a crash or a lost zone", or "two faults, such as two crashes". Empty if the search found nothing. */
export function formatCauseList(answer: DesignAnswer): string {
  const { servers, zone, pairs } = answer;
  if (countFindingFaults(servers) === 1) return formatAnyOfFaults(listSufficientFaults(answer));
  const likeliest = pairs.toSorted((one, other) => rarityOf(one) - rarityOf(other)).slice(0, 2);
  const examples = servers && (pairs.length > 0 ? likeliest : [servers.faults]).map(formatFaultList).join(', or ');
  return [
    zone && formatFaultList(zone.faults),
    examples && `${formatFaultCount(countFindingFaults(servers))}, such as ${examples}`,
  ]
    .filter(Boolean)
    .join(', or ');
}

/** The line under a question. It never lists a fault as harmless, because the search may not have tried that kind. */
export function describeAnswerCauses(answer: DesignAnswer): string {
  const { question, servers } = answer;
  const causes = formatCauseList(answer);
  // If no fault is needed, or the question already names it, the outcome says more.
  if (servers && (servers.faults.length === 0 || question.text.includes(causes))) return servers.outcome;
  return clauseToSentence(causes || `searched with ${UP_TO}`);
}

/** The line under a question whose badge doesn't give the model's count. */
export const describeModelFaultCount = (answer: DesignAnswer): string =>
  formatCauseList(answer)
    ? `In the model, it takes ${formatCauseList(answer)}.`
    : `Not found in the model, with ${UP_TO}.`;

/** What could lower the count of an answer, as markup. Nothing can if the harm takes no fault. */
export function getAssumptionText(
  page: DesignPage,
  settings: SettingValues,
  { question, servers }: DesignAnswer,
): string {
  if (servers?.faults.length === 0) return '';
  return findMatchingAssumption(page, settings, question.id)?.text ?? '';
}

/** The whole answer in one or two sentences that need no question before them. */
export function formatAnswerHeadline({ question, servers, zone }: DesignAnswer): string {
  const found = [servers, zone].flatMap((finding) => (finding ? formatFindingHeadline(question, finding) : []));
  return found.length > 0 ? found.join(' ') : `With ${UP_TO}, the search found no way to ${question.effect}.`;
}

/** What the search did not try, as a sentence, or an empty text. */
export const describeExcludedFaults = ({ ruledOut }: Pick<DesignConfig, 'ruledOut'>): string =>
  ruledOut.length === 0 ? '' : `You excluded ${formatList(ruledOut.map((kind) => faultNames[kind]))} from the search.`;

/** One line for each setting, such as "`acks`: all". The only markup in them is code. */
export const formatSettingLines = (
  model: DesignModel,
  { settings }: Pick<DesignConfig, 'settings'>,
): readonly string[] =>
  model.settings.flatMap((setting) => {
    const choice = getSettingChoiceLabel(setting, settings);
    return choice === undefined ? [] : formatSettingLine(setting, choice);
  });

export const formatSettingLine = ({ label, isCode }: DesignSetting, choice: string): string =>
  `${isCode ? `\`${label}\`` : label}${label.endsWith('?') ? '' : ':'} ${choice}`;

/** `undefined` if the setting does not apply. */
export const getSettingChoiceLabel = ({ id, choices }: DesignSetting, settings: SettingValues): string | undefined =>
  choices(settings).find(({ value }) => value === settings[id])?.label;

/** The faults of a run in sentences. Its other steps can be watched. */
export const describeFaultSteps = ({ steps }: Finding): string =>
  steps.flatMap(({ sentence, fault }) => (fault === null ? [] : `${sentence}.`)).join(' ');
