/** Puts answers into sentences. A good answer always names the limit of the search, and never says "safe". */
import { capitalized } from '#base/capitalized.ts';
import { counted } from '#base/counted.ts';
import { listed } from '#base/listed.ts';
import type { DesignPage } from '#content/compiled.ts';
import { singleFaults, type DesignAnswer, type Finding } from '#design/answers.ts';
import { faultNames, faultPlurals, MOST_FAULTS, type FaultKind } from '#design/faults.ts';
import type { DesignModel, DesignQuestion, Setting, SettingValues, SetUp } from '#design/model.ts';
import { easiestFinding, worstRisk } from '#design/risks.ts';
import { fittingAssumption, worstOutsideRisk, type OutsideRisk } from './outside-counts.ts';

const numbers = ['no', 'one', 'two', 'three'];

/** "one fault", "two more faults" */
export const faultCount = (count: number, more = ''): string =>
  `${numbers[count] ?? count} ${more}fault${count > 1 ? 's' : ''}`;

const UP_TO = `up to ${faultCount(MOST_FAULTS)}`;

const NONE_FOUND = `The solver finds no way with ${UP_TO}.`;

export const asSentence = (words: string): string => `${capitalized(words)}.`;

/** "a crash, a lost disk or a long pause" */
export const anyOf = (kinds: readonly FaultKind[]): string =>
  listed(kinds.map((kind) => faultNames[kind])).replace(/ and (?!.* and )/, ' or ');

/** "one fault", or "a lost zone and two more faults". */
export function causeOf({ faults }: Finding): string {
  if (!faults.includes('lostZone')) return faultCount(faults.length);
  return faults.length === 1 ? 'a lost zone' : `a lost zone and ${faultCount(faults.length - 1, 'more ')}`;
}

/** "one fault can lose a confirmed write" */
export const findingClause = ({ effect }: DesignQuestion, finding: Finding): string =>
  finding.faults.length === 0 ? `this design can ${effect} without any fault` : `${causeOf(finding)} can ${effect}`;

/** "One fault can lose a confirmed write." */
export const findingHeadline = (question: DesignQuestion, finding: Finding): string =>
  asSentence(findingClause(question, finding));

export const sentences = (...texts: readonly string[]): string => texts.filter(Boolean).join(' ');

/** The sentence that follows a count of the model, which is about the question `named`. Empty without such a risk. */
export function outsideWords(risk: OutsideRisk | null, named: DesignQuestion | undefined): string {
  if (risk === null) return '';
  const { id, effect } = risk.answer.question;
  if (id === named?.id) return `Outside the model, ${risk.faults === 0 ? 'it needs no fault' : 'one fault is enough'}.`;
  return `Outside the model, ${risk.faults === 0 ? `this design can ${effect} without any fault` : `one fault can ${effect}`}.`;
}

/** The worst risk that the search has found, and a second sentence if the small print names a worse one. */
export function verdictHeadline(page: DesignPage, setUp: SetUp, answers: readonly DesignAnswer[]): string {
  const worst = worstRisk(answers);
  const finding = worst && easiestFinding(worst);
  const found = worst && finding ? findingClause(worst.question, finding) : `the solver finds no harm with ${UP_TO}`;
  return sentences(
    asSentence(setUp.ruledOut.length > 0 ? `apart from the faults that you excluded, ${found}` : found),
    outsideWords(worstOutsideRisk(page, setUp.settings, answers), worst?.question),
  );
}

/** Answers the question: "Yes, with two faults: a crash and a lost disk." */
export function findingVerdict(finding: Finding): string {
  const { faults } = finding;
  if (faults.length === 0) return 'Yes, without any fault.';
  if (faults.includes('lostZone')) return `Yes, with ${faultList(faults)}.`;
  return `Yes, with ${faultCount(faults.length)}: ${faultList(faults)}.`;
}

/** "two crashes and a lost disk" */
export function faultList(faults: readonly FaultKind[]): string {
  const nameOf = (kind: FaultKind): string => {
    const count = faults.filter((each) => each === kind).length;
    return count === 1 ? faultNames[kind] : `${numbers[count]} ${faultPlurals[kind]}`;
  };
  return listed([...new Set(faults)].map(nameOf));
}

/** The least that does the harm, as a label. A lost zone is named if it is less than the faults of single servers. */
export function countLabel(answer: DesignAnswer, outside: OutsideRisk | null = null): string {
  const faults = easiestFinding(answer)?.faults;
  if (faults === undefined) return outside ? 'Outside the model' : 'None found';
  if (faults.includes('lostZone')) {
    const zone = faults.length === 1 ? 'A lost zone' : `A zone + ${faults.length - 1}`;
    return outside ? `${zone} or less` : zone;
  }
  const count = faults.length === 0 ? 'No fault' : counted(faults.length, 'fault');
  return outside ? `${count} or ${faults.length === 1 ? 'none' : 'fewer'}` : count;
}

/** Which faults do the harm, in sentences that follow its count. */
export function causeWords(answer: DesignAnswer): string {
  const { servers, zone, pairs } = answer;
  if (servers?.faults.length === 0) return servers.outcome;
  if (servers?.faults.length === 1)
    return `In the model, ${anyOf([...singleFaults(answer), ...(zone?.faults ?? [])])} is enough.`;
  const ways = servers ? (pairs.length > 0 ? pairs.slice(0, 2) : [servers.faults]).map(faultList).join(', or ') : '';
  if (!zone)
    return servers ? `In the model, it takes ${faultCount(servers.faults.length)}, such as ${ways}.` : NONE_FOUND;
  const otherwise = servers
    ? `it takes ${faultCount(servers.faults.length)}, such as ${ways}`
    : `the solver finds no way with ${UP_TO}`;
  return `In the model, ${causeOf(zone)} can do it. Without a lost zone, ${otherwise}.`;
}

/** What could lower the count of an answer, as markup. Nothing can if the harm takes no fault. */
export function assumptionOf(page: DesignPage, settings: SettingValues, { question, servers }: DesignAnswer): string {
  if (servers?.faults.length === 0) return '';
  return fittingAssumption(page, settings, question.id)?.text ?? '';
}

/** The whole answer in one or two sentences that need no question before them. */
export function answerHeadline({ question, servers, zone }: DesignAnswer): string {
  const found = [servers, zone].flatMap((finding) => (finding ? findingHeadline(question, finding) : []));
  return found.length > 0 ? found.join(' ') : asSentence(`in the model, ${UP_TO} cannot ${question.effect}`);
}

/** What the search did not try, as a sentence, or an empty text. */
export const ruledOutWords = ({ ruledOut }: Pick<SetUp, 'ruledOut'>): string =>
  ruledOut.length === 0 ? '' : `You excluded ${listed(ruledOut.map((kind) => faultNames[kind]))} from the search.`;

/** One line for each setting, such as "`acks`: all". The only markup in them is code. */
export const settingLines = (model: DesignModel, { settings }: Pick<SetUp, 'settings'>): readonly string[] =>
  model.settings.flatMap((setting) => {
    const choice = choiceLabel(setting, settings);
    return choice === undefined ? [] : settingLine(setting, choice);
  });

export const settingLine = ({ label, isCode }: Setting, choice: string): string =>
  `${isCode ? `\`${label}\`` : label}${label.endsWith('?') ? '' : ':'} ${choice}`;

/** `undefined` if the setting does not apply. */
export const choiceLabel = ({ id, choices }: Setting, settings: SettingValues): string | undefined =>
  choices(settings).find(({ value }) => value === settings[id])?.label;

/** The faults of a run in sentences. Its other steps can be watched. */
export const faultSentences = ({ steps }: Finding): string =>
  steps.flatMap(({ sentence, fault }) => (fault === null ? [] : `${sentence}.`)).join(' ');
