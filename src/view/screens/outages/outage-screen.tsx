import type { OutagePage, OutagePages } from '#content/compiled.ts';
import { Prose } from '#view/figures/prose.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { ProgressDots } from '#view/ui/drawing/progress-dots.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { PrintOnly } from '#view/features/print/print-only.tsx';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { OutageEnding } from './ending.tsx';
import { NextButton } from './next-button.tsx';
import { OutageCard } from './outage-card.tsx';
import { getAvailableEvidence, listOutageSteps, type OutageStep } from './outage-play.ts';
import styles from './outage-screen.module.css';
import { OutageQuestion } from './outage-question.tsx';
import { OutageDashboard } from './dashboard.tsx';
import { useOutage, type OutageModel } from './use-outage.ts';
import { LESSON_FRAGMENT } from './use-play-state.ts';

interface OutageData extends Omit<OutagePages, 'outages'> {
  readonly outage: OutagePage;
}

export const outageScreen: Screen<OutageData> = {
  isFocused: true,
  load: async ({ id }, content) => {
    const pages = await content.outages();
    const outage = pages?.outages.find((candidate) => candidate.id === id);
    return pages && outage && { outage, meanings: pages.meanings, sources: listCitedSources(outage, pages.sources) };
  },
  title: ({ outage }) => `${outage.title} · Real outages`,
  View: ({ data }) => <OutageView key={data.outage.id} {...data} />,
};

const loadPrintedOutage = async () => (await import('./printed-outage.tsx')).PrintedOutage;

function OutageView({ outage, sources, meanings }: OutageData) {
  const model = useOutage(outage);
  const steps = listOutageSteps(outage, model.play);
  const step = steps[model.play.step] ?? { stage: 'end' };
  return (
    // The moments have no footnotes, because the source list that they'd link to only appears in the ending.
    <ReferencesProvider sources={[]} meanings={meanings}>
      <StudyFrame
        class={styles.outage}
        hue={outage.hue}
        isRestoring={!model.isRestored}
        header={<PageHeader title={outage.title} back={{ path: '/outages/', name: 'Real outages' }} />}
        progress={
          <ProgressDots
            dots={steps.map((_, index) => ({ isLit: index <= model.play.step }))}
            currentIndex={model.play.step}
            label={`Step ${model.play.step + 1} of ${steps.length}`}
          />
        }
      >
        <OutageDashboard model={model} />
        <div class={styles.step} key={model.play.step}>
          <StorageNotice error={model.error} onRetry={model.retry} />
          {step.stage === 'end' ? <OutageEnding {...{ model, sources }} /> : <StepContent {...{ model, step }} />}
          {step.stage !== 'end' && step.stage !== 'card' && <StepFooter model={model} step={step} />}
        </div>
        <PrintOnly load={loadPrintedOutage} props={{ outage, sources }} />
      </StudyFrame>
    </ReferencesProvider>
  );
}

interface StepProps {
  readonly model: OutageModel;
  readonly step: OutageStep;
}

function StepContent({ model, step }: StepProps) {
  const { outage, play, focusKey, revealCardAnswer, gradeCard } = model;
  // Only a moment has `texts`. The lesson, the card and the ending have nothing but a `stage`.
  if ('texts' in step && step.question) return <OutageQuestion model={model} moment={step} question={step.question} />;
  if (step.stage === 'card' && outage.card) {
    return (
      <OutageCard
        card={outage.card}
        isAnswerRevealed={model.isCardAnswerRevealed}
        grade={play.grade}
        focusKey={focusKey}
        onRevealAnswer={revealCardAnswer}
        onGrade={gradeCard}
        onBack={() => model.goTo(play.step - 1)}
        onNext={() => model.goTo(play.step + 1)}
      />
    );
  }
  return <NarrativeStep model={model} step={step} />;
}

/** A step without a question: the alert, a moment in the story, or the lesson. */
function NarrativeStep({ model: { outage, play, focusKey }, step }: StepProps) {
  const textRef = useFocus<HTMLDivElement>(focusKey);
  const moment = 'texts' in step ? step : undefined;
  const heading = step.stage === 'alert' ? 'You are on call' : 'What really happened';
  return (
    <div ref={textRef} class={styles.words} id={moment ? undefined : LESSON_FRAGMENT}>
      <h2 class="kicker">{moment ? heading : 'What to take from it'} </h2>
      {moment && <span class="hidden-text">{moment.time}. </span>}
      {(moment?.texts ?? [outage.lesson]).map((text) => (
        <Prose key={text} as="p" class="read" text={`${text} `} />
      ))}
      {getAvailableEvidence(outage, play).length > 0 && (
        <p class={styles.prompt}>Look at the parts with a question mark, and then answer.</p>
      )}
    </div>
  );
}

/** The Back and Next buttons. Next is hidden until the step's question, if any, has been answered. */
function StepFooter({ model: { outage, play, goTo }, step }: StepProps) {
  const isUnanswered = 'texts' in step && step.question && play.answers[step.question.id] === undefined;
  const canLookAround = step.stage === 'alert' && getAvailableEvidence(outage, play).length > 0;
  return (
    <StudyFooter onBack={play.step > 0 ? () => goTo(play.step - 1) : undefined}>
      {!isUnanswered && (
        <NextButton label={canLookAround ? 'Look around' : 'Next'} onNext={() => goTo(play.step + 1)} />
      )}
    </StudyFooter>
  );
}
