/** The screen that every kind of attempt shares. Each kind supplies its own start page and result. */
import type { ComponentChildren, ComponentType, VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { assessmentRules, findCase, findItemBank } from '#study/assessment/assessment.ts';
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import { useServices } from '#device/services/services.ts';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import type { Hue } from '#view/ui/styles/hue.ts';
import { QuestionProgressDots } from '#view/features/item/question-round.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { isOpenCase, isOpenQuestion, type OpenAttemptItem } from './attempt-item.ts';
import type { AttemptModel } from './attempt-model.ts';
import { AttemptQuestion } from './attempt-question.tsx';
import type { AttemptPage, AttemptState } from './attempt-state.ts';
import type { CaseProps } from './case/case-props.ts';
import { InterruptionNotice } from './interruption-notice.tsx';
import { NewAttemptDialog } from './new-attempt-dialog.tsx';
import { PastAnswer } from './past-answer.tsx';

interface AttemptFrameProps {
  readonly model: AttemptModel;
  readonly title: string;
  readonly back: { readonly path: string; readonly name: string };
  /** If it's omitted, each question takes its own module's hue. */
  readonly hue?: Hue | undefined;
  /** Shown in the header until the attempt is finished. */
  readonly note?: string | undefined;
  /** The fragment to open if the URL has none. */
  readonly defaultFragment?: string;
  /** Replaces what happens when the learner continues after an answer. */
  readonly onNext?: (() => void) | undefined;
  /** Renders a finished attempt's result, or its retry page. A case has neither. */
  readonly renderResult?: (attempt: DatedAttempt) => ComponentChildren;
  /** Shows a case, if the attempt can have one. */
  readonly Case?: ComponentType<CaseProps>;
  /** The start page. */
  readonly children: ComponentChildren;
}

export function AttemptFrame(props: AttemptFrameProps): VNode {
  const { model, title, back, hue, note, defaultFragment = '', onNext, renderResult, Case, children } = props;
  const { navigation } = useServices();
  const { open: openItem, attempt, unsavedCount, error } = model.state.value;
  const page = getShownPage(model.state.value);
  const isSaving = !openItem && unsavedCount > 0 && error === null;
  const finishedAttempt = !openItem && !isSaving ? attempt : null;
  const pastNumber = typeof page === 'number' ? page : undefined;
  const showsQuestion = openItem !== null || (finishedAttempt !== null && page !== 'result');
  const itemKey = `${attempt?.attempt} ${openItem?.item.id ?? page}`;
  useFragmentSync(model, defaultFragment);
  // Don't prompt the learner to update the app while a question is on screen.
  useEffect(() => (showsQuestion ? navigation.suppressUpdatePrompt() : undefined), [showsQuestion]);

  return (
    <StudyFrame
      hue={hue ?? findQuestionHue(model.state.value)}
      isRestoring={model.state.value.attempts === null}
      header={
        <PageHeader title={title} isHeading={!showsQuestion} back={back} end={finishedAttempt ? undefined : note} />
      }
      progress={openItem && <AttemptProgress model={model} openItem={openItem} />}
    >
      <InterruptionNotice model={model} />
      <StorageNotice error={error} onRetry={() => void model.retry()} />
      {openItem && <OpenItemView key={itemKey} {...{ model, openItem, Case }} onNext={onNext ?? model.next} />}
      {/* The result appears once it's been saved. If saving fails, it appears with a notice that says so. */}
      {isSaving && <p class="quiet">Saving your answers.</p>}
      {finishedAttempt &&
        (pastNumber === undefined ? (
          renderResult?.(finishedAttempt)
        ) : (
          <PastAnswer key={itemKey} {...{ model, Case }} attempt={finishedAttempt} number={pastNumber} />
        ))}
      {!openItem && !attempt && children}
      <NewAttemptDialog model={model} />
    </StudyFrame>
  );
}

interface OpenItemViewProps {
  readonly model: AttemptModel;
  readonly openItem: OpenAttemptItem;
  readonly Case: ComponentType<CaseProps> | undefined;
  readonly onNext: () => void;
}

export function OpenItemView({ model, openItem, Case, onNext }: OpenItemViewProps): VNode | null {
  const { attempt } = model.state.value;
  if (isOpenQuestion(openItem)) return <AttemptQuestion {...{ model, openItem, onNext }} />;
  return isOpenCase(openItem) && attempt && Case ? <Case {...{ model, attempt }} openCase={openItem} /> : null;
}

/** A case has no result page, because its verdict is its result. */
const getShownPage = ({ assessment, page }: AttemptState): AttemptPage =>
  assessment.kind === 'case' && page === 'result' ? 1 : page;

/** Opens the URL's fragment, and from then on keeps it in step with the screen. */
function useFragmentSync(model: AttemptModel, defaultFragment: string): void {
  const { navigation } = useServices();
  useEffect(() => void model.load(navigation.currentUrl().fragment || defaultFragment), []);
  useUrlSync({
    fragment: model.state.value.attempts === null ? undefined : model.fragment.value,
    onChange: ({ fragment }) => model.openFragment(fragment),
  });
}

function findQuestionHue({ assessment, attempt, open, page }: AttemptState): Hue | undefined {
  const reopenedItemId = typeof page === 'number' ? attempt?.answers[page - 1]?.item : undefined;
  const itemId = open?.item.id ?? reopenedItemId ?? '';
  // All cases have the same colour, because their module's would be a hint.
  const bank = findCase(itemId, assessment) ? assessment.banks.at(-1) : findItemBank(itemId, assessment);
  return bank?.module.hue;
}

/** Shows the attempt's progress. The dots only count answers that have been saved. */
function AttemptProgress({
  model,
  openItem,
}: {
  readonly model: AttemptModel;
  readonly openItem: OpenAttemptItem;
}): VNode | null {
  const { assessment, attempt, unsavedCount } = model.state.value;
  if (!attempt || assessment.kind === 'case') return null;
  const { hasInstantFeedback } = assessmentRules[assessment.kind];
  const index = attempt.items.indexOf(openItem.item.id);
  // An extra question isn't one of the attempt's items, so it keeps the number of the last answered question.
  const questionNumber = index < 0 ? attempt.answers.length : index + 1;
  const savedCount = Math.max(0, attempt.answers.length - unsavedCount);
  return (
    <QuestionProgressDots
      count={attempt.items.length}
      answers={attempt.answers.slice(0, savedCount).map(({ isRight }) => isRight || !hasInstantFeedback)}
      currentIndex={questionNumber - 1}
      label={`Question ${questionNumber} of ${attempt.items.length}, ${savedCount} answered`}
    />
  );
}
