import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { ModuleSummary } from '#content/compiled.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import { buildExam } from '#study/progress/course/build-quizzes.ts';
import { findOpenAttempt } from '#study/assessment/attempt.ts';
import { countExamCases, countExamItems, estimateExamMinutes } from '#study/assessment/quiz-size.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { AttemptFrame } from '../attempt-frame.tsx';
import { AttemptHistory } from '../attempt-history.tsx';
import { createAttemptModel, type AttemptModel } from '../attempt-model.ts';
import { ExamCase, preloadExamCase } from './exam-case.tsx';
import styles from './exam-screen.module.css';
import { ExamResult } from './exam-result.tsx';
import { loadConceptBanks } from './load-assessment.ts';
import { StartHeader } from './start-header.tsx';

interface ExamData {
  readonly assessment: Assessment;
  readonly modules: readonly ModuleSummary[];
}

export const examScreen: Screen<ExamData> = {
  isFocused: true,
  activity: 'exam',
  load: async (_params, content) => {
    const [{ keyConcepts, modules }, questions] = await Promise.all([content.track(), content.quizzes()]);
    if (countExamItems(keyConcepts) === 0) return undefined;
    const [banks, caseBank] = await Promise.all([loadConceptBanks(keyConcepts, questions, content), content.cases()]);
    return { modules, assessment: buildExam(keyConcepts, questions, banks, caseBank) };
  },
  title: () => 'Final exam',
  View: ExamView,
};

function ExamView({ data: { assessment, modules } }: { readonly data: ExamData }): VNode {
  const model = useScreenModel((services) => createAttemptModel(services, assessment));
  const { attempt, open } = model.state.value;
  const isCaseNext = open !== null && attempt?.cases?.includes(attempt.items[attempt.answers.length + 1] ?? '');
  useEffect(() => (isCaseNext ? preloadExamCase() : undefined), [isCaseNext]);
  return (
    <AttemptFrame
      model={model}
      title="Final exam"
      back={{ path: '/learn/', name: 'Learn' }}
      note={attempt && open ? `${attempt.answers.length + 1} of ${attempt.items.length}` : undefined}
      Case={ExamCase}
      renderResult={(finished) => <ExamResult key={finished.attempt} attempt={finished} {...{ model, modules }} />}
    >
      <ExamStart model={model} />
    </AttemptFrame>
  );
}

function ExamStart({ model }: { readonly model: AttemptModel }): VNode {
  const { assessment, attempts } = model.state.value;
  const itemCount = countExamItems(assessment.concepts);
  const caseCount = countExamCases(assessment.caseBank?.cases.length);
  const ending = ['', ', and then a case', ', and then two cases'][caseCount];
  const openAttempt = findOpenAttempt(attempts ?? []);
  const answeredCount = openAttempt?.answers.length ?? 0;
  const startLabel = attempts?.some(({ result }) => result) ? 'New attempt' : 'Start';
  return (
    <>
      <StartHeader count={itemCount} attempt={openAttempt} title="See what you know">
        {answeredCount > 0
          ? `You’ve answered ${answeredCount} of ${openAttempt?.items.length}. You’ll see the answers at the end.`
          : `Two questions on each concept${ending}. It takes about ${estimateExamMinutes(itemCount, caseCount)} minutes.`}
      </StartHeader>
      {answeredCount === 0 && (
        <ul class={styles.rules}>
          <li>There’s no pass mark or time limit.</li>
          <li>You can’t change an answer.</li>
          <li>You see the results at the end.</li>
        </ul>
      )}
      <AttemptHistory model={model} />
      <StudyFooter
        isCentred={answeredCount === 0}
        hint="You can stop and continue later"
        secondary={answeredCount > 0 && <FooterAction onClick={model.requestNewAttempt}>New attempt</FooterAction>}
      >
        <Button variant="go" isDisabled={attempts === null} onClick={model.resumeOrBegin}>
          {answeredCount > 0 ? 'Continue' : startLabel}
        </Button>
      </StudyFooter>
    </>
  );
}
