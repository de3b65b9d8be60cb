import type { VNode } from 'preact';
import type { CheckBank, ModuleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { findModuleFailedToday, isRetakeUrgent } from '#study/planner/retake.ts';
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import type { ActionLink } from '#view/features/day/task-labels.ts';
import { useTodayOverview } from '#view/features/day/use-day.ts';
import {
  getShortActionLabel,
  StopStudyingButton,
  getNextCourseAction,
  getNextDayAction,
  type NextAction,
} from '#view/features/day/next-action.tsx';
import type { AttemptModel } from '../attempt-model.ts';
import { formatRetryLabel } from './result-messages.ts';

export interface CheckResultProps {
  readonly bank: CheckBank;
  /** The module's core sections. */
  readonly sections: ModuleSummary['sections'];
  /** Those that the learner hasn't read. */
  readonly unreadSections: ModuleSummary['sections'];
  readonly model: AttemptModel;
  readonly attempt: DatedAttempt;
}

interface ResultAction {
  readonly label: string;
  readonly href?: string;
  readonly onClick?: () => void;
  readonly hint?: string;
}

/**
 * The footer below a check's result. The first two actions become buttons. `isRetried` means that the learner has
 * corrected every mistake in a retry, so no retry is offered.
 */
export function CheckResultActions({
  isRetried = false,
  ...props
}: CheckResultProps & { readonly isRetried?: boolean }): VNode | null {
  const day = useTodayOverview();
  const { attempt, model } = props;
  const isPass = attempt.result?.passed;
  // The result can be shown before it's saved, while Today's plan still includes this check. So render nothing until it
  // has been saved, unless storage has failed.
  const isResultSaved =
    attempt.isOutscored || day?.rows.checks.some((row) => row.attempt === attempt.attempt && row.result);
  if (day === undefined || (day && !isResultSaved && model.state.value.error === null)) return null;
  const failedModule = day && findModuleFailedToday(attempt, props.bank.module.id, day);
  const actionAfterPass = isPass ? getActionAfterPass(day) : undefined;
  const actionAfterFailure = failedModule ? getActionAfterFailure(day, failedModule) : undefined;
  const improvements = listImprovementActions(props, isRetried);
  const failureActions = actionAfterFailure ? [actionAfterFailure] : [];
  const [mainAction, secondAction, thirdAction] = [
    ...(actionAfterPass ? listContinueActions(actionAfterPass, props.unreadSections.length > 0) : []),
    ...(isRetakeNext(day, failedModule)
      ? [...improvements.toReversed(), ...failureActions]
      : [...failureActions, ...improvements]),
  ];
  // If `actionAfterFailure` or `ahead` is offered, a third action takes the place of `StopStudyingButton`.
  const quietAction = (actionAfterPass?.ahead ?? actionAfterFailure) && thirdAction;
  const secondary = quietAction ? (
    <FooterAction href={quietAction.href} onClick={quietAction.onClick}>
      {quietAction.label}
    </FooterAction>
  ) : (
    <StopStudyingButton day={day} action={actionAfterFailure} />
  );
  // A phone's footer only has room for two actions, so a third goes above it.
  return (
    <>
      {secondAction && secondary}
      <StudyFooter canScroll secondary={!secondAction && secondary} hint={mainAction?.hint ?? secondAction?.hint}>
        {[secondAction, mainAction].map(
          (action) =>
            action && (
              <Button
                key={action.label}
                variant={action === mainAction ? 'go' : 'plain'}
                href={action.href}
                onClick={action.onClick}
              >
                {action.label}
              </Button>
            ),
        )}
      </StudyFooter>
    </>
  );
}

/** A retake that can't wait until tomorrow becomes the main action once the day has no other course step. */
function isRetakeNext(day: DayOverview | null, failedModule: ModuleSummary | null | undefined): boolean {
  if (!day || !failedModule) return false;
  return isRetakeUrgent(failedModule, day.plan.deadline) && day.plan.open.every(({ kind }) => kind !== 'course');
}

const getActionAfterPass = (day: DayOverview | null): NextAction =>
  day?.rows.isCoursePassed ? { label: 'See where you stand', path: '/you/finished/' } : getNextCourseAction(day);

/**
 * Returns the next action in the course, but never the check that was just failed. A learner who has yet to read the
 * module goes on to its next section, even if the day is done.
 */
function getActionAfterFailure(day: DayOverview, module: ModuleSummary): ResultAction & ActionLink {
  const courseAction = getNextCourseAction(day);
  const { ahead } = courseAction;
  const isSameCheck = courseAction.step?.kind === 'check' && courseAction.step.module.id === module.id;
  const isModuleUnread = ahead?.step?.kind === 'section' && ahead.step.module.id === module.id;
  const plannedAction = isSameCheck ? getNextDayAction(day) : courseAction;
  const action = isModuleUnread ? ahead : plannedAction;
  return { label: getShortActionLabel(action), path: action.path, href: href(action.path) };
}

/**
 * Lists the ways to continue the course. A learner who has passed without reading may want to test out of the next
 * module too, so its check is also offered.
 */
function listContinueActions({ label, path, step, ahead }: NextAction, hasTestedOut: boolean): readonly ResultAction[] {
  // `ahead` is the next course step when today's plan doesn't include it. It's listed after the planned action.
  if (ahead) return [{ label, href: href(path) }, ...listContinueActions(ahead, hasTestedOut)];
  if (step?.kind !== 'section') return [{ label, href: href(path) }];
  const { id: moduleId, checkItemCount } = step.module;
  const checkAction = { label: `Take check ${moduleId}`, href: href(`/check/${moduleId}/`) };
  return [
    { label: `Continue to ${moduleId}`, href: href(path) },
    ...(hasTestedOut && checkItemCount > 0 ? [checkAction] : []),
  ];
}

/** Lists what the learner can do to improve on this attempt, best first. */
function listImprovementActions(props: CheckResultProps, isRetried: boolean): readonly ResultAction[] {
  const { attempt, model } = props;
  const retryCount = isRetried ? 0 : model.listMissedItems(attempt).length;
  const actions: ResultAction[] = [];
  if (retryCount > 0) {
    actions.push({
      label: formatRetryLabel(retryCount),
      href: `#${attempt.attempt}/retry`,
      hint: 'Retrying is practice, so your score won’t change.',
    });
  }
  return [...actions, { label: 'New attempt', onClick: model.requestNewAttempt }];
}
