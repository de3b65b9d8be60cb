import { useMemo } from 'preact/hooks';
import { CopyLink } from '#view/features/page/copy-link.tsx';
import type { RunComparison } from '#optional/lab/rules/comparison/compare.ts';
import { toComparisonSettings } from '#optional/lab/rules/comparison/comparison-link.ts';
import {
  listComparisonCaveats,
  listTimelineEntries,
  summariseComparison,
  comparedRunLabels,
  listComparisonTotals,
} from '#optional/lab/rules/comparison/comparison-text.ts';
import type { ComparisonSide } from '#optional/lab/rules/comparison/divergence.ts';
import type { TimelineMark } from '#optional/lab/rules/comparison/timeline.ts';
import { getComparisonWarning } from '#optional/lab/rules/comparison/warning.ts';
import type { LabConfig } from '#optional/lab/rules/lab-config.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { siteOrigin } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import styles from '../lab-screen.module.css';
import { labHref } from '../settings-link.ts';
import comparisonStyles from './comparison.module.css';
import { ComparisonTimelines } from './timelines.tsx';

interface ComparisonPanelProps {
  readonly comparison: RunComparison;
  /** Called to show one of the two runs on the board, at the given moment. */
  readonly onOpen: (side: ComparisonSide, mark: TimelineMark) => void;
  /** Called with an unsafe configuration, to show a run in which it violates an invariant. */
  readonly onShowUnsafeRun: (unsafeConfig: LabConfig) => void;
}

/** Shows a comparison: any warning about the change, the result, both timelines (drawn and as text) and the totals. */
export function ComparisonPanel({ comparison, onOpen, onShowUnsafeRun }: ComparisonPanelProps) {
  const { sentence, cause, mark: keyMoment, side: keyMomentSide } = summariseComparison(comparison);
  const entries = useMemo(
    () => ({ own: listTimelineEntries(comparison, 'own'), changed: listTimelineEntries(comparison, 'changed') }),
    [comparison],
  );
  const makeLink = (): string =>
    new URL(labHref(serialiseLabSettings(toComparisonSettings(comparison))), siteOrigin()).href;
  const explanations = [cause, ...listComparisonCaveats(comparison)].filter((text) => text !== null);
  return (
    <>
      <Headline {...{ comparison, sentence, onShowUnsafeRun }} />
      <ComparisonTimelines
        {...{ comparison, entries, onOpen }}
        highlight={keyMoment && { side: keyMomentSide, at: keyMoment.at }}
      />
      {explanations.length > 0 && <p class={comparisonStyles.told}>{explanations.join(' ')}</p>}
      <Totals comparison={comparison} />
      <Disclosure summary="The timelines, as text">
        {(['own', 'changed'] as const).map((runSide) => (
          <div key={runSide}>
            <h3 class={comparisonStyles.listName}>{comparedRunLabels[runSide]}</h3>
            <ol class={comparisonStyles.entries}>
              {entries[runSide].map((entry) => (
                <li key={entry.at}>
                  <button type="button" data-print="yes" onClick={() => onOpen(runSide, entry)}>
                    {entry.text}
                  </button>
                </li>
              ))}
            </ol>
          </div>
        ))}
      </Disclosure>
      <p class="quiet">Each configuration ran only once, so another seed might give a different result.</p>
      <CopyLink variant="quiet" makeLink={makeLink}>
        Copy a link to this comparison
      </CopyLink>
    </>
  );
}

type HeadlineProps = Omit<ComparisonPanelProps, 'onOpen'> & { readonly sentence: string };

/** Shows the change and its result. Any warning comes first, because it holds for every run, not just this one. */
function Headline({ comparison, sentence, onShowUnsafeRun }: HeadlineProps) {
  const headlineRef = useFocus<HTMLParagraphElement>(comparison);
  const changeName = <b>{comparison.change.name.replace(/\.$/, '')}. </b>;
  const warning = getComparisonWarning(comparison);
  if (warning === null) {
    return (
      <p class={comparisonStyles.finding} ref={headlineRef}>
        {changeName}
        {sentence}
      </p>
    );
  }
  // The unsafe configuration is either the changed run's (`comparison.setUp`) or the learner's own.
  const { label, text, tone, unsafeConfig } = warning;
  return (
    <>
      <div class={styles.verdict} data-tone={tone}>
        <p class={comparisonStyles.finding} ref={headlineRef}>
          {changeName}
          <strong>{label}: </strong>
          {text}
        </p>
        {unsafeConfig && (
          <Button onClick={() => onShowUnsafeRun(unsafeConfig)}>
            {unsafeConfig === comparison.setUp ? 'Show the run that breaks it' : 'Show the run that breaks yours'}
          </Button>
        )}
      </div>
      <p class={comparisonStyles.finding}>{sentence}</p>
    </>
  );
}

function Totals({ comparison }: { readonly comparison: RunComparison }) {
  const totals = listComparisonTotals(comparison);
  if (totals.length === 0) return null;
  return (
    <table class={comparisonStyles.totals}>
      <thead>
        <tr>
          <th scope="col">
            <span class="hidden-text">Total</span>
          </th>
          <th scope="col">Yours</th>
          <th scope="col">Changed</th>
        </tr>
      </thead>
      <tbody>
        {totals.map(({ name, own, changed }) => (
          <tr key={name} data-differs={own !== changed}>
            <th scope="row">{name}</th>
            <td>{own}</td>
            <td>{changed}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
