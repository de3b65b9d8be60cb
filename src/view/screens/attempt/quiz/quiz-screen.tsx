import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { KeyConceptSummary, ModuleSummary } from '#content/compiled.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import { buildConceptQuiz, listUnreadSections } from '#study/progress/course/build-quizzes.ts';
import { findOpenAttempt, type Attempt } from '#study/assessment/attempt.ts';
import { ITEMS_PER_QUIZ, MIN_CORRECT_TO_PASS_QUIZ, canStillPassQuiz } from '#study/assessment/quiz-size.ts';
import { findLatestResult, findTodaysResult } from '#study/progress/course/quiz-history.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { useTodayOverview } from '#view/features/day/use-day.ts';
import { QUIZZES_LINK } from '#view/features/modules/quiz-paths.ts';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { AttemptFrame } from '../attempt-frame.tsx';
import { AttemptHistory } from '../attempt-history.tsx';
import { createAttemptModel, type AttemptModel } from '../attempt-model.ts';
import { ConceptQuizResult } from './concept-quiz-result.tsx';
import { loadConceptBanks } from './load-assessment.ts';
import { StartHeader } from './start-header.tsx';

interface QuizData {
  readonly concept: KeyConceptSummary;
  readonly assessment: Assessment;
  readonly modules: readonly ModuleSummary[];
}

/** A key concept's quiz. */
export const quizScreen: Screen<QuizData> = {
  isFocused: true,
  activity: 'quiz',
  load: async ({ concept: conceptId }, content) => {
    const [{ keyConcepts, modules }, questions] = await Promise.all([content.track(), content.quizzes()]);
    const concept = keyConcepts.find(({ id, hasQuiz }) => id === conceptId && hasQuiz);
    if (!concept) return undefined;
    const banks = await loadConceptBanks([concept], questions, content);
    return { concept, modules, assessment: buildConceptQuiz(concept, questions, banks) };
  },
  title: ({ concept }) => `${concept.name} quiz`,
  View: QuizView,
};

function QuizView({ data: { concept, assessment, modules } }: { readonly data: QuizData }): VNode {
  const model = useScreenModel((services) => createAttemptModel(services, assessment));
  const { attempt: shownAttempt, unsavedCount, error } = model.state.value;
  // The result's main button needs the day's plan, so that's read while the learner is still on the last answer.
  const day = useTodayOverview(Boolean(shownAttempt?.result) && (unsavedCount === 0 || error !== null));
  return (
    <AttemptFrame
      model={model}
      title={`${concept.name} quiz`}
      back={QUIZZES_LINK}
      hue={modules.find(({ id }) => id === concept.module)?.hue}
      renderResult={(attempt) => (
        <ConceptQuizResult key={attempt.attempt} {...{ model, attempt, concept, modules, day }} />
      )}
    >
      <QuizStart {...{ model, concept, modules }} />
    </AttemptFrame>
  );
}

function QuizStart({
  model,
  concept,
  modules,
}: Omit<QuizData, 'assessment'> & { readonly model: AttemptModel }): VNode {
  const { assessment, attempts, quizHistory, knownSections } = model.state.value;
  const today = toStudyDay(useServices().clock.now());
  const latestResult = findLatestResult(quizHistory, assessment.topic, today);
  const todaysResult = findTodaysResult(quizHistory, assessment.topic, today);
  // If another device finished the same attempt on an earlier day, today's result may have a URL of its own.
  const todaysAttempt = attempts?.findLast(({ day, result }) => day === today && result?.right === todaysResult?.right);
  const openAttempt = todaysResult ? undefined : findOpenAttempt(attempts ?? []);
  const answeredCount = openAttempt?.answers.length ?? 0;
  const startLabel = latestResult ? 'Retake the quiz' : 'Start';
  const unreadIds =
    attempts && !todaysResult && answeredCount === 0 ? listUnreadSections(assessment, knownSections) : [];
  return (
    <>
      <StartHeader count={ITEMS_PER_QUIZ} attempt={openAttempt} title={concept.name}>
        {todaysResult
          ? `You got ${todaysResult.right} of ${todaysResult.of} today. You can take this quiz again on your next study day.`
          : describeRules(openAttempt, latestResult?.passed === true)}
      </StartHeader>
      <UnreadSections ids={unreadIds} modules={modules} />
      <AttemptHistory model={model} />
      <StudyFooter secondary={<FooterAction href={href(`/concepts/${concept.id}/`)}>See the concept</FooterAction>}>
        {todaysResult ? (
          <Button variant="go" href={`#${(todaysAttempt ?? todaysResult).attempt}`}>
            See your result
          </Button>
        ) : (
          <Button variant="go" isDisabled={attempts === null} onClick={model.resumeOrBegin}>
            {answeredCount > 0 ? 'Continue' : startLabel}
          </Button>
        )}
      </StudyFooter>
    </>
  );
}

/** The quiz can only be taken once a day, so the learner should know before they spend it. */
function UnreadSections({
  ids,
  modules,
}: Pick<QuizData, 'modules'> & { readonly ids: readonly string[] }): VNode | null {
  const sections = modules.flatMap((module) =>
    module.sections.filter(({ id }) => ids.includes(id)).map((section) => ({ ...section, module: module.id })),
  );
  const [first] = sections;
  if (!first) return null;
  return (
    <Notice actions={<Button href={href(`/learn/${first.module}/${first.id}/`)}>Read “{first.title}”</Button>}>
      It covers {formatCount(sections.length, 'section')} that you haven’t read.
    </Notice>
  );
}

function describeRules(openAttempt: Attempt | undefined, isPassed: boolean): string {
  if (!openAttempt?.answers.length) {
    if (isPassed) return 'You’ve passed this quiz, and a retake can’t undo that. You can take it once a day.';
    return `Get ${MIN_CORRECT_TO_PASS_QUIZ} of ${ITEMS_PER_QUIZ} right to pass. You can take it once a day.`;
  }
  const progress = `You’ve answered ${openAttempt.answers.length} of ${openAttempt.items.length}`;
  return canStillPassQuiz(openAttempt.answers)
    ? `${progress}, and you need ${MIN_CORRECT_TO_PASS_QUIZ} right to pass.`
    : `${progress}, and can no longer get ${MIN_CORRECT_TO_PASS_QUIZ} right. You can finish it today. Either way, ${isPassed ? 'your earlier pass still counts' : 'it counts as not passed'}, and you can start a new one on your next study day.`;
}
