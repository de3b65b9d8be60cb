/** Puts a set-up, its answers and its alternatives into the words that a design review keeps. */
import type { DesignPage } from '#content/compiled.ts';
import type { Change } from '#content/simulations/design.ts';
import type { Alternative } from '#simulation/design/alternatives.ts';
import type { DesignAnswer, Finding, FindingId } from '#simulation/design/answers.ts';
import type { SetUp } from '#simulation/design/model.ts';
import { findingPath, setUpPath } from '#simulation/design/paths.ts';
import { modelRevisions } from '#simulation/design/revisions.ts';
import { easiestFinding, ranked } from '#simulation/design/risks.ts';
import type { FiledAlternative, FiledFinding, FiledSetUp } from '#device/services/design-review/saved-config.ts';
import { CHANGE_LABEL } from '#device/services/design-review/review-options.ts';
import {
  alternativeTitle,
  changesOf,
  costClause,
  differencesOf,
  differenceWords,
  gainWords,
  newUnseenLosses,
  setbackWords,
} from './alternative-text.ts';
import { CHANGE_LABELS, readingFor } from './change-sections.ts';
import {
  answerHeadline,
  anyOf,
  assumptionOf,
  faultSentences,
  faultList,
  findingClause,
  asSentence,
  outsideClause,
  outsideWords,
  ruledOutWords,
  sentences,
  SEARCH_SCOPE,
  settingLines,
  sufficientFaults,
} from './finding-text.ts';
import type { Design } from './load-design.ts';
import { basisWords } from './model-notes.tsx';
import { noAlternativeWords, operationsWords } from './no-alternative-text.ts';
import { outsideRiskOf } from './assumptions.ts';
import { allAlternatives, alternativesUnder } from './risk-alternatives.ts';
import type { DesignReport } from './use-design-report.ts';
import { withCodeOnly } from './strip-markup.ts';

/** `null` until the search has all answers and has compared the alternatives. */
export function filedSetUpOf(design: Design, setUp: SetUp, report: DesignReport): FiledSetUp | null {
  const { model, page } = design;
  if (!report.answers || !report.combinations) return null;
  return {
    title: page.title,
    path: setUpPath(model, setUp),
    revision: modelRevisions[model.id] ?? 1,
    settings: settingLines(model, setUp),
    limits: [
      basisWords(page),
      SEARCH_SCOPE,
      operationsWords(model, setUp.settings),
      ruledOutWords(setUp),
      ...page.leavesOut.map(withCodeOnly),
    ].filter(Boolean),
    findings: ranked(report.answers.answers).flatMap((answer) => filedFindings(design, setUp, answer, report)),
    advice: allAlternatives(report).map((alternative) => filedAlternative(design, setUp, alternative)),
  };
}

function filedFindings(
  { model, page }: Design,
  setUp: SetUp,
  answer: DesignAnswer,
  report: DesignReport,
): readonly FiledFinding[] {
  const { question } = answer;
  const topics = [`${setUp.model}/${question.id}`, question.harm];
  // It is part of the headline, so that no list and no older release shows a count without it.
  const caveat = withCodeOnly(assumptionOf(page, setUp.settings, answer));
  const outside = outsideRiskOf(page, setUp.settings, answer);
  const shortCaveat = outsideWords(outside, question);
  // People accept a risk by its title, so a reassuring count can't wait for the caveat to correct it.
  const qualified = (count: string): string =>
    outside ? `${count.slice(0, -1)} in the model, but in practice ${outsideClause(outside.faults)}.` : count;
  if (!answer.servers && !answer.zone) {
    return [
      {
        headline: sentences(qualified(answerHeadline(answer)), caveat, ruledOutWords(setUp)),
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
    const pairs = scope === 'servers' ? answer.pairs.map(faultList) : [];
    const count = countSentence(answer, finding);
    const isUnderstated = finding.faults.length > 1;
    return {
      headline: sentences(
        isUnderstated ? qualified(count) : count,
        isCountOfAnswer || isUnderstated ? caveat : shortCaveat,
        ruledOutWords(setUp),
      ),
      topics: [...causeTopics(finding), ...topics],
      path: findingPath(model, setUp, id),
      title: finding.faults.includes('lostZone') ? `${question.title} (with a lost zone)` : question.title,
      rank: question.severity,
      faults: finding.faults.length,
      details: [
        sentences(...finding.steps.map(({ sentence }) => `${sentence}.`), finding.outcome),
        ...(scope === 'servers' ? answer.others.map((other) => `Another way: ${faultSentences(other)}`) : []),
        ...(pairs.length > 1 ? [`Each of these is enough: ${pairs.join('; ')}.`] : []),
        comparedWords(page, report, id),
      ],
    };
  });
}

function countSentence(answer: DesignAnswer, finding: Finding): string {
  const { question, servers } = answer;
  const [ordinary] = sufficientFaults(answer);
  // The stored link opens this finding's run, which may not have the most ordinary fault.
  if (finding === servers && finding.faults.length === 1 && ordinary) {
    return `One fault, such as ${anyOf([...new Set([ordinary, ...finding.faults])])}, can ${question.effect}.`;
  }
  // Beside the finding about a lost zone, this one must not read like the whole answer.
  const condition = finding === servers && easiestFinding(answer) !== finding ? 'even if no zone is lost, ' : '';
  return asSentence(condition + findingClause(question, finding));
}

/** Which alternatives do better against a finding, or why none does. `namesOption` relies on this wording. */
function comparedWords(page: DesignPage, report: DesignReport, id: FindingId): string {
  const titles = alternativesUnder(report, id).map((alternative) => {
    const cost = costClause(alternative);
    return `“${alternativeTitle(page, alternative)}”${cost && ` (but ${cost})`}`;
  });
  if (titles.length === 0) return noAlternativeWords(page, report, id);
  return `In the model, the verdict is better with ${titles.join(', or ')}. The costs are listed with the configuration.`;
}

/** A lost zone says more about a finding than its harm does, and so does a single fault. */
function causeTopics({ faults }: Finding): readonly string[] {
  if (faults.includes('lostZone')) return ['lostZone'];
  return faults.length === 1 ? faults : [];
}

function filedAlternative(design: Design, setUp: SetUp, alternative: Alternative): FiledAlternative {
  const { page } = design;
  const setbacks = setbackWords(alternative);
  return {
    title: alternativeTitle(page, alternative),
    details: [
      `${CHANGE_LABEL}: ${differenceWords(differencesOf(design, setUp.settings, alternative))}`,
      sentences('Gain:', gainWords(page, alternative), ruledOutWords(setUp)),
      ...newUnseenLosses(setUp, alternative.settings).map((loss) => `New risk outside the model: ${loss}`),
      ...changesOf(page, alternative).flatMap((change) => changeLines(design, change)),
      ...(setbacks ? [`${CHANGE_LABELS.price}: ${setbacks}`] : []),
    ],
    steps: [],
  };
}

function changeLines({ allSources }: Design, change: Change): readonly string[] {
  const { label, links } = readingFor(change, allSources);
  const reading = links.map(({ name, url }) => (url ? `${name} (${url})` : name));
  const { why, trap = '', price, requires } = change;
  const pitfall = [withCodeOnly(trap), `${label}: ${reading.join('; ')}.`];
  return [
    `${CHANGE_LABELS.trap}: ${pitfall.filter(Boolean).join('\n')}`,
    `How it works: ${withCodeOnly(why)}`,
    `${CHANGE_LABELS.price}: ${withCodeOnly(price)}`,
    ...(requires ? [`${CHANGE_LABELS.requires}: ${withCodeOnly(requires)}`] : []),
  ];
}
