/**
 * Builds the text and colour of the verdict panel. The headline is about the worst harm, which is normally a loss of
 * data. It's bad news if at most one fault causes that harm. Otherwise it's good news, which always comes with its
 * conditions.
 */
import { assert } from '#base/assert.ts';
import type { DesignPage } from '#content/compiled.ts';
import type { DesignAnswer } from '#optional/design/rules/answers.ts';
import { faultNames } from '#optional/design/rules/faults.ts';
import type { DesignConfig } from '#optional/design/rules/model.ts';
import { countFindingFaults, getEasiestFinding, rankAnswers } from '#optional/design/rules/risks.ts';
import { listUnseenLosses } from '#optional/design/rules/unseen-losses.ts';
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

/** Backticks mark code. A text field that doesn't apply is ''. */
export interface VerdictText {
  /** The search's answer for the harm that the headline is about. */
  readonly answer: DesignAnswer;
  /**
   * Red is bad news. Good news is amber if there's still a reason for caution (see `hasWarning`), grey if faults were
   * excluded, and otherwise indigo.
   */
  readonly tone: 'red' | 'amber' | 'indigo' | 'grey';
  readonly headline: string;
  /** The assumptions that good news depends on. */
  readonly conditions: string;
  /** The loss that takes the fewest faults outside the model, if that's fewer than the search found. */
  readonly outsideRisk: OutsideRisk | undefined;
  /** A sentence about `outsideRisk`. */
  readonly outsideWarning: string;
  /** Warns of ways to lose data that the model can't simulate. Omitted if bad news already has an `outsideWarning`. */
  readonly unseenLossWarning: string;
  /** Describes an outage that takes at most one fault, and a loss that the headline's faults don't account for. */
  readonly otherHarms: string;
  /** Says what the search left out: the excluded faults and, for good news, the limits of the search. */
  readonly scope: string;
}

export const UNSEEN_LOSSES_WARNING = 'There are also ways to lose or corrupt data that the model can’t see.';

/** A lost zone counts as one fault here. */
export const takesAtMostOneFault = (answer: DesignAnswer): boolean =>
  countFindingFaults(getEasiestFinding(answer)) <= 1;

export function buildVerdictText(
  page: DesignPage,
  config: DesignConfig,
  answers: readonly DesignAnswer[],
): VerdictText {
  const [answer] = rankAnswers(answers);
  assert(answer !== undefined, 'every configuration has a question');
  const isBadNews = takesAtMostOneFault(answer);
  const outsideLossRisks = listOutsideLossRisks(page, config, answers);
  const [outsideRisk] = outsideLossRisks;
  const hasUnseenLosses = listUnseenLosses(config.model, config.settings).length > 0;
  const outage = findEasyOutage(answers);
  const hasWarning =
    outsideRisk || hasUnseenLosses || !hasOutsideCounts(page) || (outage && !outage.question.isTradeOff);
  const hasExclusions = config.ruledOut.length > 0;
  const clause = isBadNews
    ? formatHarmClause(answer)
    : `the search found no single fault that can ${answer.question.effect}`;
  return {
    answer,
    tone: isBadNews ? 'red' : getGoodNewsTone(Boolean(hasWarning), hasExclusions),
    headline: clauseToSentence(hasExclusions ? `apart from the faults that you excluded, ${clause}` : clause),
    conditions: isBadNews
      ? ''
      : describeConditions(page, config, [answer, ...outsideLossRisks.map((risk) => risk.answer)]),
    outsideRisk,
    outsideWarning: outsideRisk ? formatOutsideWarning(outsideRisk, answer) : '',
    unseenLossWarning: hasUnseenLosses && !(isBadNews && outsideRisk) ? UNSEEN_LOSSES_WARNING : '',
    otherHarms: joinSentences(describeOtherLoss(answer, answers), outage ? describeOutage(outage, isBadNews) : ''),
    scope: joinSentences(describeExcludedFaults(config), isBadNews ? '' : SEARCH_SCOPE_NOTE),
  };
}

/** Returns all the text that follows the headline, for screen readers. */
export const formatVerdictDetails = ({
  conditions,
  outsideWarning,
  unseenLossWarning,
  otherHarms,
  scope,
}: VerdictText): string => joinSentences(conditions, outsideWarning, unseenLossWarning, otherHarms, scope);

/** Returns a short version of the verdict, for the form's footer. */
export const formatVerdictSummary = ({
  tone,
  headline,
  outsideWarning,
  unseenLossWarning,
  otherHarms,
}: VerdictText): string =>
  tone === 'red'
    ? joinSentences(headline, outsideWarning)
    : joinSentences(
        headline,
        outsideWarning || unseenLossWarning || 'That holds only under certain conditions.',
        otherHarms,
      );

function getGoodNewsTone(hasWarning: boolean, hasExclusions: boolean): VerdictText['tone'] {
  if (hasWarning) return 'amber';
  return hasExclusions ? 'grey' : 'indigo';
}

/** Lists the losses that take fewer faults outside the model than inside it, fewest faults first. */
const listOutsideLossRisks = (
  page: DesignPage,
  { settings }: DesignConfig,
  answers: readonly DesignAnswer[],
): readonly OutsideRisk[] =>
  rankAnswers(answers)
    .filter(({ question }) => question.severity === 'loss')
    .flatMap((answer) => findOutsideRisk(page, settings, answer) ?? [])
    .toSorted((a, b) => a.faults - b.faults);

/**
 * Whether the course gives any fault counts for outside the model. An older course doesn't, so for that course, finding
 * no outside risk isn't good news.
 */
const hasOutsideCounts = ({ assumes = {} }: DesignPage): boolean =>
  Object.values(assumes).some((assumptions) => assumptions.some(({ fewestFaults }) => fewestFaults !== undefined));

/** Finds an outage that takes at most one fault, preferring one that isn't a trade-off. */
function findEasyOutage(answers: readonly DesignAnswer[]): DesignAnswer | undefined {
  const outages = rankAnswers(answers).filter(
    (answer) => answer.question.severity === 'outage' && takesAtMostOneFault(answer),
  );
  return outages.find(({ question }) => !question.isTradeOff) ?? outages[0];
}

/** Returns a clause such as "one crash can lose an acknowledged write". The harm must take at most one fault. */
function formatHarmClause(answer: DesignAnswer): string {
  const { effect } = answer.question;
  const [fault] = listSufficientFaults(answer);
  return fault
    ? `${faultNames[fault].replace(/^an? /, 'one ')} can ${effect}`
    : `this design can ${effect} without any fault`;
}

/**
 * Describes a loss that's caused by a fault that the headline doesn't cover. For example, a headline about a lost disk
 * mustn't suggest that the data survives a crash, if a crash causes another kind of loss.
 */
function describeOtherLoss(headlineAnswer: DesignAnswer, answers: readonly DesignAnswer[]): string {
  const otherLoss = rankAnswers(answers).find((answer) => {
    const [fault] = listSufficientFaults(answer);
    return answer.question.severity === 'loss' && fault && !listSufficientFaults(headlineAnswer).includes(fault);
  });
  return otherLoss ? clauseToSentence(formatHarmClause(otherLoss)) : '';
}

const describeOutage = (outage: DesignAnswer, isBadNews: boolean): string =>
  clauseToSentence(
    formatHarmClause(outage) +
      (outage.question.isTradeOff && !isBadNews ? ', which is the price of protecting your data' : ''),
  );

/**
 * Returns "That holds only as long as …", built from the answers' assumptions. An assumption without an `asLongAs`
 * clause is appended in full.
 */
function describeConditions(page: DesignPage, { settings }: DesignConfig, answers: readonly DesignAnswer[]): string {
  const assumptions = answers.flatMap(({ question }) => findMatchingAssumption(page, settings, question.id) ?? []);
  const allClauses = [...new Set(assumptions.flatMap(({ asLongAs }) => (asLongAs ? `as long as ${asLongAs}` : [])))];
  // Drop a clause if a longer one starts with it.
  const clauses = allClauses.filter(
    (clause) => !allClauses.some((otherClause) => otherClause.startsWith(`${clause} and `)),
  );
  const standaloneTexts = new Set(assumptions.flatMap(({ asLongAs, text }) => (asLongAs ? [] : text)));
  return stripMarkupExceptCode(
    joinSentences(
      `That holds only ${clauses.join(', and ') || 'within the limits of this model'}.`,
      ...standaloneTexts,
    ),
  );
}

function formatOutsideWarning(risk: OutsideRisk, headlineAnswer: DesignAnswer): string {
  if (risk.faults === 0 && countFindingFaults(headlineAnswer.servers) > 0) {
    return 'Outside the model, your data is at risk even when nothing fails.';
  }
  if (risk.answer === headlineAnswer && takesAtMostOneFault(headlineAnswer)) {
    // The headline's one fault is a lost zone here, so point out that a smaller fault can be enough.
    return 'Outside the model, one fault can be enough even if no zone is lost.';
  }
  return describeOutsideRisk(risk, headlineAnswer.question);
}
