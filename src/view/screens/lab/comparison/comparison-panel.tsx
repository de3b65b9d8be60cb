import { useMemo } from 'preact/hooks';
import { CopyLink } from '#view/features/page/copy-link.tsx';
import type { RunComparison } from '#simulation/lab/comparison/compare.ts';
import { toComparisonSettings } from '#simulation/lab/comparison/comparison-link.ts';
import {
  listComparisonCaveats,
  listTimelineEntries,
  summariseComparison,
  comparedRunLabels,
  listComparisonTotals,
} from '#simulation/lab/comparison/comparison-text.ts';
import type { ComparisonSide } from '#simulation/lab/comparison/divergence.ts';
import type { TimelineMark } from '#simulation/lab/comparison/timeline.ts';
import { getComparisonWarning } from '#simulation/lab/comparison/warning.ts';
import type { LabConfig } from '#simulation/lab/lab-config.ts';
import { serialiseLabSettings } from '#simulation/lab/settings-params.ts';
import { siteOrigin } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import styles from '../lab-screen.module.css';
import { labHref } from '../settings-link.ts';
import css from './comparison.module.css';
import { ComparisonTimelines } from './timelines.tsx';

interface ComparisonPartProps {
  readonly comparison: RunComparison;
  readonly onOpen: (side: ComparisonSide, mark: TimelineMark) => void;
  readonly onBreakingRun: (unsafe: LabConfig) => void;
}

/** What is known about the change, its result, the timelines as a picture and as sentences, and what they add up to. */
export function ComparisonPanel({ comparison, onOpen, onBreakingRun }: ComparisonPartProps) {
  const { sentence, cause, mark, side } = summariseComparison(comparison);
  const entries = useMemo(
    () => ({ own: listTimelineEntries(comparison, 'own'), changed: listTimelineEntries(comparison, 'changed') }),
    [comparison],
  );
  const makeLink = (): string =>
    new URL(labHref(serialiseLabSettings(toComparisonSettings(comparison))), siteOrigin()).href;
  const told = [cause, ...listComparisonCaveats(comparison)].filter((each) => each !== null);
  return (
    <>
      <Headline {...{ comparison, sentence, onBreakingRun }} />
      <ComparisonTimelines {...{ comparison, entries, onOpen }} highlight={mark && { side, at: mark.at }} />
      {told.length > 0 && <p class={css.told}>{told.join(' ')}</p>}
      <Totals comparison={comparison} />
      <Disclosure summary="The timelines, as text">
        {(['own', 'changed'] as const).map((each) => (
          <div key={each}>
            <h3 class={css.listName}>{comparedRunLabels[each]}</h3>
            <ol class={css.entries}>
              {entries[each].map((entry) => (
                <li key={entry.at}>
                  <button type="button" data-print="yes" onClick={() => onOpen(each, entry)}>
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

type HeadlineProps = Omit<ComparisonPartProps, 'onOpen'> & { readonly sentence: string };

/** One run shows what happened once, so a warning about all runs comes before its result. */
function Headline({ comparison, sentence, onBreakingRun }: HeadlineProps) {
  const words = useFocus<HTMLParagraphElement>(comparison);
  const name = <b>{comparison.change.name.replace(/\.$/, '')}. </b>;
  const warning = getComparisonWarning(comparison);
  if (warning === null) {
    return (
      <p class={css.finding} ref={words}>
        {name}
        {sentence}
      </p>
    );
  }
  const { label, text, tone, unsafe } = warning;
  return (
    <>
      <div class={styles.verdict} data-tone={tone}>
        <p class={css.finding} ref={words}>
          {name}
          <strong>{label}: </strong>
          {text}
        </p>
        {unsafe && (
          <Button onClick={() => onBreakingRun(unsafe)}>
            {unsafe === comparison.setUp ? 'Show the run that breaks it' : 'Show the run that breaks yours'}
          </Button>
        )}
      </div>
      <p class={css.finding}>{sentence}</p>
    </>
  );
}

function Totals({ comparison }: { readonly comparison: RunComparison }) {
  const totals = listComparisonTotals(comparison);
  if (totals.length === 0) return null;
  return (
    <table class={css.totals}>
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
