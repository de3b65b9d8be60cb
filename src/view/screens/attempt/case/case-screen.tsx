import type { VNode } from 'preact';
import type { CaseBank, ModuleSummary } from '#content/compiled.ts';
import { findOpenAttempt } from '#study/assessment/attempt.ts';
import { findUntaughtCase } from '#study/assessment/cases/case-draw.ts';
import { CASE_MINUTES } from '#study/assessment/cases/case-record.ts';
import type { OpenTask } from '#study/planner/tasks.ts';
import { buildCasePractice } from '#study/progress/course/build-quizzes.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { CaseIllustration } from '#view/features/cases/case-illustration.tsx';
import { CASES_PATH, CASES_TITLE } from '#view/features/cases/case-links.ts';
import {
  NextActionButton,
  StopStudyingButton,
  getNextDayAction,
  getShortActionLabel,
  type NextAction,
} from '#view/features/day/next-action.tsx';
import { getPracticeView } from '#view/features/day/practice-views.ts';
import { useTodayOverview } from '#view/features/day/use-day.ts';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { AttemptFrame } from '../attempt-frame.tsx';
import { createAttemptModel, type AttemptModel } from '../attempt-model.ts';
import { CaseFlow } from './case-flow.tsx';
import { Assumptions } from './case-parts.tsx';
import type { CaseProps } from './case-props.ts';
import styles from './case.module.css';

interface CaseData {
  readonly bank: CaseBank;
  readonly modules: readonly ModuleSummary[];
}

/** Asks one case after another. They all have the same colour, because a module's would be a hint. */
export const caseScreen: Screen<CaseData> = {
  isFocused: true,
  activity: 'case',
  load: async (_params, content) => {
    const [bank, { modules }] = await Promise.all([content.cases(), content.track()]);
    return bank && { bank, modules };
  },
  title: () => CASES_TITLE,
  View: CaseView,
};

function CaseView({ data }: { readonly data: CaseData }): VNode {
  const model = useScreenModel((services) => createAttemptModel(services, buildCasePractice(data.bank)));
  const item = model.state.value.open?.item;
  return (
    <AttemptFrame
      model={model}
      title={item?.kind === 'case' ? item.title : CASES_TITLE}
      back={{ path: '/practise/', name: 'Practise' }}
      hue={data.modules.at(-1)?.hue}
      Case={PracticeCase}
    >
      <CaseStart model={model} {...data} />
    </AttemptFrame>
  );
}

const PracticeCase = (props: CaseProps): VNode => <CaseFlow {...props} end={<CaseEnd model={props.model} />} />;

/** The main button follows the day's plan, and another case is always on offer. */
function CaseEnd({ model }: { readonly model: AttemptModel }): VNode | null {
  const day = useTodayOverview();
  if (day === undefined) return null;
  const action = getNextDayAction(day);
  return action.path.startsWith(CASES_PATH) ? (
    <StudyFooter canScroll secondary={<StopStudyingButton day={day} />}>
      <NextActionButton action={{ ...action, label: 'Next case' }} onClick={model.followStartLink} />
    </StudyFooter>
  ) : (
    <StudyFooter canScroll>
      <Button onClick={model.followStartLink}>Another case</Button>
      <Button variant="go" href={href(action.path)}>
        {describeNextTask(action, day?.plan.open[0])}
      </Button>
    </StudyFooter>
  );
}

/** The button shares a row, which has no room for the name of a section or a concept. */
const describeNextTask = (action: NextAction, task: OpenTask | undefined): string =>
  task?.kind === 'practice' ? getPracticeView(task.practice).shortLabel : getShortActionLabel(action);

/** Explains the rules, and says so if the next case needs a section that the learner hasn't done. */
function CaseStart({ model, bank, modules }: CaseData & { readonly model: AttemptModel }): VNode {
  const today = toStudyDay(useServices().clock.now());
  const { attempts, questionHistory } = model.state.value;
  const isOpen = findOpenAttempt(attempts ?? []) !== undefined;
  const untaughtCase = attempts && !isOpen ? findUntaughtCase(bank.cases, questionHistory, today) : undefined;
  const unread = modules
    .flatMap(({ id, sections }) => sections.map((section) => ({ ...section, path: `/learn/${id}/${section.id}/` })))
    .find(({ id }) => untaughtCase?.lesson.includes(id) && !questionHistory.knownSections.has(id));
  return (
    <>
      <div class="stack loose">
        <div class={styles.illustration} aria-hidden>
          <CaseIllustration />
        </div>
        <p class="read">
          Read a design in five sentences, and find the one that breaks a requirement. Some designs are sound, so you
          can also approve. A case takes about {CASE_MINUTES} minutes.
        </p>
        <h2 class={styles.heading}>What can fail?</h2>
        <Assumptions lines={bank.whatCanFail} />
      </div>
      {unread ? (
        <StudyFooter hint={`This case needs “${unread.title}”, which you haven’t read`}>
          <Button onClick={model.resumeOrBegin}>Try it anyway</Button>
          <Button variant="go" href={href(unread.path)}>
            Read the section
          </Button>
        </StudyFooter>
      ) : (
        <StudyFooter isCentred>
          <Button variant="go" isDisabled={attempts === null} onClick={model.resumeOrBegin}>
            {isOpen ? 'Continue' : 'Start'}
          </Button>
        </StudyFooter>
      )}
    </>
  );
}
