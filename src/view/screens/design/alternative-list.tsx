/** The configurations that do better than the learner's. They aren't ranked, and none is called the best. */
import type { JSX } from 'preact';
import type { Alternative } from '#simulation/design/alternatives.ts';
import type { DesignAnswer } from '#simulation/design/answers.ts';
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

interface ReportProps extends AlternativeBaseProps {
  readonly report: DesignReport;
  readonly answer: DesignAnswer;
}

const noSources: LoadedDesign['sources'] = [];
const idOf = ({ changes }: Alternative): string => changes.join();

/** The alternatives against one risk. The one that's open in the verdict is open here too, or else the first. */
export function AlternativeList({
  report,
  answer,
  risk,
  ...props
}: ReportProps & { readonly risk: RiskRef }): JSX.Element {
  const alternatives = listAlternativesForRisk(report, risk);
  if (alternatives.length === 0) {
    return <p class={styles.none}>{explainNoAlternative(props.design.page, report, risk)}</p>;
  }
  const inVerdict = findAlternativeToExpand(report, answer);
  const fallback = isComparing(report) ? undefined : alternatives[0];
  const opened = alternatives.find((each) => inVerdict && idOf(each) === idOf(inVerdict)) ?? fallback;
  return <Folds {...props} {...{ alternatives, opened }} />;
}

/** Every alternative, starting with an open one against the harm in the verdict's headline. */
export function AlternativesSection({ report, answer, ...props }: ReportProps): JSX.Element {
  const { model, page } = props.design;
  const opened = findAlternativeToExpand(report, answer);
  const operations = describeOperationsCaveat(model, props.setUp.settings);
  const all = listAllAlternatives(report);
  const others = all.filter((each) => (opened ? idOf(each) !== idOf(opened) : !isComparing(report)));
  const alternatives = opened ? [opened, ...others] : others;
  return (
    <section class="stack">
      <h3 id={COMPARE_SECTION_ID}>Compare</h3>
      {!opened && (
        <p class={styles.none}>
          {report.combinations && <span class="kicker quiet">Risk: {answer.question.title}. </span>}
          {explainNoAlternative(page, report, { question: answer.question.id })}
        </p>
      )}
      {alternatives.length > 0 && <Folds {...props} {...{ alternatives, opened }} />}
      {opened && report.hasFailed && <p class={styles.none}>{SEARCH_FAILED_MESSAGE}</p>}
      {operations && <p class="quiet">{operations}</p>}
    </section>
  );
}

interface FoldsProps extends AlternativeBaseProps {
  readonly alternatives: readonly Alternative[];
  readonly opened?: Alternative | undefined;
}

function Folds({ alternatives, opened, ...props }: FoldsProps): JSX.Element {
  return (
    // Each change names its own sources, so its citations get no numbers.
    <ReferencesProvider sources={noSources} meanings={props.design.meanings}>
      <div class={`box lines ${styles.list}`}>
        {alternatives.map((alternative) => {
          const startsOpen = alternative === opened;
          const name = `${idOf(alternative)} ${startsOpen}`;
          return <AlternativeDisclosure key={name} {...props} {...{ name, alternative, startsOpen }} />;
        })}
      </div>
    </ReferencesProvider>
  );
}
