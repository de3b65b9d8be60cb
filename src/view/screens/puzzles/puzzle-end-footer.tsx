import type { ComponentChildren, VNode } from 'preact';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFoot } from '#view/ui/layout/study-footer.tsx';
import { AheadButton, StopButton } from '#view/features/day/next-action.tsx';
import type { PuzzleWay } from './puzzle-next-action.ts';

interface LastFootProps {
  readonly way: PuzzleWay;
  /** A `FootAction` that stays in the puzzle. */
  readonly more: ComponentChildren;
}

/** The footer of a finished puzzle. It waits for the log, because every button's place depends on the plan. */
export function LastFoot({ way, more }: LastFootProps): VNode {
  const { day, planned } = way;
  if (day === undefined) {
    return (
      <StudyFoot>
        <Button variant="go" isOff>
          Continue
        </Button>
      </StudyFoot>
    );
  }
  // A phone has room for three actions.
  const secondary = (
    <>
      {day && !(planned && more) && <StopButton day={day} way={planned} />}
      {more}
    </>
  );
  return (
    <StudyFoot secondary={secondary}>
      {planned && <AheadButton way={planned} />}
      <Button variant="go" href={planned ? href(planned.path) : way.href}>
        {(planned ?? way).label}
      </Button>
    </StudyFoot>
  );
}
