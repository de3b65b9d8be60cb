import type { VNode } from 'preact';
import { buildReadingList, type ReadingList } from '#study/assessment/reading-list.ts';
import { formatCount } from '#base/plural.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import type { ActionLink } from '#view/features/day/task-labels.ts';
import { useDay } from '#view/features/day/use-day.ts';
import {
  getShortActionLabel,
  StopStudyingButton,
  getNextCourseAction,
  getNextDayAction,
  type NextAction,
} from '#view/features/day/next-action.tsx';
import type { CheckModel } from './check-model.ts';
import { findModuleFailedToday } from './failed-today.ts';
import { formatRetryLabel } from './result-messages.ts';

export interface CheckResultProps {
  /** The sections of the module that the learner has not read. */
  readonly unread: ModuleSummary['sections'];
  readonly model: CheckModel;
  readonly attempt: CheckRow;
}

interface ResultWay {
  readonly label: string;
  readonly href?: string;
  readonly onClick?: () => void;
  readonly hint?: string;
}

/** The ways on from a result. They are the same after its misses have been retried, except for that retry. */
export function CheckResultActions({
  isRetried = false,
  ...props
}: CheckResultProps & { readonly isRetried?: boolean }): VNode | null {
  const day = useDay();
  const { attempt, model } = props;
  const isPass = attempt.result?.passed;
  // The result is shown before it's saved, and until then the plan still asks for this check.
  const isSaved = day?.rows.checks.some((row) => row.attempt === attempt.attempt && row.result);
  if (day === undefined || (day && !isSaved && model.state.value.error === null)) return null;
  const failedModule = day && findModuleFailedToday(attempt, day);
  const onward = isPass ? wayAfterPass(day) : undefined;
  const hasReadingList = getResultReadingList(props).toRead.length > 0;
  const afterFailure = failedModule && !hasReadingList ? findWayAfterFailure(day, failedModule) : undefined;
  const [main, other, third] = [
    ...(onward ? waysOnward(onward, props.unread.length > 0) : []),
    ...(afterFailure ? [afterFailure] : []),
    ...waysToImprove(props, isRetried),
  ];
  // A phone has room for three actions.
  const quiet = (onward?.ahead ?? afterFailure) && third;
  const secondary = quiet ? (
    <FooterAction href={quiet.href} onClick={quiet.onClick}>
      {quiet.label}
    </FooterAction>
  ) : (
    <StopStudyingButton day={day} way={afterFailure} />
  );
  return (
    <StudyFooter canScroll secondary={secondary} hint={main?.hint ?? other?.hint ?? quiet?.hint}>
      {[other, main].map(
        (way) =>
          way && (
            <Button key={way.label} variant={way === main ? 'go' : 'plain'} href={way.href} onClick={way.onClick}>
              {way.label}
            </Button>
          ),
      )}
    </StudyFooter>
  );
}

export const getResultReadingList = ({ attempt, unread, model }: CheckResultProps): ReadingList =>
  buildReadingList(attempt, model.state.value.bank, unread, hasPassedModule(model));

const hasPassedModule = ({ state }: CheckModel): boolean =>
  state.value.attempts?.some(({ result }) => result?.passed) ?? false;

const wayAfterPass = (day: DayOverview | null): NextAction =>
  day?.rows.isCoursePassed ? { label: 'See where you stand', path: '/you/finished/' } : getNextCourseAction(day);

/** Follows Today, which never asks for the same check again on that day. */
function findWayAfterFailure(day: DayOverview, module: ModuleSummary): ResultWay & ActionLink {
  const through = getNextCourseAction(day);
  const isSameCheck = through.step?.kind === 'check' && through.step.module.id === module.id;
  const way = isSameCheck ? getNextDayAction(day) : through;
  return { label: getShortActionLabel(way), path: way.path, href: href(way.path) };
}

/** Somebody who has passed without reading may want to do the same with the next module. */
function waysOnward({ label, path, step, ahead }: NextAction, hasTestedOut: boolean): readonly ResultWay[] {
  if (ahead) return [{ label, href: href(path) }, ...waysOnward(ahead, hasTestedOut)];
  if (step?.kind !== 'section') return [{ label, href: href(path) }];
  const { id, items } = step.module;
  const check = { label: `Take check ${id}`, href: href(`/check/${id}/`) };
  return [{ label: `Continue to ${id}`, href: href(path) }, ...(hasTestedOut && items > 0 ? [check] : [])];
}

/** What the learner can do about this attempt, the best first. */
function waysToImprove(props: CheckResultProps, isRetried: boolean): readonly ResultWay[] {
  const { attempt, model } = props;
  const { toRead, toSkip } = getResultReadingList(props);
  const retries = isRetried ? 0 : model.missedItems(attempt).length;
  const ways: ResultWay[] = [];
  // Retrying can't teach a section that the learner has never read.
  if (toRead[0] && !attempt.result?.passed && (isRetried || !hasPassedModule(model))) {
    const skips = `The reading list skips the ${formatCount(toSkip.length, 'section')} you got right.`;
    ways.push({
      label: `Read ${formatCount(toRead.length, 'section')}`,
      href: href(`/learn/${attempt.module}/${toRead[0].id}/`),
      ...(toSkip.length > 0 && {
        onClick: () => model.markKnown(toSkip),
        hint: retries > 0 ? `Retrying is only practice. ${skips}` : skips,
      }),
    });
  }
  if (retries > 0) {
    ways.push({
      label: formatRetryLabel(retries),
      href: `#${attempt.attempt}/retry`,
      hint: 'Retrying is practice, so your score won’t change.',
    });
  }
  return [...ways, { label: 'New attempt', onClick: model.begin }];
}
