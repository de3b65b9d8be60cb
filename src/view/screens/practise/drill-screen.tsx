import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { CheckBank, DrillFamilySummary } from '#content/compiled.ts';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import type { DrillAnswer } from '#study/drills/next-level.ts';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { DrillsUnavailable } from '#view/features/item/drills-unavailable.tsx';
import { UnscoredQuestion } from '#view/features/item/unscored-question.tsx';
import { useCollection } from '#view/features/memory/use-collection.ts';
import { describeCardReturn } from '#study/planner/return-days.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { QuestionProgressDots, RoundHeader } from '#view/features/item/question-round.tsx';
import { QUIZZES_LINK } from '#view/features/modules/quiz-paths.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { createDrillModel, DRILLS_PER_SET, type DrillModel } from './drill-model.ts';

interface DrillData {
  readonly family: DrillFamilySummary;
  readonly bank: CheckBank;
}

/**
 * Lets the learner practise one drill family (generated questions on one topic) for as long as they like, in sets of
 * five.
 */
export const drillScreen: Screen<DrillData> = {
  isFocused: true,
  activity: 'questions',
  load: async (params, content) => {
    const family = (await content.deck()).drills.find(({ id }) => id === params['family']);
    const bank = family && (await content.check(family.module));
    return family && bank && { family, bank };
  },
  title: ({ family }) => `Quiz: ${family.title}`,
  View: DrillView,
};

function DrillView({ data: { family, bank } }: { readonly data: DrillData }) {
  const services = useServices();
  const model = useMemo(() => createDrillModel(services, family, bank), []);
  const { open: currentDrill, work: questionProgress, answers, error } = model.state.value;
  // `answers` spans every set. Subtract this set's earlier drills (`number` is 1-based), and then round down to a set
  // boundary, in case the current drill has already been answered.
  const firstAnswerIndexOfSet =
    DRILLS_PER_SET * Math.floor((answers.length - (currentDrill?.number ?? 0) + 1) / DRILLS_PER_SET);
  const isDrillOpen = currentDrill !== null;
  const collection = useCollection();
  const hasMissed = answers.some(({ isRight }) => !isRight);
  const cardReturnText =
    collection && hasMissed && !isDrillOpen ? describeCardReturn(collection, family.cards[0]) : null;
  useEffect(() => void model.load(), []);
  // Don't prompt the learner to update the app in the middle of a set.
  useEffect(() => (isDrillOpen ? services.navigation.suppressUpdatePrompt() : undefined), [isDrillOpen]);
  return (
    <StudyFrame
      hue={bank.module.hue}
      isRestoring={model.state.value.createDrill === undefined}
      header={<PageHeader title="Quiz" isHeading={false} back={QUIZZES_LINK} />}
      progress={
        currentDrill && (
          <QuestionProgressDots
            count={DRILLS_PER_SET}
            answers={answers.slice(firstAnswerIndexOfSet).map(({ isRight }) => isRight)}
            currentIndex={currentDrill.number - 1}
            label={`Question ${currentDrill.number} of ${DRILLS_PER_SET}`}
          />
        )
      }
    >
      {currentDrill ? (
        <UnscoredQuestion
          key={`${currentDrill.number} ${currentDrill.item.id}`}
          item={currentDrill.item}
          module={bank.module.id}
          kicker={`Level ${currentDrill.level} of ${drillLevels.length}`}
          initialProgress={questionProgress}
          onProgressChange={model.saveProgress}
          onCorrect={model.recordCorrect}
          onMissed={model.recordMiss}
          onNext={model.next}
        />
      ) : (
        <BetweenSets family={family} bank={bank} model={model} cardReturnText={cardReturnText} />
      )}
      <StorageNotice error={error} onRetry={() => void model.retry()} />
    </StudyFrame>
  );
}

interface BetweenSetsProps extends DrillData {
  readonly model: DrillModel;
  /**
   * A phrase such as "tomorrow" that says when the family's first card comes back after a miss, or `null` if there's
   * nothing to report.
   */
  readonly cardReturnText: string | null;
}

/** Introduces the drill family, or shows the last set's result and whether this is a good time to stop. */
function BetweenSets({ family, bank, model, cardReturnText }: BetweenSetsProps) {
  // `createDrill` is `undefined` while the generators are loading, and `null` if they're unavailable.
  const { answers, createDrill } = model.state.value;
  const headingRef = useRef<HTMLHeadingElement>(null);
  const hasStarted = answers.length > 0;
  useLayoutEffect(() => {
    if (!hasStarted) return;
    window.scrollTo(0, 0);
    headingRef.current?.focus({ preventScroll: true });
  }, []);
  const lastSetAnswers = answers.slice(-DRILLS_PER_SET);
  const correctCount = lastSetAnswers.filter(({ isRight }) => isRight).length;
  const shouldSuggestStopping = hasJustSolvedTopLevel(answers);
  const continueButtonProps = {
    children: hasStarted ? 'Five more' : 'Start',
    isDisabled: !createDrill,
    onClick: model.next,
  };
  const doneButtonProps = { children: 'Done', href: href('/practise/') };
  return (
    <>
      <RoundHeader
        ring={{
          nodes: Array.from({ length: DRILLS_PER_SET }, (_, index) => ({
            isLit: lastSetAnswers[index]?.isRight === true,
          })),
          centre: hasStarted
            ? { count: String(correctCount), unit: `of ${DRILLS_PER_SET}` }
            : { count: String(DRILLS_PER_SET), unit: 'questions' },
        }}
        kicker={bank.concepts[family.concept]}
        heading="h1"
        headingRef={headingRef}
        title={hasStarted ? `${correctCount} of ${DRILLS_PER_SET} right` : family.title}
      >
        {getAdvice(answers, model.getNextLevel())}
        {cardReturnText && ` The card for this topic will come back ${cardReturnText}.`}
      </RoundHeader>
      {createDrill === null && <DrillsUnavailable />}
      <StudyFooter
        secondary={
          <>
            <FooterAction href={href(getParagraphPath(family.teaches, family.module))}>See the section</FooterAction>
            {hasStarted && <FooterAction {...(shouldSuggestStopping ? continueButtonProps : doneButtonProps)} />}
          </>
        }
      >
        <Button variant="go" {...(shouldSuggestStopping ? doneButtonProps : continueButtonProps)} />
      </StudyFooter>
    </>
  );
}

const hasJustSolvedTopLevel = (answers: readonly DrillAnswer[]): boolean =>
  answers.slice(-1).some(({ level, isRight }) => isRight && level === drillLevels.length);

/** `level` is the difficulty of the next drill. */
function getAdvice(answers: readonly DrillAnswer[], level: number): string {
  if (answers.length === 0 && level > 1) {
    return `You’ll continue at level ${level} of ${drillLevels.length}, where you left off. Each set has five new questions.`;
  }
  if (answers.length === 0) {
    return 'Each set has five new questions. They get harder after two correct answers in a row and easier after a miss.';
  }
  if (hasJustSolvedTopLevel(answers)) {
    return 'You solved the last question at the hardest level, so this is a good place to stop. You’ll get more out of another set in a few days.';
  }
  return `You can stop here or continue at level ${level}.`;
}
