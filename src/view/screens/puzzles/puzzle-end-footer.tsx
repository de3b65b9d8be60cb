import type { ComponentChildren, VNode } from 'preact';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { StudyAheadButton, StopStudyingButton } from '#view/features/day/next-action.tsx';
import type { PuzzleNextAction } from './puzzle-next-action.ts';

interface PuzzleEndFooterProps {
  readonly nextAction: PuzzleNextAction;
  /** A `FooterAction` that stays within the puzzle. */
  readonly extraAction: ComponentChildren;
}

/**
 * The footer of a finished puzzle. It waits for the log to load, because the position of every button depends on
 * today's plan.
 */
export function PuzzleEndFooter({ nextAction, extraAction }: PuzzleEndFooterProps): VNode {
  const { day, planned } = nextAction;
  if (day === undefined) {
    return (
      <StudyFooter>
        <Button variant="go" isDisabled>
          Continue
        </Button>
      </StudyFooter>
    );
  }
  // A phone only has room for three actions.
  const secondary = (
    <>
      {day && !(planned && extraAction) && <StopStudyingButton day={day} action={planned} />}
      {extraAction}
    </>
  );
  return (
    <StudyFooter secondary={secondary}>
      {planned && <StudyAheadButton action={planned} />}
      <Button variant="go" href={planned ? href(planned.path) : nextAction.href}>
        {(planned ?? nextAction).label}
      </Button>
    </StudyFooter>
  );
}
