/** The text and colour of the verdict's panel. The headline is about data, and good news always comes with its conditions. */
import { assert } from '#base/assert.ts';
import type { DesignPage } from '#content/compiled.ts';
import type { DesignAnswer } from '#simulation/design/answers.ts';
import { faultNames } from '#simulation/design/faults.ts';
import type { DesignConfig } from '#simulation/design/model.ts';
import { countFindingFaults, getEasiestFinding, rankAnswers } from '#simulation/design/risks.ts';
import { listUnseenLosses } from '#simulation/design/unseen-losses.ts';
import {
  clauseToSentence,
  describeOutsideRisk,
  describeExcludedFaults,
  SEARCH_SCOPE_NOTE,
  joinSentences,
  listSufficientFaults,
} from './finding-text.ts';
import { findMatchingAssumption, findOutsideRisk, type OutsideRisk } from './assumptions.ts';
import { stripMarkupExceptCode } from './strip-markup.ts';

/** Backticks mark code, and a part that doesn't apply is empty. */
export interface VerdictText {
  /** The harm that the headline is about. */
  readonly answer: DesignAnswer;
  readonly tone: 'red' | 'amber' | 'indigo' | 'grey';
  readonly headline: string;
  readonly conditions: string;
  /** The loss that takes the fewest faults outside the model, if that's fewer than the search found. */
  readonly outsideRisk: OutsideRisk | undefined;
  readonly outsideWarning: string;
  readonly unseenLossWarning: string;
  /** An outage that takes at most one fault, and a loss that the headline's faults don't account for. */
  readonly otherHarms: string;
  /** What the search left out. */
  readonly scope: string;
}

export const UNSEEN_LOSSES_WARNING = 'There are also ways to lose or corrupt data that the model can’t see.';

export const takesAtMostOneFault = (answer: DesignAnswer): boolean =>
  countFindingFaults(getEasiestFinding(answer)) <= 1;

export function buildVerdictText(page: DesignPage, setUp: DesignConfig, answers: readonly DesignAnswer[]): VerdictText {
  const [answer] = rankAnswers(answers);
  assert(answer !== undefined, 'every configuration has a question');
  const isBad = takesAtMostOneFault(answer);
  const outside = outsideLosses(page, setUp, answers);
  const [outsideRisk] = outside;
  const hasUnseen = listUnseenLosses(setUp.model, setUp.settings).length > 0;
  const outage = nearestOutage(answers);
  const hasWarning = outsideRisk || hasUnseen || !hasOutsideCounts(page) || (outage && !outage.question.isTradeOff);
  const hasExclusions = setUp.ruledOut.length > 0;
  const clause = isBad ? harmClause(answer) : `the search found no single fault that can ${answer.question.effect}`;
  return {
    answer,
    tone: isBad ? 'red' : goodNewsTone(Boolean(hasWarning), hasExclusions),
    headline: clauseToSentence(hasExclusions ? `apart from the faults that you excluded, ${clause}` : clause),
    conditions: isBad ? '' : conditionWords(page, setUp, [answer, ...outside.map((risk) => risk.answer)]),
    outsideRisk,
    outsideWarning: outsideRisk ? outsideWarning(outsideRisk, answer) : '',
    unseenLossWarning: hasUnseen && !(isBad && outsideRisk) ? UNSEEN_LOSSES_WARNING : '',
    otherHarms: joinSentences(otherLossWords(answer, answers), outage ? outageWords(outage, isBad) : ''),
    scope: joinSentences(describeExcludedFaults(setUp), isBad ? '' : SEARCH_SCOPE_NOTE),
  };
}

/** Everything that follows the headline, for screen readers. */
export const formatVerdictDetails = ({
  conditions,
  outsideWarning: outside,
  unseenLossWarning,
  otherHarms,
  scope,
}: VerdictText): string => joinSentences(conditions, outside, unseenLossWarning, otherHarms, scope);

/** The verdict in brief, for the footer of the form. */
export const formatVerdictSummary = ({
  tone,
  headline,
  outsideWarning: outside,
  unseenLossWarning,
  otherHarms,
}: VerdictText): string =>
  tone === 'red'
    ? joinSentences(headline, outside)
    : joinSentences(headline, outside || unseenLossWarning || 'That holds only under certain conditions.', otherHarms);

function goodNewsTone(hasWarning: boolean, hasExclusions: boolean): VerdictText['tone'] {
  if (hasWarning) return 'amber';
  return hasExclusions ? 'grey' : 'indigo';
}

const outsideLosses = (
  page: DesignPage,
  { settings }: DesignConfig,
  answers: readonly DesignAnswer[],
): readonly OutsideRisk[] =>
  rankAnswers(answers)
    .filter(({ question }) => question.severity === 'loss')
    .flatMap((answer) => findOutsideRisk(page, settings, answer) ?? [])
    .toSorted((one, other) => one.faults - other.faults);

/** An older course never says how few faults are enough outside the model, so its silence isn't good news. */
const hasOutsideCounts = ({ assumes = {} }: DesignPage): boolean =>
  Object.values(assumes).some((list) => list.some(({ fewestFaults }) => fewestFaults !== undefined));

function nearestOutage(answers: readonly DesignAnswer[]): DesignAnswer | undefined {
  const outages = rankAnswers(answers).filter(
    (answer) => answer.question.severity === 'outage' && takesAtMostOneFault(answer),
  );
  return outages.find(({ question }) => !question.isTradeOff) ?? outages[0];
}

function harmClause(answer: DesignAnswer): string {
  const { effect } = answer.question;
  const [fault] = listSufficientFaults(answer);
  return fault
    ? `${faultNames[fault].replace(/^an? /, 'one ')} can ${effect}`
    : `this design can ${effect} without any fault`;
}

/** A headline about a lost disk must not suggest that the data survives a crash, if a crash causes another kind of loss. */
function otherLossWords(headline: DesignAnswer, answers: readonly DesignAnswer[]): string {
  const other = rankAnswers(answers).find((answer) => {
    const [fault] = listSufficientFaults(answer);
    return answer.question.severity === 'loss' && fault && !listSufficientFaults(headline).includes(fault);
  });
  return other ? clauseToSentence(harmClause(other)) : '';
}

const outageWords = (outage: DesignAnswer, isBad: boolean): string =>
  clauseToSentence(
    harmClause(outage) + (outage.question.isTradeOff && !isBad ? ', which is the price of protecting your data' : ''),
  );

function conditionWords(page: DesignPage, { settings }: DesignConfig, losses: readonly DesignAnswer[]): string {
  const assumptions = losses.flatMap(({ question }) => findMatchingAssumption(page, settings, question.id) ?? []);
  const all = [...new Set(assumptions.flatMap(({ asLongAs }) => (asLongAs ? `as long as ${asLongAs}` : [])))];
  const clauses = all.filter((clause) => !all.some((other) => other.startsWith(`${clause} and `)));
  const texts = new Set(assumptions.flatMap(({ asLongAs, text }) => (asLongAs ? [] : text)));
  return stripMarkupExceptCode(
    joinSentences(`That holds only ${clauses.join(', and ') || 'within the limits of this model'}.`, ...texts),
  );
}

function outsideWarning(risk: OutsideRisk, headline: DesignAnswer): string {
  if (risk.faults === 0 && countFindingFaults(headline.servers) > 0) {
    return 'Outside the model, your data is at risk even when nothing fails.';
  }
  if (risk.answer === headline && takesAtMostOneFault(headline)) {
    return 'Outside the model, one fault can be enough even if no zone is lost.';
  }
  return describeOutsideRisk(risk, headline.question);
}
