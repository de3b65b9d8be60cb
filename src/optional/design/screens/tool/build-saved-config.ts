/** Converts a configuration, its answers and its alternatives into the text that a design review stores. */
import type { DesignPage } from '#content/compiled.ts';
import type { DesignAdvice } from '#content/simulations/design.ts';
import type { Alternative } from '#optional/design/rules/alternatives.ts';
import type { DesignAnswer, Finding, FindingId } from '#optional/design/rules/answers.ts';
import type { DesignConfig } from '#optional/design/rules/model.ts';
import { findingPath, designConfigPath } from '#optional/design/rules/paths.ts';
import { modelRevisions } from '#optional/design/rules/revisions.ts';
import { getEasiestFinding, rankAnswers } from '#optional/design/rules/risks.ts';
import type { SavedAlternative, SavedFinding, SavedDesignConfig } from '#optional/design/services/saved-config.ts';
import { CHANGE_LABEL } from '#optional/design/services/review-options.ts';
import {
  formatAlternativeTitle,
  getAlternativeChanges,
  formatCostClause,
  listSettingDifferences,
  describeSettingDifferences,
  describeGains,
  findNewUnseenLosses,
  describeSetbacks,
} from './alternative-text.ts';
import { CHANGE_SECTION_LABELS, getReadingLinks } from './change-sections.ts';
import {
  formatAnswerHeadline,
  formatAnyOfFaults,
  getAssumptionText,
  describeFaultSteps,
  formatFaultList,
  formatFindingClause,
  clauseToSentence,
  formatOutsideRiskClause,
  describeOutsideRisk,
  describeExcludedFaults,
  joinSentences,
  SEARCH_SCOPE_NOTE,
  formatSettingLines,
  listSufficientFaults,
} from './finding-text.ts';
import type { LoadedDesign } from './load-design.ts';
import { describeModelBasis } from './model-notes.tsx';
import { explainNoAlternative, describeOperationsCaveat } from './no-alternative-text.ts';
import { findOutsideRisk } from './assumptions.ts';
import { listAllAlternatives, listAlternativesForRisk } from './risk-alternatives.ts';
import type { DesignReport } from './use-design-report.ts';
import { stripMarkupExceptCode } from './strip-markup.ts';

/** Returns `null` until the search has found all the answers and compared the alternatives. */
export function buildSavedDesignConfig(
  design: LoadedDesign,
  config: DesignConfig,
  report: DesignReport,
): SavedDesignConfig | null {
  const { model, page } = design;
  if (!report.answers || !report.combinations) return null;
  return {
    title: page.title,
    path: designConfigPath(model, config),
    revision: modelRevisions[model.id] ?? 1,
    settings: formatSettingLines(model, config),
    limits: [
      describeModelBasis(page),
      SEARCH_SCOPE_NOTE,
      describeOperationsCaveat(model, config.settings),
      describeExcludedFaults(config),
      ...page.leavesOut.map(stripMarkupExceptCode),
    ].filter(Boolean),
    findings: rankAnswers(report.answers.answers).flatMap((answer) =>
      buildSavedFindings(design, config, answer, report),
    ),
    advice: listAllAlternatives(report).map((alternative) => buildSavedAlternative(design, config, alternative)),
  };
}

/**
 * Returns up to two entries for an answer: one for its run without a lost zone (`servers`), and one for its run with
 * one (`zone`). If the search found neither, returns a single entry that says so and has an empty `path`.
 */
function buildSavedFindings(
  { model, page }: LoadedDesign,
  config: DesignConfig,
  answer: DesignAnswer,
  report: DesignReport,
): readonly SavedFinding[] {
  const { question } = answer;
  const topics = [`${config.model}/${question.id}`, question.harm];
  // The caveat goes in the headline, so that no list shows a fault count without it.
  const caveat = stripMarkupExceptCode(getAssumptionText(page, config.settings, answer));
  const outsideRisk = findOutsideRisk(page, config.settings, answer);
  const shortCaveat = describeOutsideRisk(outsideRisk, question);
  // People accept a risk by its title, so a reassuring count is qualified in the same sentence, ahead of the caveat.
  const addPracticalCount = (sentence: string): string =>
    outsideRisk
      ? `${sentence.slice(0, -1)} in the model, but in practice ${formatOutsideRiskClause(outsideRisk.faults)}.`
      : sentence;
  if (!answer.servers && !answer.zone) {
    return [
      {
        headline: joinSentences(
          addPracticalCount(formatAnswerHeadline(answer)),
          caveat,
          describeExcludedFaults(config),
        ),
        topics,
        path: '',
        details: [],
        ...(outsideRisk && { faults: outsideRisk.faults }),
      },
    ];
  }
  return (['servers', 'zone'] as const).flatMap((scope) => {
    const finding = answer[scope];
    if (finding === null) return [];
    const findingId = { question: question.id, scope };
    const isMainFinding = scope === 'servers' || !answer.servers;
    const pairs = scope === 'servers' ? answer.pairs.map(formatFaultList) : [];
    const countSentence = describeFaultCount(answer, finding);
    const takesSeveralFaults = finding.faults.length > 1;
    return {
      headline: joinSentences(
        takesSeveralFaults ? addPracticalCount(countSentence) : countSentence,
        isMainFinding || takesSeveralFaults ? caveat : shortCaveat,
        describeExcludedFaults(config),
      ),
      topics: [...getCauseTopics(finding), ...topics],
      path: findingPath(model, config, findingId),
      title: finding.faults.includes('lostZone') ? `${question.title} (with a lost zone)` : question.title,
      rank: question.severity,
      faults: finding.faults.length,
      details: [
        joinSentences(...finding.steps.map(({ sentence }) => `${sentence}.`), finding.outcome),
        ...(scope === 'servers'
          ? answer.others.map((otherFinding) => `Another way: ${describeFaultSteps(otherFinding)}`)
          : []),
        ...(pairs.length > 1 ? [`Each of these is enough: ${pairs.join('; ')}.`] : []),
        describeBetterAlternatives(page, report, findingId),
      ],
    };
  });
}

/** Returns the first sentence of a saved finding's headline, which says how many faults the harm takes. */
function describeFaultCount(answer: DesignAnswer, finding: Finding): string {
  const { question, servers } = answer;
  const [commonestFault] = listSufficientFaults(answer);
  // Name this finding's own fault too, because the stored link opens its run, which may not use the commonest fault.
  if (finding === servers && finding.faults.length === 1 && commonestFault) {
    return `One fault, such as ${formatAnyOfFaults([...new Set([commonestFault, ...finding.faults])])}, can ${question.effect}.`;
  }
  // If the harm takes fewer faults with a lost zone, that run is saved separately, so this sentence mustn't read like
  // the whole answer.
  const condition = finding === servers && getEasiestFinding(answer) !== finding ? 'even if no zone is lost, ' : '';
  return clauseToSentence(condition + formatFindingClause(question, finding));
}

/**
 * Says which alternatives do better against a finding, or why none does. `mentionsOption` and `findSetback` in
 * `review-options.ts` parse this wording.
 */
function describeBetterAlternatives(page: DesignPage, report: DesignReport, findingId: FindingId): string {
  const titles = listAlternativesForRisk(report, findingId).map((alternative) => {
    const cost = formatCostClause(alternative);
    return `“${formatAlternativeTitle(page, alternative)}”${cost && ` (but ${cost})`}`;
  });
  if (titles.length === 0) return explainNoAlternative(page, report, findingId);
  return `In the model, the verdict is better with ${titles.join(', or ')}. The costs are listed with the configuration.`;
}

/**
 * Returns the topic for a finding's cause, if that's a lost zone or a single fault. It goes ahead of the harm's topics,
 * because it says more about the finding.
 */
function getCauseTopics({ faults }: Finding): readonly string[] {
  if (faults.includes('lostZone')) return ['lostZone'];
  return faults.length === 1 ? faults : [];
}

/** Converts an alternative to paragraphs of the form "Label: text". `groupOptionDetails` parses those labels. */
function buildSavedAlternative(design: LoadedDesign, config: DesignConfig, alternative: Alternative): SavedAlternative {
  const { page } = design;
  const setbacks = describeSetbacks(alternative);
  return {
    title: formatAlternativeTitle(page, alternative),
    details: [
      `${CHANGE_LABEL}: ${describeSettingDifferences(listSettingDifferences(design, config.settings, alternative))}`,
      joinSentences('Gain:', describeGains(page, alternative), describeExcludedFaults(config)),
      ...findNewUnseenLosses(config, alternative.settings).map((loss) => `New risk outside the model: ${loss}`),
      ...getAlternativeChanges(page, alternative).flatMap((change) => formatChangeLines(design, change)),
      ...(setbacks ? [`${CHANGE_SECTION_LABELS.price}: ${setbacks}`] : []),
    ],
  };
}

function formatChangeLines({ allSources }: LoadedDesign, change: DesignAdvice): readonly string[] {
  const { label, links } = getReadingLinks(change, allSources);
  const readingList = links.map(({ name, url }) => (url ? `${name} (${url})` : name));
  const { why, trap = '', price, requires } = change;
  const pitfallLines = [stripMarkupExceptCode(trap), `${label}: ${readingList.join('; ')}.`];
  return [
    `${CHANGE_SECTION_LABELS.trap}: ${pitfallLines.filter(Boolean).join('\n')}`,
    `How it works: ${stripMarkupExceptCode(why)}`,
    `${CHANGE_SECTION_LABELS.price}: ${stripMarkupExceptCode(price)}`,
    ...(requires ? [`${CHANGE_SECTION_LABELS.requires}: ${stripMarkupExceptCode(requires)}`] : []),
  ];
}
