import type { ComponentChildren } from 'preact';
import { useFocus } from '#view/ui/layout/focus.ts';
import { FeedbackBox } from './feedback-box.tsx';

interface VerdictProps {
  readonly title: string;
  readonly isRight?: boolean;
  /** Whether it is right, but no cause for praise. */
  readonly isNeutral?: boolean;
  /** The id of the words that a screen reader says after the title. */
  readonly describedBy?: string;
  readonly children: ComponentChildren;
}

/** Takes the place of the goal when a round or an attack is over, and gets the focus. */
export function RoundVerdict({ title, isRight = true, isNeutral = false, describedBy, children }: VerdictProps) {
  const heading = useFocus<HTMLHeadingElement>();
  return (
    <FeedbackBox isRight={isNeutral ? undefined : isRight}>
      <h2 ref={heading} tabIndex={-1} aria-describedby={describedBy}>
        {title}
      </h2>
      <p>{children}</p>
    </FeedbackBox>
  );
}
