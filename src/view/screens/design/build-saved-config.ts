/** Puts a set-up, its answers and its alternatives into the words that a design review keeps. */
import type { DesignPage } from '#content/compiled.ts';
import type { DesignAdvice } from '#content/simulations/design.ts';
import type { Alternative } from '#simulation/design/alternatives.ts';
import type { DesignAnswer, Finding, FindingId } from '#simulation/design/answers.ts';
import type { DesignConfig } from '#simulation/design/model.ts';
import { findingPath, designConfigPath } from '#simulation/design/paths.ts';
import { modelRevisions } from '#simulation/design/revisions.ts';
import { getEasiestFinding, rankAnswers } from '#simulation/design/risks.ts';
import type { SavedAlternative, SavedFinding, SavedDesignConfig } from '#device/services/design-review/saved-config.ts';
import { CHANGE_LABEL } from '#device/services/design-review/review-options.ts';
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

/** `null` until the search has all answers and has compared the alternatives. */
export function buildSavedDesignConfig(
  design: LoadedDesign,
  setUp: DesignConfig,
  report: DesignReport,
): SavedDesignConfig | null {
  const { model, page } = design;
  if (!report.answers || !report.combinations) return null;
  return {
    title: page.title,
    path: designConfigPath(model, setUp),
    revision: modelRevisions[model.id] ?? 1,
    settings: formatSettingLines(model, setUp),
    limits: [
      describeModelBasis(page),
      SEARCH_SCOPE_NOTE,
      describeOperationsCaveat(model, setUp.settings),
      describeExcludedFaults(setUp),
      ...page.leavesOut.map(stripMarkupExceptCode),
    ].filter(Boolean),
    findings: rankAnswers(report.answers.answers).flatMap((answer) => filedFindings(design, setUp, answer, report)),
    advice: listAllAlternatives(report).map((alternative) => filedAlternative(design, setUp, alternative)),
  };
}

function filedFindings(
  { model, page }: LoadedDesign,
  setUp: DesignConfig,
  answer: DesignAnswer,
  report: DesignReport,
): readonly SavedFinding[] {
  const { question } = answer;
  const topics = [`${setUp.model}/${question.id}`, question.harm];
  // It is part of the headline, so that no list and no older release shows a count without it.
  const caveat = stripMarkupExceptCode(getAssumptionText(page, setUp.settings, answer));
  const outside = findOutsideRisk(page, setUp.settings, answer);
  const shortCaveat = describeOutsideRisk(outside, question);
  // People accept a risk by its title, so a reassuring count can't wait for the caveat to correct it.
  const qualified = (count: string): string =>
    outside ? `${count.slice(0, -1)} in the model, but in practice ${formatOutsideRiskClause(outside.faults)}.` : count;
  if (!answer.servers && !answer.zone) {
    return [
      {
        headline: joinSentences(qualified(formatAnswerHeadline(answer)), caveat, describeExcludedFaults(setUp)),
        topics,
        path: '',
        details: [],
        ...(outside && { faults: outside.faults }),
      },
    ];
  }
  return (['servers', 'zone'] as const).flatMap((scope) => {
    const finding = answer[scope];
    if (finding === null) return [];
    const id = { question: question.id, scope };
    const isCountOfAnswer = scope === 'servers' || !answer.servers;
    const pairs = scope === 'servers' ? answer.pairs.map(formatFaultList) : [];
    const count = countSentence(answer, finding);
    const isUnderstated = finding.faults.length > 1;
    return {
      headline: joinSentences(
        isUnderstated ? qualified(count) : count,
        isCountOfAnswer || isUnderstated ? caveat : shortCaveat,
        describeExcludedFaults(setUp),
      ),
      topics: [...causeTopics(finding), ...topics],
      path: findingPath(model, setUp, id),
      title: finding.faults.includes('lostZone') ? `${question.title} (with a lost zone)` : question.title,
      rank: question.severity,
      faults: finding.faults.length,
      details: [
        joinSentences(...finding.steps.map(({ sentence }) => `${sentence}.`), finding.outcome),
        ...(scope === 'servers' ? answer.others.map((other) => `Another way: ${describeFaultSteps(other)}`) : []),
        ...(pairs.length > 1 ? [`Each of these is enough: ${pairs.join('; ')}.`] : []),
        comparedWords(page, report, id),
      ],
    };
  });
}

function countSentence(answer: DesignAnswer, finding: Finding): string {
  const { question, servers } = answer;
  const [ordinary] = listSufficientFaults(answer);
  // The stored link opens this finding's run, which may not have the most ordinary fault.
  if (finding === servers && finding.faults.length === 1 && ordinary) {
    return `One fault, such as ${formatAnyOfFaults([...new Set([ordinary, ...finding.faults])])}, can ${question.effect}.`;
  }
  // Beside the finding about a lost zone, this one must not read like the whole answer.
  const condition = finding === servers && getEasiestFinding(answer) !== finding ? 'even if no zone is lost, ' : '';
  return clauseToSentence(condition + formatFindingClause(question, finding));
}

/** Which alternatives do better against a finding, or why none does. `namesOption` relies on this wording. */
function comparedWords(page: DesignPage, report: DesignReport, id: FindingId): string {
  const titles = listAlternativesForRisk(report, id).map((alternative) => {
    const cost = formatCostClause(alternative);
    return `“${formatAlternativeTitle(page, alternative)}”${cost && ` (but ${cost})`}`;
  });
  if (titles.length === 0) return explainNoAlternative(page, report, id);
  return `In the model, the verdict is better with ${titles.join(', or ')}. The costs are listed with the configuration.`;
}

/** A lost zone says more about a finding than its harm does, and so does a single fault. */
function causeTopics({ faults }: Finding): readonly string[] {
  if (faults.includes('lostZone')) return ['lostZone'];
  return faults.length === 1 ? faults : [];
}

function filedAlternative(design: LoadedDesign, setUp: DesignConfig, alternative: Alternative): SavedAlternative {
  const { page } = design;
  const setbacks = describeSetbacks(alternative);
  return {
    title: formatAlternativeTitle(page, alternative),
    details: [
      `${CHANGE_LABEL}: ${describeSettingDifferences(listSettingDifferences(design, setUp.settings, alternative))}`,
      joinSentences('Gain:', describeGains(page, alternative), describeExcludedFaults(setUp)),
      ...findNewUnseenLosses(setUp, alternative.settings).map((loss) => `New risk outside the model: ${loss}`),
      ...getAlternativeChanges(page, alternative).flatMap((change) => changeLines(design, change)),
      ...(setbacks ? [`${CHANGE_SECTION_LABELS.price}: ${setbacks}`] : []),
    ],
    steps: [],
  };
}

function changeLines({ allSources }: LoadedDesign, change: DesignAdvice): readonly string[] {
  const { label, links } = getReadingLinks(change, allSources);
  const reading = links.map(({ name, url }) => (url ? `${name} (${url})` : name));
  const { why, trap = '', price, requires } = change;
  const pitfall = [stripMarkupExceptCode(trap), `${label}: ${reading.join('; ')}.`];
  return [
    `${CHANGE_SECTION_LABELS.trap}: ${pitfall.filter(Boolean).join('\n')}`,
    `How it works: ${stripMarkupExceptCode(why)}`,
    `${CHANGE_SECTION_LABELS.price}: ${stripMarkupExceptCode(price)}`,
    ...(requires ? [`${CHANGE_SECTION_LABELS.requires}: ${stripMarkupExceptCode(requires)}`] : []),
  ];
}
