import type { VNode } from 'preact';
import type { TrackIndex } from '#content/compiled.ts';
import { buildMixedQuiz } from '#study/progress/course/build-quizzes.ts';
import { findOpenAttempt, type DatedAttempt } from '#study/assessment/attempt.ts';
import { ITEMS_PER_QUIZ } from '#study/assessment/quiz-size.ts';
import { emptyStanding } from '#study/progress/course/standing.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { DrillsUnavailable } from '#view/features/item/drills-unavailable.tsx';
import { QUIZZES_LINK, START_FRAGMENT } from '#view/features/modules/quiz-paths.ts';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { AttemptFrame } from '../attempt-frame.tsx';
import { createAttemptModel, type AttemptModel } from '../attempt-model.ts';
import { loadMixedQuiz } from './load-assessment.ts';
import { QuizResult } from './quiz-result.tsx';
import { StartHeader } from './start-header.tsx';

/** Five questions from different sections that the learner has read. It has no pass mark, and starts straight away. */
export const mixedScreen: Screen<TrackIndex> = {
  isFocused: true,
  activity: 'questions',
  load: (_params, content) => content.track(),
  title: () => 'Mixed quiz',
  View: MixedView,
};

function MixedView({ data: { modules } }: { readonly data: TrackIndex }): VNode {
  const model = useScreenModel((services) =>
    createAttemptModel(services, buildMixedQuiz([], emptyStanding), () => loadMixedQuiz(services, modules)),
  );
  return (
    <AttemptFrame
      model={model}
      title="Mixed quiz"
      back={QUIZZES_LINK}
      defaultFragment={START_FRAGMENT}
      renderResult={(attempt) => <MixedResult key={attempt.attempt} model={model} attempt={attempt} />}
    >
      <MixedStart model={model} />
    </AttemptFrame>
  );
}

function MixedStart({ model }: { readonly model: AttemptModel }): VNode {
  const { assessment, attempts } = model.state.value;
  if (attempts === null) return <p class="read">Five questions from the sections you’ve read.</p>;
  const openAttempt = findOpenAttempt(attempts);
  const hasQuestions = assessment.items.length > 0;
  return (
    <>
      <StartHeader count={ITEMS_PER_QUIZ} title={hasQuestions ? 'Mixed topics' : 'No questions yet'}>
        {hasQuestions
          ? 'Five questions from the sections you’ve read.'
          : 'Read a section first, then come back for five questions on what you’ve read.'}
      </StartHeader>
      {openAttempt && !model.canResume(openAttempt) && <DrillsUnavailable />}
      <StudyFooter isCentred>
        {hasQuestions ? (
          <Button variant="go" onClick={model.resumeOrBegin}>
            Start
          </Button>
        ) : (
          <Button variant="go" href={href('/learn/')}>
            Choose a section
          </Button>
        )}
      </StudyFooter>
    </>
  );
}

function MixedResult({ model, attempt }: { readonly model: AttemptModel; readonly attempt: DatedAttempt }): VNode {
  const { right, of } = attempt.result ?? {};
  const summary =
    right === of ? 'You got them all, even with the topics mixed.' : 'Your reviews will bring back what you missed.';
  return (
    <>
      <QuizResult model={model} attempt={attempt} title={`${right} of ${of} right`} summary={summary} />
      <StudyFooter secondary={<FooterAction href={href('/practise/')}>Done</FooterAction>}>
        <Button variant="go" onClick={model.resumeOrBegin}>
          Five more
        </Button>
      </StudyFooter>
    </>
  );
}
