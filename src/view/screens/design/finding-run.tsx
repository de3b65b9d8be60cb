import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { DesignAnswer, Finding, FindingId } from '#simulation/design/answers.ts';
import type { SettingValues, DesignConfig } from '#simulation/design/model.ts';
import { useCardDialog } from '#view/features/cards/use-card-dialog.tsx';
import { useRunPlayer, type RunPlayer } from '#view/figures/player/use-run-player.ts';
import { designConfigPath } from '#simulation/design/paths.ts';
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
import layout from '#view/features/page/board-page.module.css';
import { href, type HistoryStateKey } from '#device/services/device/navigation-service.ts';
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

interface WatchedFindingProps {
  readonly design: LoadedDesign;
  readonly setUp: DesignConfig;
  readonly report: DesignReport;
  readonly answer: DesignAnswer;
  readonly finding: Finding;
  readonly id: FindingId;
}

/** A finding's run, and the configurations that do better against it. */
export function FindingRun({ design, setUp, report, answer, finding, id }: WatchedFindingProps) {
  const { navigation } = useServices();
  const isSplit = useIsSplit();
  const kept = useKeptPlayer(finding);
  // Preact runs waiting effects before it renders a step, so they cannot learn of that step from the state.
  const hasStepped = useRef(false);
  const player: RunPlayer = {
    ...kept,
    seek(step) {
      hasStepped.current = true;
      kept.seek(step);
      setOpen(null);
    },
  };
  const [open, setOpen] = useState<'steps' | 'others' | 'alternatives' | null>(null);
  const [saved, setSaved] = useState('');
  const card = useCardDialog((words) => {
    setSaved(words);
    announce(words);
  });
  const outside = findOutsideRisk(design.page, setUp.settings, answer);
  const headline = joinSentences(
    formatFindingHeadline(answer.question, finding),
    outside ? describeRiskInPractice(outside) : '',
  );
  useEffect(() => {
    // The opening words must not replace those of a step that the learner has already made.
    if (!hasStepped.current) announce(`${headline} ${buildStepAnnouncement(finding, player.until)}`);
  }, []);
  // The dialog gives the focus to these words when it opens, so they are only announced if they change later.
  const count = listAlternativesForRisk(report, id).length;
  const news =
    count > 0
      ? `In the model, ${formatCount(count, 'other configuration does', 'other configurations do')} better against this risk.`
      : explainNoAlternative(design.page, report, id);
  useEffect(() => {
    if (open === 'alternatives') announce(stripBackticks(news));
  }, [news]);
  const tryChange = (title: string, settings: SettingValues): void => {
    const visit = tryAlternative({ setUp, tried: [] }, title, settings);
    navigation.setNextEntryState(DESIGN_VISIT_KEY, visit);
    navigation.go(designConfigPath(design.model, visit.setUp));
  };
  const makeCard = (): void => card.open({ kind: 'new', start: buildFindingCard(design, setUp, answer, finding) });
  const lesson = design.page.lessons[id.question];
  const runs = listOtherRuns(answer, finding);
  const caveat = getAssumptionText(design.page, setUp.settings, answer);
  const steps = <FindingSteps {...{ finding, player }} />;
  const overview = (
    <>
      {caveat && (
        <p>
          <TextWithCode text={stripMarkupExceptCode(caveat)} />
        </p>
      )}
      {!isSplit && steps}
      <p class="quiet">
        <TextWithCode text={[design.page.title, ...formatSettingLines(design.model, setUp)].join(' · ')} />.{' '}
        {describeExcludedFaults(setUp)}
      </p>
      <p class={styles.links}>
        <RecordLink {...{ design, setUp, id, finding }} />
      </p>
    </>
  );
  return (
    <>
      <FindingPlayer
        {...{ finding, player }}
        harm={answer.question.title}
        atEnd={{ label: 'Compare', onClick: () => setOpen('alternatives') }}
        onMakeCard={makeCard}
      >
        {saved && (
          <Notice tone="good" onDismiss={() => setSaved('')}>
            {saved}
          </Notice>
        )}
        <p class={`${styles.links} ${styles.underBoard}`}>
          {lesson && <a href={href(lesson.path)}>See the lesson: {lesson.title}</a>}
          {runs.length > 0 && (
            <button type="button" class={layout.opener} onClick={() => setOpen('others')}>
              Other faults
            </button>
          )}
          <button type="button" class={layout.opener} onClick={() => setOpen('steps')}>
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
      <Dialog title={isSplit ? 'All steps' : headline} isOpen={open === 'steps'} onClose={() => setOpen(null)}>
        {isSplit ? steps : overview}
      </Dialog>
      <Dialog title="Other ways this can happen" isOpen={open === 'others'} onClose={() => setOpen(null)}>
        <OtherRuns model={design.model} {...{ setUp, runs }} />
      </Dialog>
      <Dialog title="With another setting or placement" isOpen={open === 'alternatives'} onClose={() => setOpen(null)}>
        {count > 0 && <p>{news}</p>}
        <AlternativeList {...{ design, setUp, report, answer }} risk={id} onTry={tryChange} />
      </Dialog>
      {card.dialog}
    </>
  );
}

const STEP: HistoryStateKey<number> = { name: 'step' };

/** The step is kept in the history entry, so that it survives a lesson and a reload. */
function useKeptPlayer({ steps }: Finding): RunPlayer {
  const { navigation } = useServices();
  const [kept] = useState(() => Math.min(navigation.entryState(STEP) ?? 0, steps.length));
  const player = useRunPlayer(steps.length, kept);
  useLayoutEffect(() => {
    if (player.isMoved) navigation.setEntryState(STEP, player.until);
  }, [player.until]);
  return player;
}
