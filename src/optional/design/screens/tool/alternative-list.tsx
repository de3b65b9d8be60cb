/** Lists the configurations that do better than the learner's. They aren't ranked, and none is called the best. */
import type { JSX } from 'preact';
import type { Alternative } from '#optional/design/rules/alternatives.ts';
import type { DesignAnswer } from '#optional/design/rules/answers.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import styles from './alternative-disclosure.module.css';
import { AlternativeDisclosure, type AlternativeBaseProps } from './alternative-disclosure.tsx';
import type { LoadedDesign } from './load-design.ts';
import { explainNoAlternative, describeOperationsCaveat } from './no-alternative-text.ts';
import {
  listAllAlternatives,
  listAlternativesForRisk,
  isComparing,
  findAlternativeToExpand,
  type RiskRef,
} from './risk-alternatives.ts';
import { COMPARE_SECTION_ID } from './jump-to-section.ts';
import { SEARCH_FAILED_MESSAGE, type DesignReport } from './use-design-report.ts';

interface AlternativesProps extends AlternativeBaseProps {
  readonly report: DesignReport;
  /** The search's answer for the harm that the page is about. It decides which alternative is expanded. */
  readonly answer: DesignAnswer;
}

const noSources: LoadedDesign['sources'] = [];
const getAlternativeId = ({ changes }: Alternative): string => changes.join();

/**
 * Lists the alternatives that help with one risk, or says why there are none. If the result of
 * `findAlternativeToExpand` is among them, it's expanded. Otherwise the first one is, once the comparison has finished.
 */
export function AlternativeList({
  report,
  answer,
  risk,
  ...props
}: AlternativesProps & { readonly risk: RiskRef }): JSX.Element {
  const alternatives = listAlternativesForRisk(report, risk);
  if (alternatives.length === 0) {
    return <p class={styles.none}>{explainNoAlternative(props.design.page, report, risk)}</p>;
  }
  const preferred = findAlternativeToExpand(report, answer);
  const fallback = isComparing(report) ? undefined : alternatives[0];
  const expanded =
    alternatives.find((alternative) => preferred && getAlternativeId(alternative) === getAlternativeId(preferred)) ??
    fallback;
  return <AlternativeDisclosures {...props} {...{ alternatives, expanded }} />;
}

/** Lists every alternative. If one helps with the harm in the verdict's headline, it comes first and is expanded. */
export function AlternativesSection({ report, answer, ...props }: AlternativesProps): JSX.Element {
  const { model, page } = props.design;
  const expanded = findAlternativeToExpand(report, answer);
  const operationsCaveat = describeOperationsCaveat(model, props.setUp.settings);
  const allAlternatives = listAllAlternatives(report);
  // List nothing until the alternative to expand is known or the comparison has finished.
  const otherAlternatives = allAlternatives.filter((alternative) =>
    expanded ? getAlternativeId(alternative) !== getAlternativeId(expanded) : !isComparing(report),
  );
  const alternatives = expanded ? [expanded, ...otherAlternatives] : otherAlternatives;
  return (
    <section class="stack">
      <h3 id={COMPARE_SECTION_ID}>Compare</h3>
      {!expanded && (
        <p class={styles.none}>
          {report.combinations && <span class="kicker quiet">Risk: {answer.question.title}. </span>}
          {explainNoAlternative(page, report, { question: answer.question.id })}
        </p>
      )}
      {alternatives.length > 0 && <AlternativeDisclosures {...props} {...{ alternatives, expanded }} />}
      {expanded && report.hasFailed && <p class={styles.none}>{SEARCH_FAILED_MESSAGE}</p>}
      {operationsCaveat && <p class="quiet">{operationsCaveat}</p>}
    </section>
  );
}

interface AlternativeDisclosuresProps extends AlternativeBaseProps {
  readonly alternatives: readonly Alternative[];
  /** The alternative whose disclosure starts open. */
  readonly expanded?: Alternative | undefined;
}

function AlternativeDisclosures({ alternatives, expanded, ...props }: AlternativeDisclosuresProps): JSX.Element {
  return (
    // Each change lists its own sources, so its citations aren't numbered.
    <ReferencesProvider sources={noSources} meanings={props.design.meanings}>
      <div class={`box lines ${styles.list}`}>
        {alternatives.map((alternative) => {
          const startsOpen = alternative === expanded;
          // Including `startsOpen` in the key remounts the disclosure if a later search result changes that value.
          const name = `${getAlternativeId(alternative)} ${startsOpen}`;
          return <AlternativeDisclosure key={name} {...props} {...{ name, alternative, startsOpen }} />;
        })}
      </div>
    </ReferencesProvider>
  );
}
