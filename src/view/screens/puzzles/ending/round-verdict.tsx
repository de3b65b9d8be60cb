import type { ComponentChildren } from 'preact';
import { useFocus } from '#view/ui/layout/focus.ts';
import { FeedbackBox } from '#view/screens/puzzles/play/feedback-box.tsx';

interface RoundVerdictProps {
  readonly title: string;
  /** Whether the box is styled as a success (the default) or a failure. Ignored if `isNeutral` is set. */
  readonly isRight?: boolean;
  /** Shows a neutral box, for a result that's correct but doesn't deserve praise. */
  readonly isNeutral?: boolean;
  /** The ID of the element that a screen reader reads after the title. */
  readonly describedBy?: string;
  readonly children: ComponentChildren;
}

/** Shown in place of the goal once a round is over or a fix has been tested. Its title takes the focus. */
export function RoundVerdict({ title, isRight = true, isNeutral = false, describedBy, children }: RoundVerdictProps) {
  const headingRef = useFocus<HTMLHeadingElement>();
  return (
    <FeedbackBox isRight={isNeutral ? undefined : isRight}>
      <h2 ref={headingRef} tabIndex={-1} aria-describedby={describedBy}>
        {title}
      </h2>
      <p>{children}</p>
    </FeedbackBox>
  );
}
