/**
 * Everything the page says about a configuration: the verdict panel, a row for each harm, the risks outside the model
 * and the alternatives.
 */
import type { JSX } from 'preact';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { AddToReview } from './add-to-review.tsx';
import { AlternativesSection } from './alternative-list.tsx';
import { GuessFeedback } from './fault-count-guess.tsx';
import { HarmRows } from './harm-rows.tsx';
import type { LoadedDesign } from './load-design.ts';
import { OutsideRisks } from './outside-risks.tsx';
import type { DesignReport } from './use-design-report.ts';
import { VerdictPanel, type VerdictPanelProps } from './verdict-panel.tsx';
import styles from './design-verdict.module.css';
import { tryAlternative, undoTriedAlternative, type DesignVisit } from './design-visit.ts';

interface DesignVerdictProps extends VerdictPanelProps {
  readonly design: LoadedDesign;
  readonly visit: DesignVisit;
  readonly report: DesignReport;
  /** Called with the next visit when the learner tries an alternative or undoes one. */
  readonly onShow: (visit: DesignVisit) => void;
}

export function DesignVerdict({ design, visit, report, onShow, ...panelProps }: DesignVerdictProps): JSX.Element {
  const { setUp, tried } = visit;
  const { verdict } = panelProps;
  const answers = report.answers?.answers ?? [];
  const onTry = (title: string, settings: SettingValues): void => onShow(tryAlternative(visit, title, settings));
  return (
    <div class={styles.verdict}>
      <GuessFeedback model={design.model} {...{ visit, answers }} />
      <VerdictPanel {...panelProps} />
      {tried.length > 0 && (
        <div class="buttons">
          <Button onClick={() => onShow(undoTriedAlternative(visit))}>Undo the change</Button>
        </div>
      )}
      {verdict && (
        <>
          <HarmRows {...{ design, setUp, answers }} triedFaults={report.answers?.triedFaults ?? {}} />
          <OutsideRisks {...{ design, setUp, answers }} />
          <AlternativesSection {...{ design, setUp, report, onTry }} answer={verdict.answer} />
          <AddToReview {...{ design, setUp, report }} />
        </>
      )}
    </div>
  );
}
