import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { DesignAnswer, Finding, FindingId } from '#optional/design/rules/answers.ts';
import type { SettingValues, DesignConfig } from '#optional/design/rules/model.ts';
import { useCardDialog } from '#view/features/card-editor/use-card-dialog.tsx';
import { useRunPlayer, type RunPlayer } from '#view/figures/run-player/use-run-player.ts';
import { designConfigPath } from '#optional/design/rules/paths.ts';
import styles from './design-run.module.css';
import { buildFindingCard } from './finding-card.ts';
import { FindingPlayer, FindingSteps, buildStepAnnouncement } from './finding-player.tsx';
import {
  getAssumptionText,
  formatFindingHeadline,
  describeRiskInPractice,
  describeExcludedFaults,
  joinSentences,
  formatSettingLines,
} from './finding-text.ts';
import type { LoadedDesign } from './load-design.ts';
import { findOutsideRisk } from './assumptions.ts';
import { OtherRuns, listOtherRuns } from './other-runs.tsx';
import { RecordLink } from './record-link.tsx';
import type { DesignReport } from './use-design-report.ts';
import { TextWithCode, stripBackticks } from '#view/ui/text/text-with-code.tsx';
import boardPageStyles from '#view/features/page/board-page.module.css';
import { href, type HistoryStateKey } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { useIsSplit } from '#view/ui/layout/use-media-query.ts';
import { AlternativeList } from './alternative-list.tsx';
import { explainNoAlternative } from './no-alternative-text.ts';
import { listAlternativesForRisk } from './risk-alternatives.ts';
import { tryAlternative, DESIGN_VISIT_KEY } from './design-visit.ts';
import { stripMarkupExceptCode } from './strip-markup.ts';

interface FindingRunProps {
  readonly design: LoadedDesign;
  readonly setUp: DesignConfig;
  readonly report: DesignReport;
  /** The search's results for the question that `finding` belongs to. */
  readonly answer: DesignAnswer;
  /** The run to play, which ends in the question's harm. */
  readonly finding: Finding;
  readonly findingId: FindingId;
}

/** Plays a finding's run, and offers the configurations that do better against it. */
export function FindingRun({ design, setUp, report, answer, finding, findingId }: FindingRunProps) {
  const { navigation } = useServices();
  const isSplit = useIsSplit();
  const persistedPlayer = usePersistedPlayer(finding);
  // Whether the learner has moved to another step. It's a ref because Preact runs pending effects before it renders the
  // new step, so the effect below would see stale state.
  const hasStepped = useRef(false);
  const player: RunPlayer = {
    ...persistedPlayer,
    seek(step) {
      hasStepped.current = true;
      persistedPlayer.seek(step);
      setOpenDialog(null);
    },
  };
  const [openDialog, setOpenDialog] = useState<'steps' | 'others' | 'alternatives' | null>(null);
  const [savedMessage, setSavedMessage] = useState('');
  const cardDialog = useCardDialog((message) => {
    setSavedMessage(message);
    announce(message);
  });
  const outsideRisk = findOutsideRisk(design.page, setUp.settings, answer);
  const headline = joinSentences(
    formatFindingHeadline(answer.question, finding),
    outsideRisk ? describeRiskInPractice(outsideRisk) : '',
  );
  useEffect(() => {
    // The opening announcement mustn't replace the announcement of a step that the learner has already taken.
    if (!hasStepped.current) announce(`${headline} ${buildStepAnnouncement(finding, player.until)}`);
  }, []);
  // The dialog focuses this summary when it opens, so it only needs announcing if it changes afterwards.
  const alternativeCount = listAlternativesForRisk(report, findingId).length;
  const alternativesSummary =
    alternativeCount > 0
      ? `In the model, ${formatCount(alternativeCount, 'other configuration does', 'other configurations do')} better against this risk.`
      : explainNoAlternative(design.page, report, findingId);
  useEffect(() => {
    if (openDialog === 'alternatives') announce(stripBackticks(alternativesSummary));
  }, [alternativesSummary]);
  /** Opens the design page at the alternative's verdict, from where the learner can undo the change. */
  const tryChange = (title: string, settings: SettingValues): void => {
    const visit = tryAlternative({ setUp, tried: [] }, title, settings);
    navigation.setNextEntryState(DESIGN_VISIT_KEY, visit);
    navigation.go(designConfigPath(design.model, visit.setUp));
  };
  const makeCard = (): void =>
    cardDialog.open({ kind: 'new', start: buildFindingCard(design, setUp, answer, finding) });
  const lesson = design.page.lessons[findingId.question];
  const otherRuns = listOtherRuns(answer, finding);
  const caveat = getAssumptionText(design.page, setUp.settings, answer);
  const stepList = <FindingSteps {...{ finding, player }} />;
  const overview = (
    <>
      {caveat && (
        <p>
          <TextWithCode text={stripMarkupExceptCode(caveat)} />
        </p>
      )}
      {!isSplit && stepList}
      <p class="quiet">
        <TextWithCode text={[design.page.title, ...formatSettingLines(design.model, setUp)].join(' · ')} />.{' '}
        {describeExcludedFaults(setUp)}
      </p>
      <p class={styles.links}>
        <RecordLink {...{ design, setUp, findingId, finding }} />
      </p>
    </>
  );
  return (
    <>
      <FindingPlayer
        {...{ finding, player }}
        harm={answer.question.title}
        atEnd={{ label: 'Compare', onClick: () => setOpenDialog('alternatives') }}
        onMakeCard={makeCard}
      >
        {savedMessage && (
          <Notice tone="good" onDismiss={() => setSavedMessage('')}>
            {savedMessage}
          </Notice>
        )}
        <p class={`${styles.links} ${styles.underBoard}`}>
          {lesson && <a href={href(lesson.path)}>See the section: {lesson.title}</a>}
          {otherRuns.length > 0 && (
            <button type="button" class={boardPageStyles.opener} onClick={() => setOpenDialog('others')}>
              Other faults
            </button>
          )}
          <button type="button" class={boardPageStyles.opener} onClick={() => setOpenDialog('steps')}>
            All steps
          </button>
        </p>
        {isSplit && (
          <section class={`stack ${styles.overview}`}>
            <h2>{headline}</h2>
            {overview}
          </section>
        )}
      </FindingPlayer>
      <Dialog
        title={isSplit ? 'All steps' : headline}
        isOpen={openDialog === 'steps'}
        onClose={() => setOpenDialog(null)}
      >
        {isSplit ? stepList : overview}
      </Dialog>
      <Dialog title="Other ways this can happen" isOpen={openDialog === 'others'} onClose={() => setOpenDialog(null)}>
        <OtherRuns model={design.model} {...{ setUp, runs: otherRuns }} />
      </Dialog>
      <Dialog
        title="With another setting or placement"
        isOpen={openDialog === 'alternatives'}
        onClose={() => setOpenDialog(null)}
      >
        {alternativeCount > 0 && <p>{alternativesSummary}</p>}
        <AlternativeList {...{ design, setUp, report, answer }} risk={findingId} onTry={tryChange} />
      </Dialog>
      {cardDialog.dialog}
    </>
  );
}

const STEP_KEY: HistoryStateKey<number> = { name: 'step' };

/** Saves the current step in the history entry, so that it survives a reload or a visit to a lesson. */
function usePersistedPlayer({ steps }: Finding): RunPlayer {
  const { navigation } = useServices();
  const [initialStep] = useState(() => Math.min(navigation.entryState(STEP_KEY) ?? 0, steps.length));
  const player = useRunPlayer(steps.length, initialStep);
  useLayoutEffect(() => {
    if (player.hasInteracted) navigation.setEntryState(STEP_KEY, player.until);
  }, [player.until]);
  return player;
}
